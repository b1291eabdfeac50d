using System.Globalization;
using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Host;
using Blockchain.Host.Files;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Transactions that were reported as confirmed, so that a later command can report their reversal. Each has
/// a file, NETWORK/TOPIC/TXID, with its height and its bytes.</summary>
/// <param name="data">The data folder.</param>
/// <param name="warn">Receives one line for each reversal.</param>
internal sealed class ConfirmedLog(string data, Action<string> warn)
{
    /// <summary>How many transactions are kept per topic.</summary>
    public const int Capacity = 1_000;

    private readonly HashSet<(string Id, bool IsDropped)> _reported = [];

    /// <summary>Remembers a confirmed transaction.</summary>
    /// <param name="topic">The wallet, election or other subject whose commands check it.</param>
    public void Add(BlockHash network, string topic, Transaction transaction, int height) => Attempt(() =>
    {
        string file = Path.Combine(FolderOwner.CreateFolder(FolderOf(network, topic)).FullName, $"{transaction.Id}");
        if (!File.Exists(file))
        {
            string text = $"{height} {Convert.ToHexStringLower(transaction.Canonical.Span)}";
            DurableFile.Replace(file, Encoding.ASCII.GetBytes(text));
        }
    });

    /// <summary>Whether anything was ever remembered.</summary>
    public bool Has(BlockHash network, string topic) => Directory.Exists(FolderOf(network, topic));

    /// <summary>Warns about each remembered transaction that is not on the node's chain, and repeats no warning. If
    /// the node fails, the next call checks again.</summary>
    /// <param name="skipped">Transactions that the caller has checked.</param>
    public async Task ReportAsync(
        INodeApi node, string topic, IEnumerable<TransactionId> skipped, CancellationToken cancellation)
    {
        try
        {
            NodeInfoDto info = await node.GetStatusAsync(cancellation);
            Entry[] entries = Read(FolderOf(NodeAccess.NetworkOf(info), topic));
            foreach (Entry[] page in entries.ExceptBy(skipped, each => each.Transaction.Id).Chunk(NodeLimits.BlockPage))
            {
                string ids = string.Join(',', page.Select(each => each.Id));
                ProofsDto found = await node.GetProofsAsync(ids, cancellation);
                foreach (Entry entry in page.ExceptBy(found.Proofs.Select(each => each.Proof.Txid), each => each.Id))
                {
                    await ReportAsync(node, info, entry, cancellation);
                }
            }
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or CliException
            or OperationCanceledException)
        {
            // The check must not change the command's result.
            cancellation.ThrowIfCancellationRequested();
        }
    }

    private async Task ReportAsync(INodeApi node, NodeInfoDto info, Entry entry, CancellationToken cancellation)
    {
        TransactionStatusDto? status = await node.FindTransactionAsync(entry.Id, cancellation);
        bool isBehind = info.Height < entry.Height;
        bool isDropped = status is null && !isBehind;
        if (info.Syncing || status is { Status: TransactionStatusDto.Confirmed }
            || _reported.Contains((entry.Id, isDropped)))
        {
            return;
        }

        string what = entry.Transaction is Transaction.Ballot ballot
            ? $"the ballot of {ballot.Voter} for {ballot.Choice}"
            : $"{entry.Transaction.Kind} {entry.Id}";
        string reason = isDropped
            ? await DropReason.FindAsync(node, entry.Transaction, cancellation)
            : "it is back in the mempool, and waits for another block";
        string news = isBehind
            ? $"the node's chain ends at block {info.Height}. The node may be behind"
            : $"is no longer confirmed: {reason}";
        warn(PlainText.Line($"Warning: {what} was in block {entry.Height}, but {news}."));
        _reported.Add((entry.Id, isDropped));
        if (isDropped)
        {
            Attempt(() => FolderOwner.Delete(entry.File));
        }
    }

    private static Entry[] Read(string folder)
    {
        List<Entry> entries = [];
        string[] files = [];
        Attempt(() => files = Directory.Exists(folder) ? Directory.GetFiles(folder) : []);

        // A file with an extension is an unfinished write.
        foreach (string file in files.Where(file => !Path.HasExtension(file)))
        {
            Attempt(() =>
            {
                string[] parts = File.ReadAllText(file).Split(' ');
                int height = int.Parse(parts[0], CultureInfo.InvariantCulture);
                entries.Add(new Entry(file, height, Transaction.Decode(Convert.FromHexString(parts[^1]))));
            });
        }

        Entry[] ordered = [.. entries.OrderBy(entry => entry.Height)];
        Attempt(() => ordered.SkipLast(Capacity).ToList().ForEach(entry => FolderOwner.Delete(entry.File)));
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

    private string FolderOf(BlockHash network, string topic) => Path.Combine(data, "confirmed", $"{network}", topic);

    private sealed record Entry(string File, int Height, Transaction Transaction)
    {
        public string Id => Transaction.Id.ToString();
    }
}
