using Blockchain.Bank.Forks;
using Blockchain.Cli.Ledgers;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Operations;

/// <summary>How two copies of a ledger differ.</summary>
/// <param name="Common">The number of leading blocks that they share.</param>
/// <param name="Diverged">False if they are equal, or one is a prefix of the other.</param>
internal sealed record LedgerDifference(long Common, bool Diverged, LedgerSide[] Sources);

/// <summary>What only one of two ledgers has.</summary>
/// <param name="Unconfirmed">What it has after its checkpoint, if it is an export or the bank's key was given.</param>
/// <param name="Note">What the bank has not signed of it; null for nothing.</param>
internal sealed record LedgerSide(string Source, LedgerEntry[] Only, LedgerEntry[] Unconfirmed, string? Note);

/// <summary>A block, and its description with account names.</summary>
/// <param name="Unconfirmed">Whether it needs a checkpoint and has none.</param>
internal sealed record LedgerEntry(string Text, BlockDto Block, bool Unconfirmed);

/// <summary>Lists what is at stake when an operator must choose between two histories.</summary>
internal static class LedgerDiff
{
    /// <summary>Verifies and compares two ledgers. Views are left out, and so are transfers that both have with the
    /// same parties and outcome, even at different positions.</summary>
    public static async Task<LedgerDifference> RunAsync(
        LedgerSource a, LedgerSource b, string? bankKey, CancellationToken cancel)
    {
        (a, b) = (await a.ResolveAsync(cancel), await b.ResolveAsync(cancel));
        SourceResult first = await AuditAsync(a, bankKey, cancel);
        SourceResult second = await AuditAsync(b, bankKey, cancel);
        LedgerComparison comparison = LedgerComparison.Compare(first.Hashes, second.Hashes);
        if (comparison is { Common: 0, Relation: LedgerRelation.Parted })
        {
            throw new CliException(ExitCode.Usage, $"{a.Title} and {b.Title} are not copies of the same ledger.");
        }

        LedgerSide ofA = await ReadAsync(a, first, comparison.Common, bankKey, cancel);
        LedgerSide ofB = await ReadAsync(b, second, comparison.Common, bankKey, cancel);
        return new LedgerDifference(
            comparison.Common, comparison.Relation == LedgerRelation.Parted,
            [Except(ofA, ofB), Except(ofB, ofA)]);
    }

    internal static LedgerSide Except(LedgerSide own, LedgerSide other)
    {
        HashSet<string> shared =
            [.. other.Only.Where(entry => entry.Block.Txid is not null).Select(entry => entry.Text)];
        ILookup<bool, LedgerEntry> isShared = own.Only.ToLookup(entry => shared.Contains(entry.Text));

        // An unconfirmed entry must not hide the other side's and leave no trace.
        return own with
        {
            Only = [.. isShared[false]],
            Unconfirmed = [.. own.Unconfirmed, .. isShared[true].Where(entry => entry.Unconfirmed)],
        };
    }

    private static async Task<SourceResult> AuditAsync(LedgerSource source, string? bankKey, CancellationToken cancel)
    {
        SourceResult result =
            await Verification.AuditAsync(source, bankKey, new ParallelAudit(), distrustsClients: true, cancel);
        return result switch
        {
            { Report: null } => throw new CliException(result.FailureCode, $"{source.Title}: {result.Failure}"),
            _ when !source.IsBankLedger =>
                throw new CliException(ExitCode.Usage, $"{source.Title} is not a bank ledger."),
            { Report.Fault: { } fault } =>
                throw new IntegrityException(fault.Index, $"{source.Title}: {fault.Explanation}"),
            _ => result,
        };
    }

    private static async Task<LedgerSide> ReadAsync(
        LedgerSource source, SourceResult audited, long from, string? bankKey, CancellationToken cancel)
    {
        LedgerState ledger = new();
        Wording names = Wording.With(ledger);
        List<LedgerEntry> entries = [];
        int count = (int)(audited.Report!.Count + audited.Authentication!.Unconfirmed);

        // A member must gain nothing by deleting the checkpoint.
        long counted = audited is { Kind: "client", Report.Checkpoint: null } ? 0 : audited.Report.Count;
        await foreach (RawBlock raw in source.ReadAsync(Fail, cancel).Take(count))
        {
            Block block = Block.Decode(raw.Canonical.Span);
            Hash previous = ledger.Head;
            ledger.TryAppend(block);
            if (raw.Index >= from && block is not Block.View)
            {
                entries.Add(new LedgerEntry(
                    EntryText.Of(block, names),
                    BlockJson.From(block, raw.Index, previous, ledger.Head, settled: true), raw.Index >= counted));
            }
        }

        // A client is often ahead of its checkpoint, which does not matter if the other copy has those blocks too.
        string? note = audited.Kind == "client" && count <= from ? null : audited.Authentication.Caveat;

        // Scripts look for an honest client's latest transfers in Only, so there they are just marked.
        ILookup<bool, LedgerEntry> apart =
            entries.ToLookup(entry => entry.Unconfirmed && (audited.Kind != "client" || bankKey is not null));
        return count == 0 || ledger.Head == audited.Hashes[count - 1]
            ? new LedgerSide(source.Title, [.. apart[false]], [.. apart[true]], note)
            : throw new IntegrityException(-1, $"{source.Title} changed while it was being read.");

        static void Fail(AuditFault fault) => throw new IntegrityException(fault.Index, fault.Explanation);
    }
}
