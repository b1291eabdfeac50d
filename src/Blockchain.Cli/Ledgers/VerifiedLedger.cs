using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Ledgers;

/// <summary>A source that has passed the audit, and from which statements and reports can be read.</summary>
/// <param name="State">The replay of the blocks that count.</param>
/// <param name="Count">How many of its blocks count.</param>
internal sealed record VerifiedLedger(LedgerSource Source, LedgerState State, long Count)
{
    /// <inheritdoc cref="Authentication.Caveat"/>
    public string? Caveat { get; private init; }

    /// <summary>Lines that say what is left out, and what the audit could not prove.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    public Recency Recency { get; private init; }

    /// <inheritdoc cref="LedgerSource.IsForeign"/>
    public bool IsForeign { get; private init; }

    private bool HasCheckpoint { get; init; }

    private bool HasExpectedKey { get; init; }

    /// <inheritdoc cref="AuditAsync(LedgerSource, string?, ParallelAudit, CancellationToken)"/>
    public static Task<VerifiedLedger> AuditAsync(
        LedgerSource source, string? bankKey, CancellationToken cancellation) =>
        AuditAsync(source, bankKey, new ParallelAudit(), cancellation);

    /// <param name="bankKey">The expected hash of the bank's key; null for any.</param>
    /// <exception cref="IntegrityException">The ledger does not verify.</exception>
    /// <exception cref="CliException">The source is not a bank ledger.</exception>
    public static async Task<VerifiedLedger> AuditAsync(
        LedgerSource source, string? bankKey, ParallelAudit audit, CancellationToken cancellation)
    {
        if (!source.IsBankLedger)
        {
            throw new CliException(ExitCode.Usage, $"{source.Title} is a {source.Kind}, not a bank ledger.");
        }

        source.Spool ??= new BlockSpool();
        AuditReport report = await source.AuditAsync(audit, cancellation);
        Authentication counted = Verification.Authenticate(source, audit.Ledger, report, bankKey);
        if (counted.Report.Fault is { } fault)
        {
            throw fault.Kind == AuditFaultKind.NewerFormat
                ? new CliException(ExitCode.Failed, fault.Explanation)
                : new IntegrityException(fault.Index, fault.Explanation);
        }

        string?[] notes = [counted.Caveat, .. VerificationText.ListUnconfirmed(counted), source.Note];
        VerifiedLedger ledger = new(source, audit.Ledger.Ledger, counted.Report.Count)
        {
            Caveat = source.PartialCopyNote ?? counted.Caveat,
            Recency = Recency.Of(source, audit.Ledger.History.LatestMs(counted.Report.Count)),
            Notes = [.. notes.OfType<string>()],
            IsForeign = Verification.IsForeign(source, audit.Ledger),
            HasCheckpoint = counted.Report.Checkpoint is not null,
            HasExpectedKey = bankKey is not null,
        };

        // Unconfirmed blocks and an unfinished request must not add accounts, move dates, or make a period final.
        return ledger.State.Count == ledger.Count
            ? ledger
            : ledger with { State = await ledger.ReplayAsync(cancellation) };
    }

    /// <summary>Checks that the ledger is the work of a bank that the user trusts.</summary>
    /// <returns>The objection to a copy that no bank has signed, and that no key could help; otherwise null.</returns>
    /// <exception cref="CliException">Nothing but the source itself names its bank.</exception>
    public Objection? Authenticate(DataFolders folders)
    {
        if (!IsForeign || HasExpectedKey)
        {
            return null;
        }

        return !HasCheckpoint ? Objection.Unsigned
            : KnownBanks.Keys(folders).Contains(State.BankKey) ? null
            : throw Objection.UnknownBank.About(Source);
    }

    /// <summary>Gives readers of the same period their blocks, in one pass.</summary>
    /// <exception cref="IntegrityException">The source has changed since the audit.</exception>
    public async Task ReadAsync(PeriodReader[] readers, CancellationToken cancellation)
    {
        await using IAsyncEnumerator<RawBlock> blocks = ReadAgain(cancellation);
        foreach ((long from, int count) in readers[0].Ranges)
        {
            for (long index = from; index < from + count; index++)
            {
                Block block = await SeekAsync(blocks, index);
                foreach (PeriodReader reader in readers)
                {
                    reader.Add(block, index);
                }
            }
        }

        Array.ForEach(readers, reader => reader.Complete(State));
    }

    private async Task<LedgerState> ReplayAsync(CancellationToken cancellation)
    {
        await using IAsyncEnumerator<RawBlock> blocks = ReadAgain(cancellation);
        LedgerState state = new();
        for (long index = 0; index < Count; index++)
        {
            LedgerFault fault = state.TryAppend(await SeekAsync(blocks, index), State.HashAt(index));
            Invariant.Holds(fault == LedgerFault.None, "an audited block replays");
        }

        return state;
    }

    private IAsyncEnumerator<RawBlock> ReadAgain(CancellationToken cancellation) =>
        (Source.Spool?.Read()?.ToAsyncEnumerable() ?? Source.ReadAsync(RawBlocks.Refuse, cancellation))
            .GetAsyncEnumerator(cancellation);

    private async Task<Block> SeekAsync(IAsyncEnumerator<RawBlock> blocks, long index)
    {
        Hash previous = index == 0 ? Hash.Empty : State.HashAt(index - 1);
        while (await blocks.MoveNextAsync() && blocks.Current is var raw && raw.Index <= index)
        {
            if (raw.Index == index && Hash.Link(previous, raw.Canonical.Span) == State.HashAt(index))
            {
                return RawBlocks.Decode(raw);
            }
        }

        throw new IntegrityException(index, "the source changed after it was verified");
    }
}
