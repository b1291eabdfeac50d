namespace Blockchain.IntegrationTests.Consistency;

/// <summary>Checks calls against the section "Consistency" of docs/api.md, using none of the product's code.</summary>
/// <remarks>The ledger gives the order of the transfers, so nothing is searched. A <i>position</i> is a number of
/// transfers. In order of invocation, each call takes the earliest position that explains its answer and is not before
/// that of a call that had returned. A later position would only constrain the remaining calls more.</remarks>
internal sealed class ConsistencyChecker
{
    private readonly IReadOnlyList<Entry> _ledger;
    private readonly IReadOnlyList<Call> _calls;
    private readonly Dictionary<string, Call.Transfer> _orders;
    private readonly List<IReadOnlyDictionary<int, decimal>> _balances;
    private readonly Dictionary<string, int> _byId = [];
    private readonly Dictionary<string, int> _firstByKey = [];
    private readonly long[] _blocks;

    private ConsistencyChecker(
        IReadOnlyDictionary<int, decimal> opening, IReadOnlyList<Entry> ledger, IReadOnlyList<Call> calls)
    {
        (_balances, _ledger, _calls) = ([opening], ledger, calls);
        _orders = calls.OfType<Call.Transfer>().ToDictionary(order => order.Key);
        _blocks = [.. ledger.Select(entry => entry.Receipt.Block)];
    }

    /// <param name="opening">Each account's balance before the first transfer.</param>
    /// <param name="ledger">Every transfer, in block order.</param>
    /// <returns>The first violation; null if there is none.</returns>
    public static string? FindViolation(
        IReadOnlyDictionary<int, decimal> opening, IReadOnlyList<Entry> ledger, IReadOnlyList<Call> calls)
    {
        ConsistencyChecker checker = new(opening, ledger, calls);
        return checker.CheckLedger() ?? checker.CheckCalls();
    }

    /// <summary>Runs the transfers one at a time. A key can have several blocks, since an abort does not use it up.
    /// </summary>
    private string? CheckLedger()
    {
        HashSet<string> paid = [];
        foreach ((int position, Entry entry) in _ledger.Index())
        {
            if (!_orders.TryGetValue(entry.Key, out Call.Transfer? order)
                || (order.Account, order.To, order.Amount) != (entry.From, entry.To, entry.Amount))
            {
                return $"nobody ordered {entry}";
            }

            Dictionary<int, decimal> balances = new(_balances[^1]);
            if (entry.Receipt.IsPaid != (balances[entry.From] >= entry.Amount && !paid.Contains(entry.Key)))
            {
                return $"a serial run gives another result for {entry}";
            }

            if (entry.Receipt.IsPaid)
            {
                paid.Add(entry.Key);
                balances[entry.From] -= entry.Amount;
                balances[entry.To] += entry.Amount;
            }

            _balances.Add(balances);
            _byId.Add(entry.Receipt.Id, position);
            _firstByKey.TryAdd(entry.Key, position);
        }

        return null;
    }

    private string? CheckCalls()
    {
        PriorityQueue<(int Position, Call? Call), long> running = new();
        (int Position, Call? Call) floor = (0, null);
        foreach (Call call in _calls.OrderBy(each => each.Invoked))
        {
            while (running.TryPeek(out (int Position, Call? Call) ended, out long returned) && returned < call.Invoked)
            {
                running.Dequeue();
                floor = ended.Position > floor.Position ? ended : floor;
            }

            if (FindPosition(call, call.IsLocalCopy ? 0 : floor.Position) is not { } position)
            {
                return Describe(call, floor.Call);
            }

            running.Enqueue((position, call), call.Returned);
        }

        return null;
    }

    private string Describe(Call call, Call? earlier)
    {
        if (FindPosition(call, 0) is not null)
        {
            return $"stale answer: {call} misses what {earlier} had already seen";
        }

        return Enumerable.Range(0, _ledger.Count + 1).Any(position => Explains(position, call))
            ? $"order against real time: {call} follows a transfer that was ordered after it had returned"
            : $"wrong answer: {call}";
    }

    private int? FindPosition(Call call, int earliest)
    {
        for (int position = earliest; ; position++)
        {
            if (Explains(position, call))
            {
                return position;
            }

            // No answer can show a transfer that was ordered after it.
            if (position == _ledger.Count || _orders[_ledger[position].Key].Invoked > call.Returned)
            {
                return null;
            }
        }
    }

    private bool Explains(int position, Call call) => call switch
    {
        Call.Transfer order => Find(order.Result, position)?.Key == order.Key,
        Call.Replay replay => replay.Result.IsPaid && Find(replay.Result, position)?.Key == replay.Key,
        Call.Balance balance => _balances[position][call.Account] == balance.Value,
        Call.DryRun dryRun => (_balances[position][call.Account] >= dryRun.Amount) == dryRun.IsReady,
        Call.History history => Explains(position, history),
        Call.Lookup { Found: { } found } lookup => Find(found, position)?.Receipt.Id == lookup.Id,
        Call.Lookup lookup => _byId.GetValueOrDefault(lookup.Id, int.MaxValue) >= position,
        Call.KeyLookup { Found: { } found } lookup => Find(found, position)?.Key == lookup.Key,
        Call.KeyLookup lookup => _firstByKey.GetValueOrDefault(lookup.Key, int.MaxValue) >= position,
        _ => throw new ArgumentOutOfRangeException(nameof(call)),
    };

    private bool Explains(int position, Call.History history)
    {
        int found = Array.BinarySearch(_blocks, history.From);
        Receipt[] expected =
        [
            .. _ledger.Take(position).Skip(found < 0 ? ~found : found)
                .Where(each => each.From == history.Account || (each.To == history.Account && each.Receipt.IsPaid))
                .Select(each => each.Receipt).Take(history.Page.Length + 1),
        ];
        return expected.Take(history.Page.Length).SequenceEqual(history.Page)
            && expected.ElementAtOrDefault(history.Page.Length)?.Block == history.Next;
    }

    /// <returns>Null unless exactly this result is before the position.</returns>
    private Entry? Find(Receipt receipt, int position) =>
        _byId.TryGetValue(receipt.Id, out int at) && at < position && _ledger[at].Receipt == receipt
            ? _ledger[at]
            : null;
}
