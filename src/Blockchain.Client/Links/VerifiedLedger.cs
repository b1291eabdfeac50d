using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Links;

/// <summary>A bank's ledger in memory, with every hash, signature and balance checked as <c>verify</c> does.</summary>
/// <param name="bankPin">The pin of the key that the ledger must have.</param>
public sealed class VerifiedLedger(Uri bank, Hash bankPin)
{
    private readonly VerifiedSignatures _signatures = new();

    /// <summary>Told how many blocks have been verified, and how many the bank has, or 0 if that is not known yet.
    /// </summary>
    public static Action<long, long>? Progress { get; set; }

    public LedgerState State => Audit.Ledger;

    private LedgerAudit Audit => field ??= new(_signatures);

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
        HttpClient http = Rest.ConnectToBank(bank, reader);
        using LedgerDownload download = new(http, BankRoutes.Ledger, TimeProvider.System);
        using IBankApi api = Rest.Over<IBankApi>(http, WireJson.Default);
        long? total = null;
        await foreach (IReadOnlyList<Block> page in download.ReadAllAsync(State.Count, cancel).ConfigureAwait(false))
        {
            if (Progress is not null && page.Count > TabSteps.Blocks)
            {
                total ??= (await api.GetLedgerAsync(0, 1, cancel).ConfigureAwait(false)).Count;
            }

            await _signatures.VerifyAheadAsync(PageSignatures.Collect(State, [], page)).ConfigureAwait(false);
            await AddAsync(page, total, cancel).ConfigureAwait(false);
        }

        if (State.Count == 0 || Pin.Of(State.BankKey) != bankPin)
        {
            throw new CliException(
                ExitCode.Failed, $"the bank at {bank.Authority} is not the one that wrote this invitation.");
        }

        LedgerCheckpointDto end = await api.GetCheckpointAtAsync(State.Count - 1, cancel).ConfigureAwait(false);
        Checkpoint = WireConvert.ToCheckpoint(end).Checkpoint;
        ThrowIf(Audit.Finish(Checkpoint).Fault ?? Audit.History.UnfinishedViewChange);
        if (Checkpoint.Index != State.Count - 1)
        {
            throw new IntegrityException(State.Count - 1, "the bank did not sign the end of its history");
        }
    }

    private async Task AddAsync(IReadOnlyList<Block> page, long? total, CancellationToken cancel)
    {
        long from = State.Count;
        foreach (Block[] step in page.Chunk(TabSteps.Blocks))
        {
            foreach (Block block in step)
            {
                Audit.Add(block);
            }

            ThrowIf(Audit.Fault);
            if (total is { } known)
            {
                Progress?.Invoke(State.Count, known);
                await TabSteps.YieldAsync().ConfigureAwait(false);
            }
        }

        Downloaded?.Invoke(from, page);
        cancel.ThrowIfCancellationRequested();
    }

    private static void ThrowIf(AuditFault? fault)
    {
        if (fault is not null)
        {
            throw new IntegrityException(fault.Index, fault.Explanation);
        }
    }
}
