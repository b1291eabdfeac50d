using Blockchain.Core.Ledger;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>One row of an <see cref="AmountList"/>.</summary>
/// <param name="Line">Its line in the file, from 1.</param>
/// <param name="Entry">Null if the row could not be read.</param>
/// <param name="Error">Why it must not be booked. Does not apply to an entry that the ledger already has.</param>
/// <param name="Question">Why it, and so the list, might not mean what it says.</param>
public sealed record ListRow(int Line, ListEntry? Entry, string? Error = null, string? Question = null)
{
    /// <summary>What is unusual about it, but cannot change a balance.</summary>
    public string? Note { get; init; }

    /// <summary>The day on which its derived key was first used; null if it has not been.</summary>
    public string? KeyUsedOn { get; init; }

    /// <summary>Says that this may have been for another row; null if it cannot. See <see cref="EqualRows"/>.
    /// </summary>
    public string? Uncertainty { get; init; }

    /// <summary>Whether a filter leaves out a row with the same account, amount, memo and date.</summary>
    public bool HasTwinLeftOut { get; init; }
}

/// <summary>The well-formed cells of a row.</summary>
/// <param name="Party">Name or number of the account that is paid, collected from or credited.</param>
public sealed record ListEntry(string Party, Money Amount, string Memo, string Key)
{
    /// <summary>The account that runs the list, if the row names one.</summary>
    public string? Own { get; init; }

    /// <summary>The value date of a deposit, if the row has one.</summary>
    public DateOnly? Date { get; init; }

    /// <summary>The display name by which the row names its account, if it does.</summary>
    internal string? DisplayName { get; init; }
}
