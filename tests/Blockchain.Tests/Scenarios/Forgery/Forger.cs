using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>Makes random changes to an honest ledger. It has every checkpoint that the bank has signed, but not the
/// bank's key.</summary>
internal sealed class Forger
{
    private static readonly KeyPair[] OwnKeys = [.. Enumerable.Range(0, 6).Select(_ => KeyPair.Create())];

    private readonly Random _random;
    private readonly HonestLedger _real;
    private readonly Author _author;
    private readonly List<Block> _blocks;
    private readonly List<string> _changes = [];
    private Checkpoint? _checkpoint;

    private Forger(int seed, bool isMember)
    {
        (_random, _real) = (new Random((2 * seed) + (isMember ? 1 : 0)), HonestLedger.Of(seed));
        (_blocks, _checkpoint) = ([.. _real.Blocks], _real.Checkpoints[^1]);
        _author = new Author(_random, isMember ? [.. OwnKeys, .. KeysOfOneMember()] : OwnKeys);
    }

    /// <summary>The seeds of this run.</summary>
    public static IEnumerable<int> Seeds => Enumerable.Range(
        LongRun.Amount(usual: 0, full: 0, "BLOCKCHAIN_FORGER_SEED"),
        LongRun.Amount(usual: 48, full: 10_000, "BLOCKCHAIN_FORGER_SEEDS"));

    /// <summary>Forges the ledger <see cref="HonestLedger.Of"/> this seed.</summary>
    /// <param name="isMember">Whether the forger holds the keys of one account.</param>
    public static (LedgerFile File, string Changes) Forge(int seed, bool isMember)
    {
        Forger forger = new(seed, isMember);
        for (int left = forger._random.Next(1, 4); left > 0; left--)
        {
            forger._changes.Add(forger.Change());
        }

        return (new LedgerFile(forger._blocks, forger._checkpoint), string.Join(", ", forger._changes));
    }

    private IEnumerable<KeyPair> KeysOfOneMember()
    {
        int account = _random.Next(1, 3);
        return _real.Keys.Where(key => _real.Blocks.Any(block => block switch
        {
            Block.Open open => (open.Account, open.PublicKey) == (account, key.PublicKey),
            Block.KeyChange change => (change.Account, change.PublicKey) == (account, key.PublicKey),
            _ => false,
        }));
    }

    private string Change()
    {
        int at = _random.Next(_blocks.Count);
        return _random.Next(10) switch
        {
            0 or 1 or 2 => $"append {Insert(_blocks.Count)}",
            3 => $"insert {Insert(at)} at {at}",
            4 => $"drop {Remove(at, _random.Next(1, 4))} at {at}",
            5 => Reorder(at, _random.Next(_blocks.Count)),
            6 => Truncate(at),
            7 => Splice(at),
            _ => ChangeCheckpoint(at),
        };
    }

    private string Insert(int at)
    {
        LedgerState state = LedgerFile.Replay(_blocks.Take(at));
        byte format = (byte)_random.Next(1, Block.NewestFormat + 1);
        Block[] added = [.. Enumerable.Range(0, _random.Next(1, 4)).SelectMany(_ => _author.Write(state, format))];
        added = _random.Next(3) == 0 ? added[..^1] : added;
        _blocks.InsertRange(at, added);
        return string.Join('+', added.Select(block => block.Operation));
    }

    // One block always remains.
    private int Remove(int at, int most)
    {
        int count = Math.Min(most, _blocks.Count - Math.Max(at, 1));
        _blocks.RemoveRange(at, count);
        return count;
    }

    private string Reorder(int first, int second)
    {
        (_blocks[first], _blocks[second]) = (_blocks[second], _blocks[first]);
        return $"reorder {first} and {second}";
    }

    private string Truncate(int at)
    {
        Remove(at, int.MaxValue);
        return $"truncate at {at}{(_random.Next(2) == 0 ? "" : $", {ChangeCheckpoint(_blocks.Count - 1)}")}";
    }

    // The donor is this ledger or another bank's.
    private string Splice(int at)
    {
        HonestLedger donor = _random.Next(2) == 0 ? _real : HonestLedger.Of(_random.Next());
        int from = _random.Next(2) == 0 ? Math.Min(at, donor.Blocks.Length - 1) : _random.Next(donor.Blocks.Length);
        _blocks.RemoveRange(at, _blocks.Count - at);
        _blocks.AddRange(donor.Blocks[from..]);
        _checkpoint = _random.Next(2) == 0 ? _checkpoint : donor.Checkpoints[^1];
        return $"splice {(donor == _real ? "its own" : "another ledger's")} blocks from {from} at {at}";
    }

    private string ChangeCheckpoint(int at)
    {
        Hash[] hashes = LedgerFile.HashesOf(_blocks);
        Checkpoint genuine = _real.Checkpoints[Math.Min(at, _real.Checkpoints.Length - 1)];
        (_checkpoint, string change) = _random.Next(8) switch
        {
            0 or 1 => (null, "remove the checkpoint"),
            2 => (_author.SignCheckpoint(hashes, hashes.Length - 1, default), "sign a checkpoint"),
            3 => (genuine with { Index = hashes.Length - 1, Hash = hashes[^1] }, "move a checkpoint to the end"),
            _ => ((Checkpoint?)genuine, $"swap in checkpoint {genuine.Index}"),
        };
        return change;
    }
}
