using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Hosting.Http;
using Blockchain.Payments;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Client.Hosting.Web;

/// <summary>The routes for an account's owner. The client serves them, and so does the account page's server. Each
/// provides the <see cref="ClientApplication"/>.</summary>
internal static class OwnerApi
{
    /// <param name="token">The bearer token that the routes require.</param>
    public static void AddOwnerApi(this IServiceCollection services, string token) => services.AddWriteOutcomes()
        .AddSingleton(new OwnerAccess.Token(token)).ConfigureHttpJsonOptions(
            static json => json.SerializerOptions.TypeInfoResolverChain.Add(PaymentJson.Default));

    public static void MapOwnerApi(this IEndpointRouteBuilder routes)
    {
        RouteGroupBuilder group = routes.MapGroup(string.Empty).RequireOwner();
        group.MapAccount();
        foreach (OwnerRoute route in OwnerRoutes.All)
        {
            Describe(route, group.MapMethods(route.Path, [route.Method], (HttpRequest request, ClientApplication app) =>
                route.Handle(request.ToApi(), app, $"{request.RouteValues[OwnerRoute.Id]}").ToResultAsync()));
        }
    }

    private static void Describe(OwnerRoute route, RouteHandlerBuilder endpoint)
    {
        endpoint.WithMetadata(route).WithName(route.Name).WithSummary(route.Summary).WithTags(route.Tags)
            .Produces(route.Response is null ? 204 : 200, route.Response);
        if (route.Request is not null)
        {
            endpoint.Accepts(route.Request, "application/json").Produces(202, route.Response);
        }

        Array.ForEach(route.OtherFormats, format => endpoint.AlsoProduces(format));
        Array.ForEach(route.Problems, status => endpoint.ProducesProblem(status));
    }
}
