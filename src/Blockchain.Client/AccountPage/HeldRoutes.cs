using Blockchain.Client.Api;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>The page's routes for held transfers of the open account.</summary>
internal static class HeldRoutes
{
    /// <returns>Null if there is no such route.</returns>
    public static AccountRoutes.Handler? Find(string method, string path) => (method, path.Split('/')[1..]) switch
    {
        ("GET", ["page", "held", var txid]) when TransferId.TryParse(txid, out TransferId id) =>
            (_, host) => ReadAsync(id, host),
        ("POST", ["page", "held", var txid]) when TransferId.TryParse(txid, out TransferId id) =>
            (request, host) => SendAsync(id, request, host),
        _ => null,
    };

    private static async Task<ApiResponse> ReadAsync(TransferId id, RunningClient host) =>
        await host.Application.Accounts.FindHeldAsync(id) is { } held
            ? ApiResponse.Ok(held)
            : ApiResponse.NotFound("this payment is no longer held.");

    // The response is the transfer's state, so a repeated request is harmless.
    private static async Task<ApiResponse> SendAsync(TransferId id, ApiRequest request, RunningClient host)
    {
        await host.Session.SendHeldAsync(id);
        return await TransferHandlers.FindAsync($"{id}", request, host.Application);
    }
}
