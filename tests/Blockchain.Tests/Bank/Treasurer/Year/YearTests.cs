using System.Text;
using System.Text.Json;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Client.Hosting;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;
using static System.FormattableString;

namespace Blockchain.Tests.Bank.Treasurer.Year;

/// <summary>Books a year in overlapping downloads. The treasurer knows what each row and deposit really is, but only
/// answers what the page asks.</summary>
[Slow]
public sealed class YearTests : IAsyncLifetime
{
    private readonly Dictionary<string, ClientHost> _clients = [];
    private readonly Dictionary<string, Movement> _byHand = [];
    private readonly Dictionary<string, Movement> _booked = [];
    private readonly List<string> _steps = [];
    private Desk _desk = null!;
    private RealAccount _real = null!;
    private MoneyBook _book = null!;

    // BLOCKCHAIN_YEARS=N runs N seeds.
    public static TheoryData<int> Seeds =>
        [.. Enumerable.Range(0, int.Parse(Environment.GetEnvironmentVariable("BLOCKCHAIN_YEARS") ?? "4"))];

    public async ValueTask InitializeAsync()
    {
        _desk = await Desk.StartAsync("name,limit\nclub,9000\nann,9000\nbob,9000\ncy,9000\n");
        foreach (string name in RealAccount.Members.Append("club"))
        {
            await Club.ManageAsync(_desk.Site.InvitationOf(name), _desk.Site.Data);
            _clients[name] = await Club.JoinAsync(name, _desk.Site.Data);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_clients.Values.Select(client => client.DisposeAsync().AsTask()));
        await _desk.DisposeAsync();
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task The_books_equal_the_real_money_member_by_member(int seed)
    {
        (int bookers, int lostPercent) = (1 + (seed % 2), seed % 4 < 2 ? 0 : 30);
        Random random = new(seed);
        _real = new RealAccount(random);
        for (DateOnly last = RealAccount.Start; last.Year == RealAccount.Start.Year;)
        {
            _steps.Clear();
            DateOnly to = last.AddDays(random.Next(15, 45));
            await BookByHandAsync(_real.Movements.Where(each => each.Date > last && each.Date <= to));
            Booker[] all =
            [
                .. Enumerable.Range(0, bookers).Select(_ => Open(_real.Download(last.AddDays(-random.Next(40)), to))),
            ];
            List<Booker> busy = [.. all];
            for (int steps = 0; busy is not []; steps++)
            {
                steps.Should().BeLessThan(500, "the page's questions end");
                Booker booker = busy[random.Next(busy.Count)];
                DownloadAnswer answer = await _desk.CheckAsync(booker.Next);
                _book = await ReadBookAsync();
                foreach (MoneyEntry made in _book.Deposits.Where(each => PageKeys.RowOf(each.Key) is not null))
                {
                    _booked.TryAdd(made.Id, booker.Rows.GetValueOrDefault(PageKeys.RowOf(made.Key)!.Value.Line)!);
                }

                if (random.Next(100) >= lostPercent && !await AnswerAsync(booker, answer))
                {
                    busy.Remove(booker);
                }
            }

            foreach (Booker booker in all)
            {
                DownloadReview review = (await _desk.CheckAsync(booker.Check)).Review!;
                review.Totals.RealMoney.Should().Be(_real.MoneyOn(to), string.Join('\n', _steps));
            }

            last = to;
        }

        (await _desk.Site.BalancesAsync()).Should().Be(string.Join(", ", RealAccount.Members.Prepend("club")
            .Select(name => Invariant($"{name} {_real.BalanceOf(name):0.00}"))));
    }

    private static Booker Open(Statement statement)
    {
        DownloadRequest request = new(Encoding.UTF8.GetBytes(statement.Csv), statement.Columns);
        return new Booker(statement, request) { Next = request };
    }

    private async Task BookByHandAsync(IEnumerable<Movement> movements)
    {
        foreach ((Movement movement, (Share share, DateOnly date)) in
            movements.SelectMany(each => each.ByHand, (each, entry) => (each, entry)))
        {
            string amount = Invariant($"{share.Amount}");
            if (movement.Amount < 0)
            {
                await _clients[share.Account].ScriptAsync($"withdraw {amount} own --key own-{_byHand.Count}");
                _byHand[(await ReadBookAsync()).Withdrawals[^1].Id] = movement;
            }
            else
            {
                string kind = movement.IsCash ? "cash" : "transfer";
                _byHand[(await _desk.EnterAsync(kind, share.Account, amount, $"{date:O}")).Booking.Txid!] = movement;
            }
        }
    }

    private Task<MoneyBook> ReadBookAsync() =>
        _desk.Site.Bank.Service.ReadAsync(bank => MoneyBooks.Of(bank, _ => true), default);

    /// <returns>False if the page asks nothing more.</returns>
    private async Task<bool> AnswerAsync(Booker booker, DownloadAnswer answer)
    {
        answer.Review.Should().NotBeNull(string.Join('\n', answer.Sheet.Questions.Append(answer.Sheet.Error)));
        DownloadRow[] rows = answer.Review!.Rows;
        Recognize(booker, rows);
        MemoryChanges? changes = null;
        if (answer.Review.ByHand.FirstOrDefault(each => !each.IsAnswered) is { } deposit)
        {
            DownloadRow? own = rows.FirstOrDefault(row => ReferenceEquals(booker.Find(row), _byHand[deposit.Id]));
            Decision? tie =
                own is null ? null : new(own.Id) { Ties = [.. own.Ties ?? [], deposit.Id], Seen = own.Seen };
            changes = new(Decisions: [tie ?? deposit.Elsewhere]);
        }
        else if (rows.FirstOrDefault(row => row.Status == "NEW_PAYER") is { } unknown)
        {
            string? account = RealAccount.Members.SingleOrDefault(
                member => RealAccount.PayerOf(member) == booker.Find(unknown)!.Payer);
            changes = unknown.PayerForm is null
                ? new(Decisions: [Desk.Change(unknown, booker.Find(unknown)!.Shares)])
                : new(new() { [unknown.Payer] = account ?? Payers.Ask });
        }
        else if (rows.FirstOrDefault(row => row.Status == "QUESTION") is { } open)
        {
            changes = new(Decisions: Decide(booker, rows, open));
        }
        else if (rows.FirstOrDefault(row => row.Status is "GIVE_BACK" or "WITHDRAW") is { } due)
        {
            await (due.Payout is null ? GiveBackAsync(due) : WithdrawAsync(booker, due));
            changes = due.Payout is null ? null : new(Decisions: [due.Payout.Claim]);
        }
        else if (answer.Digest is null)
        {
            return false;
        }

        _steps.Add(changes?.Decisions is [var first, ..]
            ? $"{rows.FirstOrDefault(row => row.Id == first.Id)?.Text} {JsonSerializer.Serialize(changes.Decisions)}"
            : string.Join(" | ", rows.Where(row => row.Status is "READY" or "WITHDRAW").Select(row => row.Id)));
        booker.Next = changes is null
            ? booker.Check with { Reviewed = answer.Digest }
            : booker.Check with { Changes = changes with { Revision = answer.Review.Revision } };
        return true;
    }

    /// <summary>Rows with one payer, date and amount may look alike, so the treasurer goes by what the review says
    /// about each.</summary>
    private void Recognize(Booker booker, DownloadRow[] rows)
    {
        Dictionary<int, Movement> lines = booker.Statement.Lines;
        foreach (var alike in rows.Where(row => lines.ContainsKey(row.Line)).GroupBy(r => (r.Payer, r.Date, r.Amount)))
        {
            (List<DownloadRow> open, List<Movement> left) = ([.. alike], [.. alike.Select(row => lines[row.Line])]);
            Func<DownloadRow, Movement, bool>[] signs =
            [
                (row, real) => row.Ties?.Any(id => ReferenceEquals(_byHand.GetValueOrDefault(id), real)) == true,
                (row, real) => real.ByHand is [] && row.Ties?.Any(id => IsOf(id, real)) == true,
                (row, real) => real.ByHand is [] && row.Payer.EndsWith("99")
                    && row.Shares?.SequenceEqual(real.Shares) == true,
                (row, real) => row.Status == "WITHDRAWN" && real.ByHand is not [],
                (row, real) => row.Status is "LEFT_OUT" or "GIVE_BACK" && real.Returns is not null,
                (row, real) => ReferenceEquals(lines[row.Line], real),
                (_, _) => true,
            ];
            foreach ((var fits, DownloadRow row) in signs.SelectMany(_ => open.ToArray(), (fits, row) => (fits, row)))
            {
                if (left.FindIndex(real => fits(row, real)) is >= 0 and var at)
                {
                    booker.Rows[row.Line] = left[at];
                    left.RemoveAt(at);
                    open.Remove(row);
                }
            }
        }
    }

    private Decision[] Decide(Booker booker, DownloadRow[] rows, DownloadRow row)
    {
        Movement real = booker.Find(row)!;
        Answer? Labeled(string start) => row.Answers!.FirstOrDefault(each => each.Label.StartsWith(start));
        Answer? tie = row.Answers!.FirstOrDefault(answer => answer.Decisions is [{ Ties: [_, ..] ties }]
            && ties.Except(row.Ties ?? []).ToArray() is [_, ..] added && added.All(id => IsOf(id, real)));
        if (real.Amount > 0)
        {
            bool isReturned = _real.Movements.Any(each => ReferenceEquals(each.Returns, real))
                && row.Text!.StartsWith("you have left out");
            return (tie ?? Labeled("It is a further") ?? Labeled("It is another"))?.Decisions
                ?? [Desk.Change(row, isReturned ? [] : real.Shares)];
        }

        // Equal rows of returns do not say which payment each is for.
        Movement[] paid = [.. _real.Movements.Where(real.IsLike).Select(each => each.Returns).OfType<Movement>()];
        Answer? back = row.Answers!.FirstOrDefault(answer => paid.Any(one => answer.Decisions switch
        {
            [_, var payment] => booker.Find(rows.Single(each => each.Id == payment.Id))!.IsLike(one),
            [{ Returns: [var id, ..] }] => IsOf(id, one),
            _ => false,
        }));
        return (real.Returns is null ? tie ?? Labeled("It is a payout") : back ?? Labeled("It is that row"))?.Decisions
            ?? throw new InvalidOperationException($"no answer fits {JsonSerializer.Serialize(row)}");
    }

    private bool IsOf(string id, Movement real) =>
        (_byHand.GetValueOrDefault(id) ?? _booked.GetValueOrDefault(id))?.IsLike(real) == true;

    private async Task GiveBackAsync(DownloadRow row)
    {
        MoneyEntry[] deposits = [.. _book.Deposits.Where(each => row.Ties!.Contains(each.Id))];
        foreach (IGrouping<string, MoneyEntry> own in deposits.GroupBy(each => each.Account))
        {
            MoneyEntry largest = own.MaxBy(each => each.Net)!;
            decimal excess = own.Sum(each => each.Net)
                - (row.Shares ?? []).Where(s => s.Account == own.Key).Sum(s => s.Amount);
            if (excess > 0)
            {
                await _clients[own.Key].ScriptAsync(Invariant($"refund {largest.Id} {Math.Min(excess, largest.Net)}"));
            }
        }
    }

    private Task WithdrawAsync(Booker booker, DownloadRow row)
    {
        Movement real = booker.Find(row)!;
        (real.Returns, real.ByHand.Length).Should().Be((null, 0), $"the page must ask about {real}");
        return _clients[real.Shares[0].Account]
            .ScriptAsync(Invariant($"withdraw {-real.Amount} --key {row.Payout!.Key}"));
    }

    private sealed record Booker(Statement Statement, DownloadRequest Check)
    {
        public required DownloadRequest Next { get; set; }

        public Dictionary<int, Movement> Rows { get; } = [];

        public Movement? Find(DownloadRow row) => Rows.GetValueOrDefault(row.Line);
    }
}
