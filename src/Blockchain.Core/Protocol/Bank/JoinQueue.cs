using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>The joins that wait for a view, one per key.</summary>
internal sealed class JoinQueue(BankContext context)
{
    private readonly List<BankInput.Join> _waiting = [];

    /// <summary>Called with a follower whose join has been added or removed.</summary>
    public Action<int>? LineChanged { get; set; }

    public IReadOnlyList<BankInput.Join> Waiting => _waiting;

    /// <summary>The followers that wait for a round, in the order in which they asked.</summary>
    public IEnumerable<BankInput.Join> Line => _waiting.Where(static join => join.Follower is not null);

    public int LineLength { get; private set; }

    public BankInput.Join? Find(PublicKey key) => _waiting.Find(join => join.Request.PublicKey == key);

    public BankInput.Join? Find(int account) =>
        context.Ledger.Find(account) is { } known ? Find(known.PublicKey) : null;

    /// <summary>Queues a join in place of an earlier one with the same key. A follower keeps its place in line.
    /// </summary>
    public void Add(BankInput.Join join)
    {
        int place = _waiting.FindIndex(other => other.Follower is not null && other.Follower == join.Follower);
        Refuse(join.Request.PublicKey, JoinRefusal.Repeated);
        _waiting.Insert(place < 0 ? _waiting.Count : Math.Min(place, _waiting.Count), join);
        OnChanged(join);
    }

    /// <summary>Removes the joins that match. The caller answers them.</summary>
    public List<BankInput.Join> Take(Predicate<BankInput.Join> matches)
    {
        List<BankInput.Join> taken = _waiting.FindAll(matches);
        _waiting.RemoveAll(taken.Contains);
        taken.ForEach(OnChanged);
        return taken;
    }

    public void Refuse(PublicKey key, JoinRefusal reason) => Refuse(join => join.PublicKey == key ? reason : null);

    /// <summary>Refuses every join for which there is a reason.</summary>
    public void Refuse(Func<JoinRequest, JoinRefusal?> reasonFor)
    {
        foreach (BankInput.Join join in _waiting.ToArray())
        {
            if (reasonFor(join.Request) is { } reason)
            {
                _waiting.Remove(join);
                OnChanged(join);
                context.Refuse(join, reason);
            }
        }
    }

    private void OnChanged(BankInput.Join join)
    {
        if (join.Follower is { } follower)
        {
            LineLength = Line.Count();
            LineChanged?.Invoke(follower);
        }
    }
}
