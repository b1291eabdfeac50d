namespace Blockchain.Records;

/// <summary>Joins the pages of <c>GET /records</c> into a list from one branch.</summary>
internal static class RecordPager
{
    /// <summary>Why <see cref="ReadAsync"/> returned null.</summary>
    public const string Unstable = "the node's chain kept reorganizing while its records were being read";

    private const int Attempts = 8;

    /// <summary>Reads all records, and starts over if a reorganization changes those already read.</summary>
    /// <param name="getPage">Fetches the page at an offset.</param>
    /// <returns>Null if that happens on every attempt.</returns>
    public static async Task<List<Record>?> ReadAsync(Func<int, Task<RecordPage>> getPage)
    {
        List<Record>? earlier = null;
        for (int attempt = 0; attempt < Attempts; attempt++)
        {
            (List<Record>? records, bool isLinked) = await ReadOnceAsync(getPage).ConfigureAwait(false);
            if (isLinked)
            {
                return records;
            }

            // Nodes before 0.10.0 do not link their pages, so a second pass has to confirm the first.
            if (earlier is not null && records is not null && StartsWith(records, earlier))
            {
                return earlier;
            }

            earlier = records;
        }

        return null;
    }

    /// <returns>The records, or null after a reorganization; and whether block hashes link all pages.</returns>
    private static async Task<(List<Record>? Records, bool IsLinked)> ReadOnceAsync(Func<int, Task<RecordPage>> getPage)
    {
        RecordPage page = await getPage(0).ConfigureAwait(false);
        List<Record> records = [.. page.Records];
        bool isLinked = true;
        int from = 0;
        while (page.Next > from)
        {
            from = page.Next.Value;
            string? lastBlock = page.LastBlock;
            page = await getPage(from).ConfigureAwait(false);
            if (page.PreviousBlock != lastBlock)
            {
                return (null, false);
            }

            isLinked &= lastBlock is not null;
            records.AddRange(page.Records);
        }

        return (records, isLinked);
    }

    private static bool StartsWith(List<Record> records, List<Record> prefix) =>
        records.Take(prefix.Count).Select(Identity).SequenceEqual(prefix.Select(Identity));

    private static (string Txid, int Height) Identity(Record record) => (record.Txid, record.Height);
}
