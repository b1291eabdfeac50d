using System.Text;

namespace Blockchain.Tests.Format;

/// <summary>The rules about money in FORMAT.md (6 and 12 to 26), for <see cref="IndependentLedger"/>. It derives what
/// it needs from the list of paid transfers, where the product keeps indexes.</summary>
internal sealed class IndependentBooks
{
    private const long MaxAmount = 1_000_000_000_000_000;
    private const string KeyChanged = "00";
    private readonly List<Row> _paid = [];
    private readonly HashSet<string> _depositKeys = [];
    private readonly HashSet<int> _closed = [];
    private readonly Dictionary<int, long> _limits = [];
    private readonly Dictionary<(int Account, string Id), long> _deposits = [];
    private readonly Dictionary<(int Signer, string Key), Row> _claims = [];
    private Int128 _issued;

    public Dictionary<int, long> Balances { get; } = [];

    /// <summary>Every key that an account has or had, in hexadecimal.</summary>
    public HashSet<string> Keys { get; } = [];

    public bool IsOpen(int account) => Balances.ContainsKey(account) && !_closed.Contains(account);

    public bool Open(int account, long deposit) =>
        Balances.TryAdd(account, deposit) && (_issued += deposit) <= long.MaxValue;

    public bool Deposit(int account, long amount, string id, string key)
    {
        _deposits[(account, id)] = amount;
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

    public bool Import(int account, long debt, long limit, string guardians, string allowance)
    {
        Balances[account] -= debt;
        _limits[account] = limit;
        string[] terms = allowance.Trim('0') == "" ? ["87" + guardians] : ["87" + guardians, "86" + allowance];
        return Math.Max(debt, limit) <= MaxAmount && (debt + limit == 0 || Issue(debt + limit))
            && Apply([.. terms.Select(each => new Row("", account, 0, 0, "", each, "", 0))], format: 4);
    }

    /// <summary>Records a KEY block, and says whether the guardians had approved its key.</summary>
    public bool ChangeKey(int account, string key)
    {
        bool isApproved = IsApproved(account, $"89{account:X8}", key);
        _paid.Add(new("", account, 0, 0, "", KeyChanged, "", 0));
        return isApproved;
    }

    /// <summary>Applies a whole request, and says whether its outcomes are right.</summary>
    public bool Apply(List<Row> request, long format)
    {
        bool isAtomic = request.Exists(row => row.Terms is ['8', '3', ..]);
        int start = _paid.Count;
        List<long> outcomes = [];
        foreach (Row row in request)
        {
            bool reusesKey = isAtomic && row.Key != "" && _paid.Skip(start).Any(other => other.Key == row.Key);
            long decided = reusesKey ? 6 : Decide(row, format);
            outcomes.Add(format >= 5 && row.Tag == 132 && decided == 0 && row.Outcome == 16 ? 16 : decided);
            if (outcomes[^1] == 0)
            {
                _paid.Add(row);
                Move(row, row.Amount);
            }
            else if (row.Tag == 132 && outcomes[^1] is 1 or 7 or 11 or 16 && CanNameClaim(row.Key))
            {
                _claims[(row.Signer, row.Key)] = row;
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

    private static bool CanNameClaim(string key) => key != "" && !(key.Length == 37
        && key.StartsWith("call:", StringComparison.Ordinal) && key[5..].All(char.IsAsciiHexDigit));

    private bool Issue(long amount) => (_issued += amount) <= 1L << 62;

    private void Move(Row row, long amount)
    {
        Balances[row.From] -= amount;
        if (row.To != 0)
        {
            Balances[row.To] += amount;
        }
    }

    private long Decide(Row row, long format)
    {
        if (row.Key != "" && _paid.Find(old => (old.Signer, old.Key) == (row.Signer, row.Key)) is { } old)
        {
            return old.Content == row.Content ? 5 : 6;
        }

        if (format >= 5 && DecideClaim(row) is not 0 and var claimRefusal)
        {
            return claimRefusal;
        }

        if (row.Tag is >= 134 and not 139)
        {
            return row.Amount != 0 ? 4
                : row.To != 0 ? 2
                : _closed.Contains(row.From) ? 7
                : row.Tag is 137 or 138 ? DecideApproval(row) : DecideSetting(row);
        }

        Row? original = row.Original is null ? null : _paid.Find(
            each => (each.Id, each.From, each.To, each.Original) == (row.Original, row.To, row.From, null));
        return row.Amount is 0 or > MaxAmount ? 4
            : row.From == row.To ? 3
            : !Balances.ContainsKey(row.From) ? 2
            : (row.Tag is 129 or 133 ? row.To != 0 : !Balances.ContainsKey(row.To)) ? 2
            : _closed.Overlaps([row.From, row.To, row.Signer]) ? 7
            : row.Original is not null && original is null ? 9
            : original is not null && Refunded(original) + row.Amount > original.Amount ? 10
            : row.Tag == 132 && row.Amount > Allowance(row.From, row.To) ? 11
            : row.Tag == 133 && DecideCorrection(row) is not 0 and var refusal ? refusal
            : row.Amount > Balances[row.From] + _limits.GetValueOrDefault(row.From) ? 1
            : 0;
    }

    /// <summary>Rules 24 and 25; 0 if they leave the outcome to the later rules.</summary>
    private long DecideClaim(Row row)
    {
        if (ClaimOf(row.Signer, row.Key) is { } claim)
        {
            bool matches = row.Memo == claim.Memo && row.Tag switch
            {
                132 => row.From == claim.From && row.Amount == claim.Amount,
                140 or 141 => row.Number(0, 4) == claim.From && row.Number(4, 8) == claim.Amount,
                _ => false,
            };
            return !matches ? 6 : IsPaid(claim) ? 15 : 0;
        }

        if (row.PaysClaim is { } key)
        {
            Row? owed = ClaimOf(row.To, key);
            return owed is not null && owed.From == row.From && owed.Amount == row.Amount && !IsPaid(owed) ? 0 : 15;
        }

        return row.Tag is 140 or 141 ? 15 : 0;
    }

    /// <summary>The collection that made the claim; null if there is none, or if the claim has ended.</summary>
    private Row? ClaimOf(int signer, string key) => _claims.TryGetValue((signer, key), out Row? claim)
        && !_paid.Exists(each => each.Signer == signer && each.Key == key) ? claim : null;

    private bool IsPaid(Row claim) =>
        _paid.Exists(each => each.To == claim.To && each.PaysClaim == claim.Key && Refunded(each) < each.Amount);

    private long DecideCorrection(Row row) =>
        Remains(row.From, row.Hex(0, 16)) is not { } remains ? 9
        : row.Amount > remains ? 10
        : row.Signer == row.From ? 0
        : GuardiansOf(row.From)?.Named.Contains(row.Signer) != true ? 12
        : IsApproved(row.From, $"8A{row.From:X8}{row.Hex(0, 16)}", $"{remains - row.Amount:X16}") ? 0 : 13;

    private long DecideSetting(Row row)
    {
        int[] named = row.Named;
        bool isValid = row.Tag switch
        {
            134 => row.Number(4, 8) <= MaxAmount,
            135 => named.Order().Distinct().SequenceEqual(named) && row.Number(0, 1) <= named.Length
                && (row.Number(0, 1) > 0 || named.Length == 0),
            _ => true,
        };
        return !isValid ? 14 : named.Contains(row.From) ? 3 : named.All(Balances.ContainsKey) ? 0 : 2;
    }

    private long DecideApproval(Row row)
    {
        int account = (int)row.Number(0, 4);
        return !Balances.ContainsKey(account) ? 2
            : _closed.Contains(account) ? 7
            : GuardiansOf(account)?.Named.Contains(row.From) != true ? 12
            : row.Tag == 137 ? (Keys.Contains(row.Hex(4, 65)) ? 14 : 0)
            : Remains(account, row.Hex(4, 16)) is not { } remains ? 9
            : row.Number(20, 8) < remains ? 0 : 10;
    }

    private long Refunded(Row original) => _paid.Where(each => each.Original == original.Id).Sum(each => each.Amount);

    private long? Remains(int account, string deposit) => _deposits.TryGetValue((account, deposit), out long amount)
        ? amount - _paid.Where(each => each.Tag == 133 && each.Hex(0, 16) == deposit).Sum(each => each.Amount)
        : null;

    private long Allowance(int owner, int collector)
    {
        int last = _paid.FindLastIndex(each => each.Tag == 134 && (each.From, each.Named[0]) == (owner, collector));
        return last < 0 ? 0 : _paid[last].Number(4, 8)
            - _paid.Skip(last).Where(each => (each.Tag, each.From, each.To) == (132, owner, collector))
                .Sum(each => each.Amount);
    }

    private Row? GuardiansOf(int account) => _paid.FindLast(each => each.Tag == 135 && each.From == account);

    /// <summary>An approval's terms are its subject (tag, account and any deposit) followed by its value.</summary>
    private bool IsApproved(int account, string subject, string value)
    {
        int voided = _paid.FindLastIndex(each => each.From == account && (each.Tag == 135 || each.Terms == KeyChanged
            || (each.Tag == 133 && subject == $"8A{account:X8}{each.Hex(0, 16)}")));
        List<Row> open = _paid[(voided + 1)..]
            .FindAll(row => row.Terms == KeyChanged || row.Terms.StartsWith(subject, StringComparison.Ordinal));
        return GuardiansOf(account) is { Named.Length: > 0 } guardians && guardians.Number(0, 1)
            <= guardians.Named.Count(guardian => open.FindLast(row => row.From == guardian)?.Terms == subject + value);
    }

    /// <summary>A transfer; its id and terms are in hexadecimal.</summary>
    public sealed record Row(
        string Id, int From, int To, long Amount, string Memo, string Terms, string Key, long Outcome)
    {
        public int Tag { get; } = Terms == "" ? 0 : Convert.ToInt32(Terms[..2], 16);

        public string? Original => Tag == 130 ? Hex(0, 16) : null;

        public string? PaysClaim => Tag == 139 ? Encoding.UTF8.GetString(Convert.FromHexString(Terms[6..])) : null;

        public int Signer => Tag switch { 132 => To, 133 => (int)Number(16, 4), _ => From };

        public (int, int, long, string, string) Content => (From, To, Amount, Memo, Tag is 129 or 131 ? "" : Terms);

        /// <summary>The collector of an allowance, the payer of a claim, or the guardians.</summary>
        public int[] Named => Tag switch
        {
            134 or 140 or 141 => [(int)Number(0, 4)],
            135 => [.. Enumerable.Range(0, (int)Number(1, 1)).Select(i => (int)Number(2 + (4 * i), 4))],
            _ => [],
        };

        /// <summary>Bytes of the terms, counted from after the tag.</summary>
        public string Hex(int offset, int length) => Terms.Substring(2 + (2 * offset), 2 * length);

        public long Number(int offset, int length) => Convert.ToInt64(Hex(offset, length), 16);
    }
}
