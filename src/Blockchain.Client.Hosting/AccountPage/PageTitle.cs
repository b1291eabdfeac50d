using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Hosting.AccountPage;

/// <summary>Asks the open account's bank for the group's name, which a tab reads from client.json.</summary>
internal static class PageTitle
{
    /// <returns>Empty if the bank has no title, or an invalid one.</returns>
    public static async Task<string> FetchAsync(RunningClient client, CancellationToken cancellationToken)
    {
        using ITitleApi bank = client.ConnectBank<ITitleApi>(WebJson.Default);
        TitleDto answer = await bank.GetAsync(cancellationToken);
        return answer.Title is { } title && WebTitle.FaultOf(title) is null ? title : string.Empty;
    }
}
