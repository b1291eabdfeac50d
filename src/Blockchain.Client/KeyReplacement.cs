using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client;

/// <summary>Gives the account of a client another key, for a key that others may have read. The ledger shows the
/// change: the key before signs over to the new one.</summary>
public static class KeyReplacement
{
    /// <summary>Replaces the key of a client that does not run. After an interruption the next call finishes.</summary>
    /// <param name="bank">Where the bank is; null for where the client knows it.</param>
    /// <exception cref="StoreFaultException">The client runs, never joined, or its disk fails.</exception>
    /// <exception cref="ApiException">The bank refuses.</exception>
    /// <exception cref="HttpRequestException">The bank does not answer.</exception>
    public static Task RunAsync(string dataDirectory, string name, Uri? bank, CancellationToken cancellationToken) =>
        RunAsync(dataDirectory, name, bank, new WriteAttempt(), cancellationToken);

    public static async Task RunAsync(
        string dataDirectory, string name, Uri? bank, WriteAttempt attempt, CancellationToken cancellationToken)
    {
        if (!Directory.Exists(ClientFolder.PathOf(dataDirectory, name)))
        {
            throw new StoreFaultException($"no client {name} has run here. Check --name and --data.");
        }

        using ClientFolder folder = ClientFolder.Open(dataDirectory, name, bank?.ToString());
        if (folder.Identity is not { Id: > 0, Ledger: not null })
        {
            throw new StoreFaultException($"{name} has no account yet, so there is nothing to replace.");
        }

        await KeyRotation.RunAsync(folder, attempt, cancellationToken).ConfigureAwait(false);
    }
}
