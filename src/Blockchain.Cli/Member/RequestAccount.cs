using Blockchain.Client;
using Blockchain.Host.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Cli.Member;

/// <summary>The account that serves one request. Another tab can switch accounts at any time, so a request keeps the
/// client that it started with, and is refused if it was meant for another account.</summary>
internal sealed class RequestAccount(MemberClient client)
{
    /// <summary>Optional. Its value is LEDGER/NAME: the ledger's id and the account name.</summary>
    private const string Header = "Expected-Account";

    public ClientHost Host { get; } = client.Host;

    /// <summary>The group for every route that reads or acts as the open account.</summary>
    public static RouteGroupBuilder MapGroup(IEndpointRouteBuilder routes) =>
        routes.MapGroup(string.Empty).AddEndpointFilter(CheckAsync);

    private static async ValueTask<object?> CheckAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        HttpContext http = context.HttpContext;
        if (!http.Request.Headers.TryGetValue(Header, out var expected))
        {
            return await next(context);
        }

        ClientHost host = http.RequestServices.GetRequiredService<RequestAccount>().Host;
        if (await host.Application.Accounts.OverviewAsync() is { } open
            && expected == $"{open.Ledger}/{open.Owner.Name}")
        {
            return await next(context);
        }

        return Problems.Of(
            StatusCodes.Status412PreconditionFailed, ProblemTypes.Prefix + "other-account", "Another account is open",
            "the account that this was meant for is not open, so nothing was done.");
    }
}
