using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host;
using Blockchain.Host.Audit;
using Blockchain.Host.Files;
using Blockchain.Host.Http;
using Blockchain.Host.Keys;

namespace Blockchain.Client.Links;

/// <summary>A bank's ledger in memory, with every hash, signature and balance checked as <c>verify</c> does.</summary>
/// <param name="bankPin">The pin of the key that the ledger must have.</param>
internal sealed class VerifiedLedger(Uri bank, Hash bankPin)
{
    private readonly ParallelAudit _audit = new();

    public LedgerState State => _audit.Ledger.Ledger;

    /// <summary>The bank's signature for the last block; null before the first update.</summary>
    public Checkpoint? Checkpoint { get; private set; }

    /// <summary>Receives each page of blocks, with the index of its first.</summary>
    public Action<long, IReadOnlyList<Block>>? Downloaded { get; init; }

    /// <summary>Downloads the blocks that it lacks.</summary>
    /// <param name="reader">An account's key, which a bank with TLS requires.</param>
    /// <exception cref="IntegrityException">The ledger is invalid.</exception>
    /// <exception cref="CliException">It belongs to another bank.</exception>
    public async Task UpdateAsync(KeyPair reader, CancellationToken cancel)
    {
        using IBankApi api = Rest.Bank(bank, reader);
        IReadOnlyList<Block> page;
        do
        {
            long from = State.Count;
            page = await api.GetBlocksAsync(from, BankCalls.PageBlocks, cancel).ConfigureAwait(false);
            _audit.Run(page.Select((block, i) => new RawBlock(from + i, block.Canonical, null)), cancel);
            ThrowIf(_audit.Ledger.Fault);
            Downloaded?.Invoke(from, page);
        }
        while (page.Count == BankCalls.PageBlocks);

        if (State.Count == 0 || Pin.Of(State.BankKey) != bankPin)
        {
            throw new CliException(
                ExitCode.Failed, $"the bank at {bank.Authority} is not the one that wrote this invitation.");
        }

        LedgerCheckpointDto end = await api.GetCheckpointAtAsync(State.Count - 1, cancel).ConfigureAwait(false);
        Checkpoint = WireConvert.ToCheckpoint(end).Checkpoint;
        ThrowIf(_audit.Ledger.Finish(Checkpoint).Fault ?? _audit.Ledger.History.UnfinishedViewChange);
        if (Checkpoint.Index != State.Count - 1)
        {
            throw new IntegrityException(State.Count - 1, "the bank did not sign the end of its history");
        }
    }

    private static void ThrowIf(AuditFault? fault)
    {
        if (fault is not null)
        {
            throw new IntegrityException(fault.Index, fault.Explanation);
        }
    }
}
