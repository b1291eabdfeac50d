using Blockchain.Client.Application;
using Blockchain.Host.Csv;

namespace Blockchain.Client.Csv;

/// <summary>A CSV file of transfers, as the rows of a batch.</summary>
/// <param name="Rows">Every data row, valid or not, except totals that are right.</param>
/// <param name="Notes">Which parts of the file are ignored.</param>
internal sealed record TransferList(IReadOnlyList<BatchRow> Rows, IReadOnlyList<string> Notes)
{
    /// <summary>Why the list may be incomplete.</summary>
    public IReadOnlyList<(int Line, string Text)> Warnings { get; private init; } = [];

    /// <param name="isCollection">Whether the other party is in the column <c>from</c>, and the own account in
    /// <c>to</c>. Either way, they become <see cref="TransferOrder.To"/> and <see cref="BatchRow.From"/>.</param>
    /// <exception cref="InvalidDataException">The file as a whole is unusable; the message says why.</exception>
    public static TransferList Parse(ReadOnlySpan<byte> content, bool isCollection = false)
    {
        AmountList list = AmountList.Parse(content, isCollection ? ListLayout.Collections : ListLayout.Payments);
        return new([.. list.Rows.Select(ToBatchRow)], list.Notes) { Warnings = list.Warnings };
    }

    private static BatchRow ToBatchRow(ListRow row) => new(
        row.Line, row.Entry is { } entry ? new TransferOrder(entry.Party, entry.Amount, entry.Memo, entry.Key) : null,
        row.Error, row.Warning, row.Entry?.Own);
}
