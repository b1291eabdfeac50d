using System.Runtime.ExceptionServices;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host;
using Blockchain.Host.Files;
using Blockchain.Host.Http;
using Blockchain.Host.Keys;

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
    public static async Task RunAsync(
        string dataDirectory, string name, Uri? bank, CancellationToken cancellationToken)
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

        try
        {
            await ReplaceAsync(folder, cancellationToken).ConfigureAwait(false);
            folder.Update(folder.Identity);
        }
        catch (Exception fault) when (!folder.HasNextKeys && IsWithoutEffect(fault))
        {
            folder.DropNextKeys();
            throw;
        }
    }

    /// <summary>Finishes what an interruption has left, since nobody here knows which key the bank has.</summary>
    /// <exception cref="CliException">The bank does not answer, or refuses.</exception>
    internal static async Task ResumeAsync(ClientFolder folder, CancellationToken cancellationToken)
    {
        try
        {
            await ReplaceAsync(folder, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException)
        {
            string name = folder.Identity.Name;
            throw new CliException(
                fault is ApiException ? ExitCode.Failed : ExitCode.Unreachable,
                $"{name} was interrupted during key rotation, and only the bank knows which key is current. Start "
                    + $"{name} again when the bank at {new Uri(folder.Identity.Bank).Authority} answers: "
                    + fault.Message,
                fault);
        }
    }

    /// <summary>Signs an account over to another key, and waits until the ledger has that on disk.</summary>
    internal static async Task SendAsync(
        Uri bank, Hash ledger, int account, KeyPair current, PublicKey next, CancellationToken cancellationToken)
    {
        Signature signature = current.Sign(Block.KeyChange.Digest(ledger, account, next));
        using IBankApi api = Rest.Bank(bank);
        await api.ChangeKeyAsync(new NewKeyBody(account, next.ToString(), signature.ToString()), cancellationToken)
            .ConfigureAwait(false);
    }

    // Nothing was sent, or the bank has said no.
    internal static bool IsWithoutEffect(Exception fault) => fault
        is ApiException { Status: >= 400 and < 500 }
        or WrongKeyException
        or HttpRequestException
        {
            HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError
                or HttpRequestError.SecureConnectionError,
        };

    private static async Task ReplaceAsync(ClientFolder folder, CancellationToken cancellationToken)
    {
        (int account, Hash ledger) = (folder.Identity.Id, folder.Identity.Ledger!.Value);
        using KeyPair next = folder.PrepareNextKeys();
        List<Exception> failures = [];

        // After a failover, the active bank is not at the first address.
        foreach (Uri bank in new BankAddresses(new Uri(folder.Identity.Bank)).All)
        {
            try
            {
                await SendAsync(bank, ledger, account, folder.Keys, next.PublicKey, cancellationToken)
                    .ConfigureAwait(false);
                if (folder.IsNameBound || folder.Ledger.FindNamed(folder.Identity.Name)?.Id == account)
                {
                    folder.Update(folder.Identity with { NamedKey = next.PublicKey });
                }

                folder.AdoptNextKeys();
                return;
            }
            catch (Exception fault) when (fault is HttpRequestException or ApiException)
            {
                failures.Add(fault);
            }
        }

        // An attempt that may have had an effect comes first, so that the new key is kept.
        ExceptionDispatchInfo.Throw(
            failures.Find(fault => !IsWithoutEffect(fault)) ?? failures.Find(fault => fault is ApiException)
                ?? failures[0]);
    }
}
