using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Application;

/// <summary>A CSV file of transfers, as the rows of a batch.</summary>
/// <param name="Rows">Every data row, valid or not, except totals that are right.</param>
/// <param name="Notes">Which parts of the file are ignored.</param>
internal sealed record TransferList(IReadOnlyList<BatchRow> Rows, IReadOnlyList<string> Notes)
{
    /// <inheritdoc cref="AmountList.Questions"/>
    public IReadOnlyList<(int Line, string Text)> Questions { get; private init; } = [];

    public UnusedColumns Columns { get; private init; } = new();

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

    private static TransferList Of(AmountList list)
    {
        Dictionary<int, string> returned = list.Returned.ToDictionary(hold => hold.Line, hold => hold.Text);
        return new([.. list.Rows.Select(ToBatchRow)], list.Notes)
        {
            Questions = list.Questions,
            Columns = list.Columns,
        };

        BatchRow ToBatchRow(ListRow row) => new(
            row.Line, row.Entry is { } cells ? new(cells.Party, cells.Amount, cells.Memo, cells.Key) : null, row.Error,
            row.Question, row.Entry?.Own)
        {
            KeyUsedOn = row.KeyUsedOn,
            Uncertainty = row.Uncertainty,
            Note = row.Note,
            Returned = returned.GetValueOrDefault(row.Line),
        };
    }
}
