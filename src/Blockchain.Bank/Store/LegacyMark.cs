using System.Globalization;
using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Store;

/// <summary>ledger.mark, in which a 0.1.0 bank that was killed left the length of its durable ledger.</summary>
internal static class LegacyMark
{
    private const int Length = 172;
    private const int ChecksummedLength = 107;

    /// <summary>Its path in a bank's folder.</summary>
    public static string PathIn(LedgerFolder folder) => Path.Combine(folder.Path, "ledger.mark");

    /// <summary>Describes what the ledger has lost since the mark was written; null for nothing. The mark was never
    /// flushed, so a torn one proves nothing.</summary>
    public static string? FindLoss(LedgerFolder folder, ILedgerReader ledger)
    {
        string path = PathIn(folder);
        byte[] bytes = new FileInfo(path) is { Exists: true, Length: Length } ? File.ReadAllBytes(path) : [];
        if (Encoding.ASCII.GetString(bytes).TrimEnd().Split(' ') is not [var count, var head, _, var checksum]
            || checksum != Hash.Of(bytes.AsSpan(0, ChecksummedLength)).ToString()
            || !long.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out long blocks) || blocks == 0)
        {
            return null;
        }

        return ledger.Read(blocks - 1, 1) is [var last] && last.Hash.ToString() == head
            ? null
            : $"{path} records {blocks} durable blocks, but the last of them is missing or different. Put back "
                + $"ledger.db-wal. If that is lost, or this ledger is a backup, {StorageAdvice.StartRestored}";
    }
}
