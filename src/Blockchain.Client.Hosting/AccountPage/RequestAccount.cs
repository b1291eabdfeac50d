using Blockchain.Client.AccountPage;
using Blockchain.Hosting.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Client.Hosting.AccountPage;

/// <summary>The account that serves one request. Another tab can switch accounts at any time, so a request keeps the
/// client that it started with, and is refused if it was meant for another account.</summary>
internal sealed class RequestAccount(MemberClient client)
{
    public RunningClient Host { get; } = client.Host;

    /// <summary>The group for every route that reads or acts as the open account.</summary>
    public static RouteGroupBuilder MapGroup(IEndpointRouteBuilder routes) =>
        routes.MapGroup(string.Empty).AddEndpointFilter(CheckAsync);

    private static async ValueTask<object?> CheckAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        HttpContext http = context.HttpContext;
        RunningClient host = http.RequestServices.GetRequiredService<RequestAccount>().Host;
        return (await PageApi.CheckAccountAsync(http.Request.ToApi(), host))?.ToResult() ?? await next(context);
    }
}
