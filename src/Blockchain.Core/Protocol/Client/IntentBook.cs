using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Client;

/// <summary>
/// The transfers that a client has accepted from its user and not settled yet. Each waits for a request, is carried by
/// one, and leaves when its block settles; a new view puts what was carried back in front, in the old order.
/// </summary>
/// <remarks>Invariant: a transfer is in exactly one place: waiting, carried, or gone.</remarks>
public sealed class IntentBook
{
    private readonly Dictionary<TransferId, Intent> _intents = [];
    private readonly LinkedList<Intent> _waiting = new();
    private readonly LinkedList<Intent> _inOrder = new();
    private readonly Queue<Intent> _untold = new();
    private long _accepted;
    private long _persisted;
    private long _order;

    /// <summary>Transfers accepted and not settled.</summary>
    public int Count => _intents.Count;

    /// <summary>Whether a transfer waits for a request.</summary>
    public bool AnyWaiting => Next is not null;

    /// <summary>All transfers accepted and not settled, in the order of acceptance.</summary>
    public IReadOnlyCollection<Transfer> Transfers => [.. _inOrder.Select(intent => intent.Transfer)];

    /// <summary>Those that are on disk.</summary>
    internal IEnumerable<TransferId> Stored =>
        _intents.Values.Where(intent => intent.Number <= _persisted).Select(intent => intent.Transfer.Id);

    // The first that waits, unless it must reach the disk first. The others then wait behind it, to keep their order.
    private Intent? Next =>
        _waiting.First?.Value is { } next && !(next.IsStoredFirst && next.Number > _persisted) ? next : null;

    /// <summary>Whether the transfer is here.</summary>
    public bool Contains(TransferId id) => _intents.ContainsKey(id);

    internal Transfer? Find(TransferId id) => _intents.GetValueOrDefault(id)?.Transfer;

    /// <summary>Those that were added since an earlier call, in the order of acceptance.</summary>
    /// <param name="cursor">0 for all. It is advanced for the next call.</param>
    internal Transfer[] Since(ref long cursor)
    {
        Stack<Transfer> added = [];
        for (LinkedListNode<Intent>? node = _inOrder.Last; node?.Value.Order > cursor; node = node.Previous)
        {
            added.Push(node.Value.Transfer);
        }

        cursor = _order;
        return added.ToArray();
    }

    /// <summary>Takes a transfer that an earlier life had on disk.</summary>
    public void Restore(Transfer transfer) => Add(transfer, 0);

    /// <summary>Takes back a stored transfer whose earlier requests are all void.</summary>
    internal void Resume(Transfer transfer) => Add(transfer, 0).MayBeSent = false;

    /// <summary>Takes a new transfer. Its user is told so when it is on disk: here, or at the bank, whichever comes
    /// first.</summary>
    /// <param name="isStoredFirst">Whether no request may carry it until it is on disk here.</param>
    /// <returns>Its number in this life, from 1.</returns>
    public long Accept(Transfer transfer, bool isStoredFirst = false)
    {
        // A row of an atomic batch survives a crash only once the last row is on disk.
        _accepted++;
        long durableAt = transfer.Terms is not TransferTerms.Atomic batch ? _accepted
            : batch.Batch == transfer.Id ? _accepted + batch.Size - 1
            : _intents[batch.Batch].Number;
        Intent intent = Add(transfer, durableAt);
        intent.IsStoredFirst = isStoredFirst;
        _untold.Enqueue(intent);
        return _accepted;
    }

    /// <summary>Everything up to this number is on disk.</summary>
    /// <returns>The transfers that their user has not been told of yet, in order.</returns>
    public IReadOnlyList<Transfer> Persisted(long upTo)
    {
        Invariant.Holds(upTo <= _accepted, "no more intents are on disk than were accepted");
        List<Transfer> news = [];
        _persisted = Math.Max(_persisted, upTo);
        while (_untold.TryPeek(out Intent? intent) && (intent.Number <= _persisted || intent.IsSettled))
        {
            if (!_untold.Dequeue().IsSettled)
            {
                news.Add(intent.Transfer);
            }
        }

        return news;
    }

    /// <summary>Takes out of the waiting ones what one request may carry: by count, and by bytes of a frame.</summary>
    /// <param name="maxTransfers">The most that it may carry, unless it is an atomic batch, which goes alone.</param>
    public IReadOnlyList<Transfer> TakeBatch(int maxTransfers)
    {
        List<Transfer> batch = [];
        int bytes = 0;
        TransferTerms.Atomic? atomic = _waiting.First?.Value.Batch;
        while (Next is { } intent && batch.Count < (atomic?.Size ?? maxTransfers) && intent.Batch == atomic)
        {
            bytes += intent.Transfer.EncodedBytes;
            if (bytes > Limits.RequestBytes)
            {
                break;
            }

            _waiting.RemoveFirst();
            intent.Waiting = null;
            batch.Add(intent.Transfer);
        }

        return batch;
    }

    /// <summary>Takes waiting transfers up to the first that has terms, or that was typed without a key. Its user
    /// expects to see its request.</summary>
    internal IReadOnlyList<Transfer> TakePlain(int maxTransfers)
    {
        int count = _waiting.Take(maxTransfers)
            .TakeWhile(intent => intent is { Transfer.Terms: null, IsStoredFirst: false }).Count();
        return count > 0 ? TakeBatch(count) : [];
    }

    /// <summary>Records that a signed request with these transfers may have reached the bank.</summary>
    public void MarkSent(IReadOnlyList<Transfer> transfers)
    {
        foreach (Transfer transfer in transfers)
        {
            if (_intents.TryGetValue(transfer.Id, out Intent? intent))
            {
                intent.MayBeSent = true;
            }
        }
    }

    /// <summary>The transfer, the rest of its atomic batch, and their pending retries under the same idempotency keys;
    /// empty if it is not here, or if the bank may have received any of them.</summary>
    public IReadOnlyList<TransferId> Cancellable(TransferId id)
    {
        if (!_intents.TryGetValue(id, out Intent? intent))
        {
            return [];
        }

        Intent[] attempts = [intent];
        for (int known = 0; known < attempts.Length;)
        {
            known = attempts.Length;
            HashSet<string> keys = [.. attempts.Select(each => each.Transfer.PaymentKey).Where(key => key.Length > 0)];
            HashSet<TransferTerms?> batches = [.. attempts.Select(each => each.Batch).OfType<TransferTerms>()];
            attempts = [.. _intents.Values
                .Where(each => each == intent || keys.Contains(each.Transfer.PaymentKey)
                    || batches.Contains(each.Batch))
                .OrderBy(each => each.Order)];
        }

        return attempts.Any(attempt => attempt.MayBeSent) ? [] : [.. attempts.Select(attempt => attempt.Transfer.Id)];
    }

    /// <summary>The transfer is settled.</summary>
    /// <param name="isUntold">Whether its user was not told yet that it was taken.</param>
    /// <returns>False when it was not here.</returns>
    public bool Settle(TransferId id, out bool isUntold)
    {
        if (!_intents.Remove(id, out Intent? intent))
        {
            isUntold = false;
            return false;
        }

        _inOrder.Remove(intent.Place!);
        if (intent.Waiting is { } node)
        {
            _waiting.Remove(node);
        }

        isUntold = intent.Number > _persisted;
        intent.IsSettled = true;
        while (_untold.TryPeek(out Intent? first) && first.IsSettled)
        {
            _untold.Dequeue();
        }

        return true;
    }

    /// <summary>Puts everything that is carried by a request back among the waiting, in the order of
    /// acceptance.</summary>
    public void WaitAgain()
    {
        if (_waiting.Count == _intents.Count)
        {
            return;
        }

        _waiting.Clear();
        foreach (Intent intent in _inOrder)
        {
            intent.Waiting = _waiting.AddLast(intent);
        }
    }

    /// <summary>Puts the transfers of one request back in front of the waiting ones.</summary>
    public void WaitAgain(IReadOnlyList<Transfer> transfers)
    {
        for (int i = transfers.Count - 1; i >= 0; i--)
        {
            if (_intents.TryGetValue(transfers[i].Id, out Intent? intent) && intent.Waiting is null)
            {
                intent.Waiting = _waiting.AddFirst(intent);
            }
        }
    }

    private Intent Add(Transfer transfer, long number)
    {
        Intent intent = new(transfer, number, ++_order);
        _intents.Add(transfer.Id, intent);
        intent.Place = _inOrder.AddLast(intent);
        intent.Waiting = _waiting.AddLast(intent);
        return intent;
    }

    private sealed class Intent(Transfer transfer, long number, long order)
    {
        public Transfer Transfer { get; } = transfer;

        public LinkedListNode<Intent>? Place { get; set; }

        public TransferTerms.Atomic? Batch => Transfer.Terms as TransferTerms.Atomic;

        public long Number { get; } = number;

        public long Order { get; } = order;

        public LinkedListNode<Intent>? Waiting { get; set; }

        public bool IsStoredFirst { get; set; }

        public bool IsSettled { get; set; }

        // Sending is not logged, so an intent restored after a restart (number 0) may have been sent.
        public bool MayBeSent { get; set; } = number == 0;
    }
}
