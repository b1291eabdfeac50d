using System.Globalization;
using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Transactions that were reported as confirmed, so that a later command can report their reversal. Each has
/// a file, NETWORK/TOPIC/TXID, with its height and its bytes.</summary>
/// <param name="data">The data folder.</param>
/// <param name="topic">The wallet, election or other subject whose commands check them.</param>
internal sealed class ConfirmedLog(string data, BlockHash network, string topic)
{
    /// <summary>How many transactions are kept per topic.</summary>
    public const int Capacity = 1_000;

    private readonly string _folder = Path.Combine(data, "confirmed", $"{network}", topic);

    /// <summary>Remembers a confirmed transaction.</summary>
    public void Add(Transaction transaction, int height) => Attempt(() =>
    {
        string file = Path.Combine(FolderOwner.CreateFolder(_folder).FullName, $"{transaction.Id}");
        if (!File.Exists(file))
        {
            string text = $"{height} {Convert.ToHexStringLower(transaction.Canonical.Span)}";
            DurableFile.Replace(file, Encoding.ASCII.GetBytes(text));
        }
    });

    public void Remove(TransactionId id) => Attempt(() => FolderOwner.Delete(Path.Combine(_folder, $"{id}")));

    /// <summary>Reads the latest entries, and deletes older ones.</summary>
    public Entry[] Read()
    {
        List<Entry> entries = [];
        string[] files = [];
        Attempt(() => files = Directory.Exists(_folder) ? Directory.GetFiles(_folder) : []);

        // A file with an extension is an unfinished write.
        foreach (string file in files.Where(file => !Path.HasExtension(file)))
        {
            Attempt(() =>
            {
                string[] parts = File.ReadAllText(file).Split(' ');
                int height = int.Parse(parts[0], CultureInfo.InvariantCulture);
                entries.Add(new Entry(height, Transaction.Decode(Convert.FromHexString(parts[^1]))));
            });
        }

        Entry[] ordered = [.. entries.OrderBy(entry => entry.Height)];
        ordered.SkipLast(Capacity).ToList().ForEach(entry => Remove(entry.Transaction.Id));
        return [.. ordered.TakeLast(Capacity)];
    }

    private static void Attempt(Action access)
    {
        try
        {
            access();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or FormatException
            or OverflowException or FormatFaultException or StoreFaultException)
        {
            // A read-only folder or a damaged entry must not fail a command whose transaction is confirmed.
        }
    }

    public sealed record Entry(int Height, Transaction Transaction);
}
