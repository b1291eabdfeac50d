namespace Blockchain.Tests.Format;

/// <summary>The rules about money in FORMAT.md (6 and 12 to 17), for <see cref="IndependentLedger"/>. It derives what
/// it needs from the list of paid transfers, where the product keeps indexes.</summary>
internal sealed class IndependentBooks
{
    private const long MaxAmount = 1_000_000_000_000_000;
    private readonly List<Row> _paid = [];
    private readonly HashSet<string> _depositKeys = [];
    private readonly HashSet<int> _closed = [];
    private readonly Dictionary<int, long> _limits = [];
    private Int128 _issued;

    public Dictionary<int, long> Balances { get; } = [];

    public bool IsOpen(int account) => Balances.ContainsKey(account) && !_closed.Contains(account);

    public bool Open(int account, long deposit) =>
        Balances.TryAdd(account, deposit) && (_issued += deposit) <= long.MaxValue;

    public bool Deposit(int account, long amount, string key)
    {
        Balances[account] += amount;
        return amount is > 0 and <= MaxAmount && (key == "" || _depositKeys.Add(key)) && Issue(amount);
    }

    public bool Limit(int account, long amount)
    {
        long increase = amount - _limits.GetValueOrDefault(account);
        _limits[account] = amount;
        return amount <= MaxAmount && (increase <= 0 || Issue(increase));
    }

    public bool Close(int account) => Balances[account] == 0 && _closed.Add(account);

    /// <summary>Applies a whole request, and says whether its outcomes are right.</summary>
    public bool Apply(List<Row> request)
    {
        bool isAtomic = request.Exists(row => row.Terms is ['8', '3', ..]);
        int start = _paid.Count;
        List<long> outcomes = [];
        foreach (Row row in request)
        {
            bool reusesKey = isAtomic && row.Key != "" && _paid.Skip(start).Any(other => other.Key == row.Key);
            outcomes.Add(reusesKey ? 6 : Decide(row));
            if (outcomes[^1] == 0)
            {
                _paid.Add(row);
                Move(row, row.Amount);
            }
        }

        if (isAtomic && outcomes.Exists(outcome => outcome != 0))
        {
            _paid[start..].ForEach(row => Move(row, -row.Amount));
            _paid.RemoveRange(start, _paid.Count - start);
            outcomes = outcomes.ConvertAll(outcome => outcome == 0 ? 8 : outcome);
        }

        return outcomes.SequenceEqual(request.Select(row => row.Outcome)) && (!isAtomic
            || (request.Count <= 1_000 && request.All(row => row.Terms == $"83{request[0].Id}{request.Count:X4}")));
    }

    private bool Issue(long amount) => (_issued += amount) <= 1L << 62;

    private void Move(Row row, long amount)
    {
        Balances[row.From] -= amount;
        if (row.To != 0)
        {
            Balances[row.To] += amount;
        }
    }

    private long Decide(Row row)
    {
        if (row.Key != "" && _paid.Find(old => (old.From, old.Key) == (row.From, row.Key)) is { } old)
        {
            return (old.To, old.Amount, old.Memo, old.Original) == (row.To, row.Amount, row.Memo, row.Original) ? 5 : 6;
        }

        Row? original = row.Original is null ? null : _paid.Find(
            each => (each.Id, each.From, each.To, each.Original) == (row.Original, row.To, row.From, null));
        return row.Amount is 0 or > MaxAmount ? 4
            : row.From == row.To ? 3
            : (row.Terms == "81" ? row.To != 0 : !Balances.ContainsKey(row.To)) ? 2
            : _closed.Overlaps([row.From, row.To]) ? 7
            : row.Original is not null && original is null ? 9
            : original is not null && Refunded(original) + row.Amount > original.Amount ? 10
            : row.Amount > Balances[row.From] + _limits.GetValueOrDefault(row.From) ? 1
            : 0;
    }

    private long Refunded(Row original) => _paid.Where(each => each.Original == original.Id).Sum(each => each.Amount);

    /// <summary>A transfer; its id and terms are in hexadecimal.</summary>
    public sealed record Row(
        string Id, int From, int To, long Amount, string Memo, string Terms, string Key, long Outcome)
    {
        public string? Original => Terms is ['8', '2', .. var id] ? id : null;
    }
}
