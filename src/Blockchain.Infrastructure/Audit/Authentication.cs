using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Audit;

/// <summary>How much of an audited ledger counts (FORMAT.md, "Authenticated blocks"). Anyone can write OPEN and VIEW
/// blocks, and a member can sign a transfer that never reached the bank, so only a checkpoint shows that a block is in
/// the bank's ledger.</summary>
/// <param name="Report">The report of the blocks that count.</param>
public sealed record Authentication(AuditReport Report)
{
    private const long NoBlock = -1;
    private const string Unsigned = "unsigned: this copy has no checkpoint of the bank";

    /// <summary>How many valid blocks follow those that count.</summary>
    public long Unconfirmed { get; private init; }

    /// <summary>Describes the last few unconfirmed blocks.</summary>
    public IReadOnlyList<(long Index, string Text)> LastUnconfirmed { get; private init; } = [];

    /// <summary>What to say with any result from someone else's copy that the bank has not signed to its end; null for
    /// nothing.</summary>
    public string? Caveat { get; private init; }

    /// <summary>Whether the bank's checkpoint covers every block that counts.</summary>
    public bool IsSigned => Report.Holds && Report.Checkpoint?.Index >= Report.Count - 1;

    /// <summary>How far the bank has signed, and what is left out.</summary>
    public string Summary => Report.Checkpoint is { } checkpoint
        ? $"signed by the bank up to block {checkpoint.Index}{Caveat?.Insert(0, "; ")}"
        : "unsigned (no signed checkpoint)";

    /// <summary>Decides which blocks of a finished audit count.</summary>
    /// <param name="isForeign">Whether the copy may come from someone else, as an export does.</param>
    /// <param name="bankKey">The expected <see cref="BankKeyHash"/>; null for any. With it, every copy is treated as
    /// foreign, and must have a checkpoint.</param>
    public static Authentication Of(LedgerAudit audit, AuditReport report, bool isForeign, string? bankKey)
    {
        report = CheckBank(report, audit.Ledger.Count > 0 ? audit.Ledger.BankKey : null, bankKey);
        if (!report.Holds)
        {
            return new Authentication(report);
        }

        if (report.Checkpoint is null && bankKey is not null)
        {
            return new Authentication(Refuse(
                report, AuditFaultKind.UnsignedCheckpoint,
                "it has no checkpoint of the bank, so anyone could have written it. Ask for a new export"));
        }

        if (report.Checkpoint is null || (!isForeign && bankKey is null))
        {
            AuditReport whole = audit.History.Truncate(report, report.Count);
            int unfinished = report.Unfinished + (int)(report.Count - whole.Count);
            return new Authentication(whole with { Unfinished = unfinished }) { Caveat = isForeign ? Unsigned : null };
        }

        AuditReport counted = audit.History.Truncate(report, report.Checkpoint.Index + 1);
        Wording names = Wording.With(audit.Ledger);
        return new Authentication(counted)
        {
            Unconfirmed = report.Count - counted.Count,
            Caveat = Describe(counted.Count, report.Count, report.Checkpoint),
            LastUnconfirmed =
            [
                .. audit.History.LastBlocks.Where(each => each.Index >= counted.Count && each.Index < report.Count)
                    .Select(each => (each.Index, names.Of(each.Block))),
            ],
        };
    }

    /// <summary>Fails the report of a source that does not belong to the expected bank.</summary>
    /// <param name="key">The bank's key according to the source; null if it names none.</param>
    public static AuditReport CheckBank(AuditReport report, PublicKey? key, string? bankKey)
    {
        string? actual = key is { } known ? BankKeyHash.Of(known) : null;
        if (!report.Holds || bankKey is null || bankKey == actual)
        {
            return report;
        }

        return Refuse(report, AuditFaultKind.WrongCheckpoint, actual is null
            ? "it does not belong to a bank"
            : $"it belongs to another bank: the hash of its key is {actual}");
    }

    /// <summary>The <see cref="Caveat"/> of a copy in which only the first blocks count.</summary>
    public static string? Describe(long counted, long blocks, Checkpoint? checkpoint) => (blocks - counted) switch
    {
        _ when checkpoint is null => Unsigned,
        0 => null,
        1 => $"block {counted} is unconfirmed and not counted",
        _ => $"blocks {counted} to {blocks - 1} are unconfirmed and not counted",
    };

    private static AuditReport Refuse(AuditReport report, AuditFaultKind kind, string explanation) =>
        report with { Checkpoint = null, Fault = new AuditFault(NoBlock, kind, explanation) };
}
