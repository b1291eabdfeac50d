using Blockchain.Bank.Store;
using Blockchain.Core;
using Blockchain.Core.Ledger;

namespace Blockchain.Benchmarks.Joining;

/// <summary>A stopped bank with a <see cref="RealisticLedger"/>. Each measurement gets a copy.</summary>
/// <param name="Bytes">The canonical bytes of all blocks.</param>
internal sealed record JoinLedger(string Data, LedgerFolder Folder, int Blocks, long Bytes, int Signatures)
{
    public const string Payee = "member-1";

    public static JoinLedger Create(string data, int blocks)
    {
        Console.Error.WriteLine($"bench: generating a ledger of {blocks} blocks");
        data = Path.Combine(data, $"{blocks}");
        LedgerFolder folder = RealisticLedger.Write(data, blocks);
        using SqliteLedger stored = SqliteLedger.OpenStopped(folder);
        (long bytes, int signatures) = (0, 0);
        for (int from = 0; from < blocks; from += Limits.FetchBlocks)
        {
            IReadOnlyList<StoredRow> page = stored.Read(from, Limits.FetchBlocks);
            bytes += page.Sum(row => row.Bytes.Length);
            signatures += page.Count(row => Block.Decode(row.Bytes.Span) is Block.Payment);
        }

        return new JoinLedger(data, folder, blocks, bytes, signatures);
    }

    /// <returns>A new data folder.</returns>
    public string Copy()
    {
        string data = Path.Combine(Data, Path.GetRandomFileName());
        string bank = Directory.CreateDirectory(Path.Combine(data, "bank")).FullName;
        foreach (string file in new[] { Folder.Database, Folder.Seal, Folder.Key })
        {
            File.Copy(file, Path.Combine(bank, Path.GetFileName(file)));
        }

        return data;
    }
}
