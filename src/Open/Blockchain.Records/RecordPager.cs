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
        for (int attempt = 0; attempt < Attempts; attempt++)
        {
            if (await ReadOnceAsync(getPage).ConfigureAwait(false) is { } records)
            {
                return records;
            }
        }

        return null;
    }

    /// <returns>Null after a reorganization.</returns>
    private static async Task<List<Record>?> ReadOnceAsync(Func<int, Task<RecordPage>> getPage)
    {
        RecordPage page = await getPage(0).ConfigureAwait(false);
        List<Record> records = [.. page.Records];
        int from = 0;
        while (page.Next > from)
        {
            from = page.Next.Value;
            string lastBlock = page.LastBlock
                ?? throw new HttpRequestException("the node does not link its pages of records. Upgrade it");
            page = await getPage(from).ConfigureAwait(false);
            if (page.PreviousBlock != lastBlock)
            {
                return null;
            }

            records.AddRange(page.Records);
        }

        return records;
    }
}
