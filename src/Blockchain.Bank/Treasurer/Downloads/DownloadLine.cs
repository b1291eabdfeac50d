namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>One amount of a download. A row with a payment and its fee has two.</summary>
/// <param name="Amount">Negative for money out; null if there is none.</param>
/// <param name="Payer">Empty if the row has none that identifies anyone.</param>
/// <param name="Memo">As a deposit can have it.</param>
internal sealed record DownloadLine(int Line, DateOnly? Date, decimal? Amount, string Payer, string Memo, string Cells)
{
    /// <summary>See <see cref="RowIds"/>.</summary>
    public string Id { get; init; } = "";

    /// <summary>The ID by which format 1 of the memory knows it.</summary>
    public string FormerId { get; init; } = "";

    /// <summary>Why it cannot be booked; null if it can.</summary>
    public string? Problem { get; init; }

    /// <summary>Why its amount may be misread; null if there is no sign of that.</summary>
    public string? Doubt { get; init; }

    /// <summary>The cell for which "Only" leaves it out; null if it is kept.</summary>
    public string? Filtered { get; init; }

    public bool IsOutgoing => Amount < 0 && Problem is null;

    public DownloadRow As(string status, string? text = null) =>
        new(Id, Line, Payer, Date, Amount, Cells, status) { Text = text };

    public DownloadRow AsFiltered() =>
        As(DownloadStates.LeftOut, $"\"Only\" leaves out the rows with '{Filtered}'.") with { IsFiltered = true };
}
