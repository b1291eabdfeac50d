using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Audit;

/// <summary>What an audit of one ledger found.</summary>
/// <param name="Count">Blocks read, also those behind a fault, without those of an unfinished request.</param>
/// <param name="Head">Hash of the last of them, computed from the bytes read.</param>
/// <param name="Accounts">Accounts opened by the good blocks.</param>
/// <param name="Total">Sum of all balances.</param>
/// <param name="Unfinished">Blocks at the end that are only the beginning of a request. They do not count; 0 in a
/// ledger that is whole.</param>
/// <param name="Checkpoint">The bank's signed checkpoint that fits, null when none was given.</param>
/// <param name="Fault">The first fault; null when everything holds.</param>
public sealed record AuditReport(
    long Count,
    Hash Head,
    long Transfers,
    int Accounts,
    Money Total,
    int Unfinished,
    Checkpoint? Checkpoint,
    AuditFault? Fault)
{
    /// <summary>Sum of all deposits, opening deposits included.</summary>
    public Money Deposits { get; init; }

    /// <summary>Sum of all successful withdrawals.</summary>
    public Money Withdrawals { get; init; }

    /// <summary>How <see cref="Total"/> came about, as a line of output; null before format 3, where it is simply the
    /// sum of the opening deposits.</summary>
    public string? Reconciliation =>
        Format < Block.BookkeepingFormat ? null : $"deposits {Deposits} - withdrawals {Withdrawals} = balances {Total}";

    internal byte Format { get; init; }

    /// <summary>Whether nothing contradicts anything.</summary>
    public bool Holds => Fault is null;
}
