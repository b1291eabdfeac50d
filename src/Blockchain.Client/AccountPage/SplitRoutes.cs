using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Core;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

internal sealed record SplitRequest(string? Name, string? Memo, Share[]? Shares, bool DryRun = false);

/// <summary>The page's routes for <see cref="Splits"/>.</summary>
internal static class SplitRoutes
{
    private const int MaxBodyBytes = 1 << 20;

    /// <returns>Null if there is no such route.</returns>
    public static AccountRoutes.Handler? Find(string method, string path) => (method, path) switch
    {
        ("POST", "/page/split") => SplitAsync,
        ("GET", "/page/asked") => AskedAsync,
        _ => null,
    };

    private static async Task<ApiResponse> AskedAsync(ApiRequest request, RunningClient host)
    {
        await host.Application.Session.SyncAsync();
        return ApiResponse.Ok(await new Splits(host.Application.Session).ReadAsync(request.Parameter("name")));
    }

    private static async Task<ApiResponse> SplitAsync(ApiRequest request, RunningClient host)
    {
        SplitRequest split = await request.ReadAsync(MemberJson.Default.SplitRequest, MaxBodyBytes);
        if (split is not { Name: { } name, Memo: { } memo, Shares: { Length: > 0 and <= Limits.RequestTransfers } all }
            || !Splits.Name.IsMatch(name) || all.Any(share => share is not { Payer: { }, Amount: { } }))
        {
            return ApiResponse.BadRequest($"a split has a name, a memo and 1 to {Limits.RequestTransfers} shares.");
        }

        return await host.Application.AnswerAsync(Requirement.List.OrDryRun(split.DryRun), request, async op =>
        {
            BatchRow[] rows = await new Splits(op.Session).PlanAsync(name, memo, all);
            if (await ListEndpoint.CountHeldAsync(rows, op) > 0)
            {
                const string Held = "Overview holds shares of this split for review. If you have split this bill on "
                    + "another device too, cancel the held ones and drop this split. Otherwise, send them.";
                return ApiResponse.Ok(new ListAnswer([Held], [], [], "0.00", []));
            }

            BatchOrder order = new(rows) { IsCollection = true, DryRun = split.DryRun };
            return await ListEndpoint.AnswerAsync(order, [], request, op, static answer => answer);
        });
    }
}
