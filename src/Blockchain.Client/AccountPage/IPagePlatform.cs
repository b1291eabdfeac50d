using Blockchain.Client.Service;

namespace Blockchain.Client.AccountPage;

/// <summary>Where the account page's client runs: in the program, or in the browser tab itself.</summary>
public interface IPagePlatform
{
    /// <summary>The only bank that this client can reach; null if it can reach any.</summary>
    Uri? Bank => null;

    Task<RunningClient> StartAsync(ClientOptions options, CancellationToken cancel);

    /// <summary>Disposes of a client, and closes every file in its folder.</summary>
    ValueTask CloseAsync(RunningClient client) => client.DisposeAsync();

    /// <summary>The invitation as this client stores it.</summary>
    string Readdress(string invitation) => invitation;

    /// <summary>The URL of another page that has this client folder open; null for none.</summary>
    string? FindOtherPage(string folder) => null;

    /// <summary>Whether the account's page was last at another origin, where its drafts remain.</summary>
    bool HasPageMoved(string name) => false;
}
