using Blockchain.Open.Node.Http;

namespace Blockchain.WebUi.Nodes;

/// <summary>Blocks as the nodes had them. Nodes answer only for the chain that they follow, so a block that has lost
/// would have no page without this.</summary>
internal sealed class BlockArchive
{
    /// <summary>How many blocks it keeps: the latest.</summary>
    public const int Capacity = 1_000;

    /// <summary>How many transactions of a block it keeps.</summary>
    public const int MostTransactions = 200;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, NodeBlockDto> _blocks = [];
    private readonly Queue<string> _order = new();

    /// <summary>Keeps a block.</summary>
    /// <returns>Whether it is new.</returns>
    public bool Add(NodeBlockDto block)
    {
        lock (_gate)
        {
            if (!_blocks.TryAdd(block.Header.Hash, Shorten(block)))
            {
                return false;
            }

            _order.Enqueue(block.Header.Hash);
            if (_order.Count > Capacity)
            {
                _blocks.Remove(_order.Dequeue());
            }

            return true;
        }
    }

    /// <summary>The block with a hash; null when it is not kept.</summary>
    public NodeBlockDto? Find(string hash)
    {
        lock (_gate)
        {
            return _blocks.GetValueOrDefault(hash);
        }
    }

    /// <summary>The latest block that has a transaction; null for none.</summary>
    public NodeBlockDto? FindWith(string txid)
    {
        lock (_gate)
        {
            return _blocks.Values.LastOrDefault(
                block => block.Transactions?.Any(transaction => transaction.Txid == txid) ?? false);
        }
    }

    /// <summary>The IDs of all kept blocks and transactions.</summary>
    public string[] Ids()
    {
        lock (_gate)
        {
            IEnumerable<TransactionDto> transactions = _blocks.Values.SelectMany(block => block.Transactions ?? []);
            return [.. _blocks.Keys, .. transactions.Select(transaction => transaction.Txid)];
        }
    }

    private static NodeBlockDto Shorten(NodeBlockDto block) =>
        block with { Transactions = block.Transactions?.Take(MostTransactions).ToArray() };
}
