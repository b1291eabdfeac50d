using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client;

/// <summary>A client gives up its own chain only for that of a bank that is neither in ALARM nor being restored.
/// </summary>
internal static class ServingBank
{
    private static readonly TimeSpan StartingInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>After a failover, the active bank is not at the first address.</summary>
    public static async Task<Uri> FindAsync(ClientIdentity client, KeyPair keys, CancellationToken cancel)
    {
        Queue<Uri> addresses = new(new BankAddresses(new Uri(client.Bank)).All);
        while (true)
        {
            try
            {
                Uri bank = addresses.Dequeue();
                await RequireAsync(bank, client.Name, keys, cancel);
                return bank;
            }
            catch (HttpRequestException) when (addresses.Count > 0)
            {
                // Try the next one.
            }
        }
    }

    /// <exception cref="CliException">It is not serving.</exception>
    public static async Task RequireAsync(Uri bank, string name, KeyPair keys, CancellationToken cancel)
    {
        using IBankApi api = Rest.Bank(bank, keys);
        long since = TimeProvider.System.GetTimestamp();
        while (await BankRefusal.AskAsync(api, needsYes: true, cancel) is { } refusal)
        {
            if (refusal.State != BankStates.Starting || TimeProvider.System.GetElapsedTime(since) > BankWait.Patience)
            {
                throw refusal switch
                {
                    { IsAlarm: true } => new CliException(
                        ExitCode.Failed,
                        "the bank is in ALARM, because this or another client has shown it a fork. Tell its operator, "
                            + "who must first decide which history to keep with 'admin resolve'. "
                            + "Try again after that."),
                    { IsRestoring: true } => CliException.Failed(
                        "the bank is being restored, and may need this device's copy of the ledger.",
                        Advice.StartClient(name)),
                    _ => new CliException(
                        ExitCode.Failed, $"the bank is not ready: {refusal.Reason.TrimEnd('.')}. Try again later."),
                };
            }

            await Task.Delay(StartingInterval, cancel);
        }
    }
}
