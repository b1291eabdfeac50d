using Blockchain.Payments;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Client.Web;

/// <summary>The routes for an account's owner. The client serves them, and so does the account page's server. Each
/// provides the <see cref="Application.ClientApplication"/>.</summary>
internal static class OwnerApi
{
    /// <param name="token">The bearer token that the routes require.</param>
    public static void AddOwnerApi(this IServiceCollection services, string token) => services
        .AddSingleton(new OwnerAccess.Token(token)).ConfigureHttpJsonOptions(
            static json => json.SerializerOptions.TypeInfoResolverChain.Add(PaymentJson.Default));

    public static void MapOwnerApi(this IEndpointRouteBuilder routes)
    {
        routes.MapTransfers();
        routes.MapAccount();
        routes.MapOwed();
    }
}
