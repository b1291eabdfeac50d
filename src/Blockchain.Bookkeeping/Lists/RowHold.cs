namespace Blockchain.Bookkeeping.Lists;

/// <summary>A question about one row of a list. Until it is answered, that row is held and the others are booked.
/// </summary>
public sealed record RowHold(int Line, string Text)
{
    /// <summary>The line that may return the payment; null if the row resembles an earlier booking instead.</summary>
    public int? Return { get; init; }

    public (int Line, string Text) Message => (Line, Text);
}
