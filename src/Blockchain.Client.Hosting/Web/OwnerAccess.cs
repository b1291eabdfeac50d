using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Client.Hosting.Web;

/// <summary>Restricts routes to the account's owner, who can read the bearer token in the client's folder.</summary>
internal static class OwnerAccess
{
    public static T RequireOwner<T>(this T routes)
        where T : IEndpointConventionBuilder =>
        routes.WithMetadata(new OwnerOnly()).ProducesProblem(401).AddEndpointFilter(CheckTokenAsync);

    private static async ValueTask<object?> CheckTokenAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        HttpContext http = context.HttpContext;
        if (PartyGuard.IsSame(PartyGuard.RightOf(http), http.RequestServices.GetRequiredService<Token>().Value))
        {
            return await next(context);
        }

        http.Response.Headers.WWWAuthenticate = "Bearer";
        return Problems.Of(
            StatusCodes.Status401Unauthorized, ProblemTypes.Prefix + "no-token", "The token is missing or wrong",
            "send 'Authorization: Bearer TOKEN' with the contents of the file 'token' in the client's folder.");
    }

    /// <summary>The bearer token that a server requires.</summary>
    internal sealed record Token(string Value);

    /// <summary>Marks such a route for the OpenAPI document.</summary>
    internal sealed class OwnerOnly;
}
