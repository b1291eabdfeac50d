using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <summary>One row of a transfer list, as read from its source.</summary>
/// <param name="Line">Its line in the source, from 1.</param>
/// <param name="Order">Null if the row could not be read.</param>
/// <param name="Error">Why it must not be paid. Does not apply to an order that the ledger has already paid.</param>
/// <param name="Warning">Why it might not mean what it says.</param>
/// <param name="From">The paying account, if the row names one.</param>
internal sealed record BatchRow(
    int Line, TransferOrder? Order, string? Error = null, string? Warning = null, string? From = null);

/// <summary>What has become of a row.</summary>
internal enum BatchStatus
{
    Ready,
    Success,
    PaidBefore,
    Aborted,
    Refused,
}

/// <summary>A valid row and its state.</summary>
/// <param name="Id">Its transfer, if this run made it.</param>
internal sealed record BatchItem(
    int Line, TransferOrder Order, int To, BatchStatus Status, long? Index, string? Reason = null,
    TransferId? Id = null);

/// <summary>A list checked against the ledger. It may be paid only if it has no errors.</summary>
/// <param name="Available">What the account can spend.</param>
internal sealed record BatchPlan(IReadOnlyList<BatchItem> Items, Findings Errors, Findings Warnings, Money Available)
{
    /// <summary>Whether the ledger must pay all unpaid rows or none.</summary>
    public bool IsAtomic { get; init; }

    public IEnumerable<BatchItem> Unpaid => Items.Where(item => item.Status == BatchStatus.Ready);

    public bool IsCovered => Sum(Unpaid) <= Available.Minor / 100m;

    /// <summary>A decimal, because a list can ask for more than <see cref="Money"/> holds.</summary>
    public static decimal Sum(IEnumerable<BatchItem> items) => items.Sum(item => item.Order.Amount.Minor / 100m);
}

/// <summary>Counts the errors or warnings about a list, and keeps the first 20.</summary>
internal sealed class Findings
{
    private const int MaxKept = 20;
    private readonly List<string> _first = [];

    public int Count { get; private set; }

    /// <summary>The kept messages, then how many were left out.</summary>
    public IReadOnlyList<string> Lines => Count > MaxKept ? [.. _first, $"and {Count - MaxKept} more"] : _first;

    public void Add(int line, string? message)
    {
        if (message is not null && ++Count <= MaxKept)
        {
            _first.Add($"line {line}: {message}");
        }
    }
}
