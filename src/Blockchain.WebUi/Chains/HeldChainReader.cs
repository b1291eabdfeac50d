using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.WebUi.Chains;

/// <summary>Reads the ledger from whoever holds it: the bank and every client that can be reached.</summary>
/// <param name="members">Where the clients are, by number.</param>
internal sealed class HeldChainReader(Func<ReadAccess> bank, Func<IReadOnlyDictionary<int, ReadAccess>> members)
{
    /// <summary>A page shows whole ledgers of at most this many blocks.</summary>
    public const int MostBlocks = 10_000;

    private const int NotFound = 404;

    /// <summary>Every chain that can be read now, the bank's first.</summary>
    /// <exception cref="ApiException">The ledger is too long for a page.</exception>
    public async Task<IReadOnlyList<HeldChain>> ReadAllAsync(CancellationToken cancel)
    {
        IEnumerable<Task<HeldChain?>> readings =
        [
            TryReadAsync(0, bank(), cancel),
            .. members().Select(member => TryReadAsync(member.Key, member.Value, cancel)),
        ];
        return [.. (await Task.WhenAll(readings)).OfType<HeldChain>()];
    }

    /// <summary>The bank's ledger; when the bank is gone, as much as a client can prove of it.</summary>
    /// <returns>Null when nobody with a valid copy can be reached.</returns>
    public async Task<HeldChain?> ReadAsync(CancellationToken cancel) =>
        await TryReadAsync(0, bank(), cancel)
            ?? HeldChain.MostAuthentic(
                await ReadAllAsync(cancel), Pin.Of(bank().Address) is { } pin ? BankKeyHash.Of(pin) : null);

    private static async Task<HeldChain?> TryReadAsync(int holder, ReadAccess access, CancellationToken cancel)
    {
        using IBankApi asBank = access.Bank();
        using LedgerDownload download =
            holder == 0 ? LedgerDownload.FromBank(access) : LedgerDownload.FromClient(access);
        try
        {
            // First the checkpoint, then the blocks: a running process moves both forward.
            Checkpoint? checkpoint = await ReadCheckpointAsync(asBank, cancel);
            return new HeldChain(holder, await ReadBlocksAsync(download, cancel), checkpoint);
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    private static async Task<IReadOnlyList<Block>> ReadBlocksAsync(LedgerDownload download, CancellationToken cancel)
    {
        List<Block> blocks = [];
        await foreach (IReadOnlyList<Block> page in download.ReadAllAsync(0, cancel))
        {
            blocks.AddRange(page);
            if (blocks.Count > MostBlocks)
            {
                throw new ApiException(
                    422, ProblemTypes.Prefix + "too-long", "The ledger is too long for this page",
                    $"the page shows ledgers of at most {MostBlocks:N0} blocks. "
                        + "'blockchain export' writes longer ones.");
            }
        }

        return blocks;
    }

    private static async Task<Checkpoint?> ReadCheckpointAsync(IBankApi process, CancellationToken cancel)
    {
        try
        {
            return WireConvert.ToCheckpoint(await process.GetCheckpointAsync(cancel)).Checkpoint;
        }
        catch (ApiException absent) when (absent.Status == NotFound)
        {
            return null;
        }
    }
}
