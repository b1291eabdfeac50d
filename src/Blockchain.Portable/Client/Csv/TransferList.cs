using Blockchain.Client.Application;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;

namespace Blockchain.Client.Csv;

/// <summary>A CSV file of transfers, as the rows of a batch.</summary>
/// <param name="Rows">Every data row, valid or not, except totals that are right.</param>
/// <param name="Notes">Which parts of the file are ignored.</param>
internal sealed record TransferList(IReadOnlyList<BatchRow> Rows, IReadOnlyList<string> Notes)
{
    /// <summary>Why the list may be incomplete, and the doubts about it. A client treats both alike.</summary>
    public IReadOnlyList<(int Line, string Text)> Warnings { get; private init; } = [];

    /// <summary>How many of the <see cref="Warnings"/> a script is only warned of, even at a terminal.</summary>
    public int Unasked { get; private init; }

    public UnusedColumns Columns { get; private init; } = new();

    public bool HasDisplayNames { get; private init; }

    public static ListLayout LayoutOf(bool isCollection) => isCollection ? ListLayout.Collections : ListLayout.Payments;

    /// <summary>Reads a file whose rows name the accounts of a client's ledger.</summary>
    public static async Task<TransferList> ReadAsync(
        Operation op, byte[] content, bool isCollection, ListOptions options, bool allowSimilar)
    {
        ListLedger ledger = await BatchPlanner.ReadLedgerAsync(op.Session, withKeys: options.KeyPrefix is not null);
        return Of(AmountList.Parse(content, LayoutOf(isCollection), options, ledger, allowSimilar));
    }

    /// <summary>Reads a file without knowing the accounts.</summary>
    /// <param name="isCollection">Whether the other party is in the column <c>from</c>, and the own account in
    /// <c>to</c>. Either way, they become <see cref="TransferOrder.To"/> and <see cref="BatchRow.From"/>.</param>
    /// <exception cref="InvalidDataException">The file as a whole is unusable; the message says why.</exception>
    public static TransferList Parse(byte[] content, bool isCollection = false, ListOptions? options = null) =>
        Of(AmountList.Parse(content, LayoutOf(isCollection), options ?? ListOptions.None, ListLedger.Empty));

    private static TransferList Of(AmountList list) => new([.. list.Rows.Select(ToBatchRow)], list.Notes)
    {
        Warnings = [.. list.Warnings, .. list.Doubts.Select(doubt => doubt.Message)],
        Unasked = list.Doubts.Count(doubt => !doubt.AsksScripts),
        Columns = list.Columns,
        HasDisplayNames = list.Rows.Any(row => row.Entry?.DisplayName is not null),
    };

    private static BatchRow ToBatchRow(ListRow row) => new(
        row.Line, row.Entry is { } entry ? new TransferOrder(entry.Party, entry.Amount, entry.Memo, entry.Key) : null,
        row.Error, RowReader.Join(row.Warning, row.Doubt), row.Entry?.Own)
    {
        KeyUsedOn = row.KeyUsedOn,
        IsUncertain = row.IsUncertain,
    };
}
