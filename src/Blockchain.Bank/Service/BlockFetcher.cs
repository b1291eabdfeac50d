using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Service;

/// <summary>Fetches missing blocks from a client, over its link.</summary>
internal sealed class BlockFetcher(ClientQueries queries, BankLog log)
{
    private const int MaxWaits = 40;

    private static readonly TimeSpan LinkWait = TimeSpan.FromMilliseconds(50);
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
        // A few failures end the recovery from a client, so they must not be spent while it is still dialing.
        for (int waits = 0; waits < MaxWaits && !queries.Reaches(fetch.Key); waits++)
        {
            await Task.Delay(LinkWait, cancel);
        }

        ToBank.Answer? answer = queries.Reaches(fetch.Key)
            ? await queries.AskAsync(fetch.Key, id => new FromBank.GetBlocks(id, fetch.From), Timeout, cancel)
            : throw new IOException("it is not connected yet");
        return (answer as ToBank.Blocks)?.Page ?? throw new TimeoutException("it did not answer on its link");
    }
}
