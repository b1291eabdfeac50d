using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>The page's routes that work on the folder of the stopped account, which they name.</summary>
internal sealed class StoppedRoutes(MemberClient client)
{
    /// <returns>Null if there is no such route.</returns>
    public async Task<ApiResponse?> HandleAsync(string method, string path, ApiRequest request) =>
        (method, path.Split('/')[1..]) switch
        {
            ("GET", ["page", "stopped", var name, "statement"]) => await StatementAsync(name, request),
            ("DELETE", ["page", "stopped", var name, var txid]) when TransferId.TryParse(txid, out TransferId id) =>
                await CancelAsync(name, id),
            _ => null,
        };

    private async Task<ApiResponse?> StatementAsync(string name, ApiRequest request)
    {
        ApiResponse? response = null;
        await client.RepairAsync(name, null, async () =>
        {
            response = await EarlierStatements.AnswerAsync(client.Options.DataDirectory, name, request);
            return false;
        });
        return response;
    }

    private async Task<ApiResponse> CancelAsync(string name, TransferId id)
    {
        await client.CancelStoredAsync(name, id);
        return ApiResponse.Ok();
    }
}
