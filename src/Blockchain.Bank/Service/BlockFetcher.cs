using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Host.Keys;

namespace Blockchain.Bank.Service;

/// <summary>Fetches missing blocks from a client: over its link or, from clients before 0.4.0, by dialling it.
/// </summary>
internal sealed class BlockFetcher(
    ClientQueries queries, Func<Uri, long, CancellationToken, Task<IReadOnlyList<Block>>> dial, BankLog log)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    // Fetches run one at a time and are retried twice a second, so each cause is logged only once.
    private readonly HashSet<(string Client, string Reason)> _logged = [];

    /// <summary>Fetches one page and returns the result as an input for the bank.</summary>
    /// <param name="client">The client's name, for the log.</param>
    public async Task<BankInput> FetchAsync(BankOutput.Fetch fetch, string client, CancellationToken cancel)
    {
        try
        {
            return new BankInput.Fetched(fetch.From, await ReadAsync(fetch, cancel));
        }
        catch (Exception fault) when (fault is not InvariantException)
        {
            if (!cancel.IsCancellationRequested && _logged.Add((client, fault.Message)))
            {
                log.RecoveryFetchFailed(client, fault.Message);
            }

            return new BankInput.FetchFailed();
        }
    }

    private async Task<IReadOnlyList<Block>> ReadAsync(BankOutput.Fetch fetch, CancellationToken cancel)
    {
        if (queries.Reaches(fetch.Key))
        {
            ToBank.Answer? answer =
                await queries.AskAsync(fetch.Key, id => new FromBank.GetBlocks(id, fetch.From), Timeout, cancel);
            return (answer as ToBank.Blocks)?.Page ?? throw new TimeoutException("it did not answer on its link");
        }

        Uri address = Pin.Member(fetch.Endpoint, fetch.Key) ?? throw new HttpRequestException(
            "it is not connected yet, or is older than 0.4.0 and must be upgraded");
        return await dial(address, fetch.From, cancel);
    }
}
