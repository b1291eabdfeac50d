using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Hosting.Remote;

/// <summary>The bank that a script names with <c>--bank</c> or <c>--invitation</c>. A client that the script started
/// would check that this bank keeps its ledger; for a running client, the script checks that itself.</summary>
public sealed class RequestedBank(string folder, Uri requested, TimeProvider time, Action<string> notice)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);
    private bool _isConfirmed;

    /// <returns>Null if a command may run; otherwise why not.</returns>
    /// <exception cref="Infrastructure.Files.StoreFaultException">The bank keeps another ledger.</exception>
    /// <exception cref="WrongKeyException">It does not have the pinned key.</exception>
    public async Task<Rejection?> CheckAsync(Needs needs, CancellationToken cancellation)
    {
        long started = time.GetTimestamp();
        for (int attempt = 0; !_isConfirmed && needs != Needs.Nothing; attempt++)
        {
            string? trouble = await ProbeAsync(cancellation);
            _isConfirmed = trouble is null;
            if (_isConfirmed || needs is Needs.Chain or Needs.View)
            {
                break;
            }

            if (time.GetElapsedTime(started) > BankWait.Patience)
            {
                return new Rejection(
                    RejectionCode.Unreachable,
                    $"the bank at {requested.Authority} has not answered for {BankWait.Patience.TotalSeconds:0} s: "
                        + $"{trouble}. Start it, or omit --bank to use the running client's. The command was not run.");
            }

            if (attempt == 0)
            {
                notice($"waiting for the bank at {requested.Authority}, {BankWait.Patience.TotalSeconds:0} s in all");
            }

            await Task.Delay(RetryDelay, time, cancellation);
        }

        return null;
    }

    /// <returns>Null once one of the addresses is known to have the client's ledger; otherwise why none is.</returns>
    private async Task<string?> ProbeAsync(CancellationToken cancellation)
    {
        ClientIdentity client = ClientFolder.FindIdentity(folder) ?? throw new ClientGoneException();
        IReadOnlyList<Uri> known = new BankAddresses(new Uri(client.Bank)).All;
        Exception? failure = null;
        foreach (Uri bank in new BankAddresses(new Uri(client.At(requested).Bank)).All)
        {
            try
            {
                if (!known.Any(each => each == bank && Pin.Of(each) == Pin.Of(bank)))
                {
                    await CompareAsync(bank, client, cancellation);
                }

                return null;
            }
            catch (Exception error) when (BankCalls.IsExpected(error) && !cancellation.IsCancellationRequested)
            {
                failure = failure as WrongKeyException ?? error;
            }
        }

        return failure is WrongKeyException ? throw failure : failure!.Message.TrimEnd('.');
    }

    private async Task CompareAsync(Uri bank, ClientIdentity client, CancellationToken cancellation)
    {
        Hash ledger = client.Ledger ?? throw new CliException(
            ExitCode.Failed,
            $"{client.Name} is already running and waiting to join {new Uri(client.Bank).Authority}, so --bank cannot "
                + "be applied. Omit it, or stop that client.");
        using KeyPair keys = ClientFolder.ReadKeysOf(folder);
        using BankCalls calls = new(new BankAddresses(bank), keys);
        if (!await KeepsAsync(calls, ledger, cancellation))
        {
            throw ClientFolder.OtherLedger(folder, bank.Authority);
        }
    }

    private static async Task<bool> KeepsAsync(BankCalls bank, Hash ledger, CancellationToken cancellation)
    {
        try
        {
            return await bank.AskLedgerAsync(cancellation) == ledger;
        }
        catch (ApiException refused) when (refused.Status == 403)
        {
            // A bank lets the keys of its own accounts read.
            return false;
        }
        catch (ApiException refused) when (refused.Type == WebRoutes.BrowsersOnly)
        {
            throw new CliException(ExitCode.Failed, refused.Message);
        }
    }
}
