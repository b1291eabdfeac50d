using Blockchain.Bookkeeping.Statements;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Core.Ledger;
using Blockchain.Tests.Scenarios.Input;

namespace Blockchain.Tests.Bookkeeping;

public sealed class StatementTests
{
    private const long Day = 86_400_000;
    private readonly LedgerState _ledger = new();
    private readonly List<Block> _blocks = [];

    public StatementTests()
    {
        string[] start = ["view 1 (1,0)", "open 1 (2,0) 1 alice 100", "open 1 (3,0) 2 bob 100", "view 2 (4,0) 1 2"];
        start.Select(LedgerScript.Parse).ToList().ForEach(Append);
    }

    [Fact]
    public void A_period_includes_both_of_its_days_and_leaves_out_aborts()
    {
        Pay(1, 1_00, (31 * Day) - 1);
        Pay(2, 2_00, 31 * Day, "first");
        Pay(1, 999_00, 40 * Day);
        Pay(1, 4_00, (59 * Day) - 1, "last");
        Pay(1, 8_00, 59 * Day);
        View(60 * Day);

        Render("1970-02", "csv").Should().Be("""
            date,block,operation,counterparty,amount,balance,memo
            1970-02-01,,opening balance,,,99.00,
            1970-02-01,5,TRANSFER,bob,2.00,101.00,first
            1970-02-28,7,TRANSFER,bob,-4.00,97.00,last
            1970-02-28,,closing balance,,,97.00,

            """);
    }

    [Fact]
    public void A_wrong_clock_cannot_change_a_finished_period()
    {
        Pay(1, 1_00, 5 * Day);
        Read(Period.Parse(null, "1970-01")).Caveat.Should().NotBeNull();
        View(32 * Day);
        string january = Render("1970-01", "json");

        View(3 * Day);
        Pay(1, 2_00, 6 * Day);
        Pay(1, 4_00, long.MaxValue);
        Read(default).Build().ClosingBalance.Should().Be("93.00");
        View(40 * Day);

        Render("1970-01", "json").Should().Be(january);
        Read(Period.Parse(null, "1970-01")).Caveat.Should().BeNull();
        Read(Period.Parse("1970-02", "1970-02")).Build().Entries.Select(entry => entry.Time.Day).Should().Equal(2, 10);
    }

    [Theory]
    [InlineData("text", "*dates in UTC (not final: latest bank time 1970-01-20 00:00 UTC)*")]
    [InlineData("hledger", "; Statement *(not final: *1970-01-20*")]
    [InlineData("csv", "*closing balance,,,100.00,*not final: *1970-01-20*")]
    [InlineData("json", "*\"final\":false,\"note\":\"not final: *1970-01-20*")]
    public void An_old_copy_says_inside_the_statement_that_it_is_not_final(string format, string expected)
    {
        View(19 * Day);
        Render("1970-01", format).Should().Match(expected);

        View(31 * Day);
        Render("1970-01", format).Should().NotContain("not final");
    }

    [Fact]
    public void A_bank_time_in_the_future_finalizes_nothing()
    {
        View(31 * Day);
        View(DateTimeOffset.UtcNow.AddYears(10).ToUnixTimeMilliseconds());

        Read(Period.Parse(null, "1970-01")).Build().Final.Should().BeTrue();
        foreach (string month in new[] { "1970-02", $"{DateTime.UtcNow:yyyy-MM}" })
        {
            StatementBuilder statement = Read(Period.Parse(month, month));
            statement.Build().Final.Should().BeFalse();
            statement.Caveat.Should().Match("not final*ahead of this machine's clock*");
        }
    }

    [Fact]
    public void A_payer_whose_clock_is_ahead_causes_a_warning_until_the_bank_records_its_time()
    {
        Pay(1, 1_00, DateTimeOffset.UtcNow.AddDays(400).ToUnixTimeMilliseconds());
        Read(default).Caveat.Should().Match("a payer's clock*in the future*");

        View(Day);
        Read(default).Caveat.Should().BeNull();
    }

    [Fact]
    public void The_index_skips_blocks_and_agrees_with_a_full_scan()
    {
        Random random = new(1);
        for (int i = 0; i < 12_000; i++)
        {
            long now = i * Day / 100;
            Pay(random.Next(1, 3), random.Next(1, 50), random.Next(500) == 0 ? random.NextInt64(400 * Day) : now);
            if (random.Next(900) == 0)
            {
                View(now);
            }
        }

        IReadOnlyList<StatementEntry> all = Read(default).Build().Entries;
        all[^1].Balance.Should().Be(_ledger.Find(1)!.Balance.ToString());
        for (DateTime from = DateTime.UnixEpoch.AddDays(1); from.Month < 5; from = from.AddDays(7))
        {
            StatementBuilder week = Read(new(DateOnly.FromDateTime(from), DateOnly.FromDateTime(from.AddDays(6))));
            week.Build().Entries.Should().NotBeEmpty()
                .And.Equal(all.Where(entry => entry.Time >= from && entry.Time < from.AddDays(7)));
            week.Ranges.Should().HaveCountLessThan(8);
        }
    }

    [Theory]
    [InlineData("=1+1", "csv", ",'=1+1\n")]
    [InlineData("a;@b", "csv", ",a;'@b\n")]
    [InlineData("a, \"b\"", "csv", ",\"a, \"\"b\"\"\"\n")]
    [InlineData("x\n  a  5 ; date:1", "hledger", "bob | x?  a  5 \uff1b date:1\n")]
    public void A_memo_stays_text(string memo, string format, string expected)
    {
        Pay(2, 1, Day, memo);
        Render("1970-01", format).Should().Contain(expected);
    }

    [Theory]
    [InlineData("statement bob", 0, "*TRANSFER*alice*4.00*14.00  rent*closing balance*")]
    [InlineData("b --at 9999-12", 0, "not final*1  alice  6.00\n")]
    [InlineData("b all --at 1969-12-31", 0, "*total* 0.00\n")]
    [InlineData("statement nobody", 1, "*no account named nobody*")]
    [InlineData("statement --from 01/02/2026", 2, "*YYYY-MM-DD*")]
    [InlineData("b --at 2026-02-30", 2, "*not a valid date*")]
    [InlineData("statement --from 2026-02 --to 2026-01", 2, "*before it starts*")]
    [InlineData("statement --from 1969 --to 1969 --tz America/Los_Angeles", 0, "*1969-12-31*OPEN*")]
    [InlineData("b --at 1969", 0, "*alice  0.00\n")]
    [InlineData("b alice --at 1969 --tz America/Los_Angeles", 0, "*alice  6.00\n")]
    [InlineData("b all --tz America/Los_Angeles --at 1969", 0, "*bob*10.00*")]
    [InlineData("history alice last 5 --tz America/Los_Angeles", 0, "*OPEN*1969-12-31*")]
    [InlineData("history --tz Mars", 2, "*not a known time zone*")]
    [InlineData("b --tz Asia/Tokyo", 2, "*--tz requires --at*")]
    [InlineData("statement --to 26", 2, "*not a valid date*")]
    [InlineData("statement --format pdf", 2, "*hledger*")]
    public async Task The_prompt_gives_statements_and_past_balances(string command, int exit, string output)
    {
        using InMemoryPayer alice = new();
        await alice.RunAsync("t bob 4 rent");

        (int Exit, string Output) result = await alice.RunAsync(command);

        result.Output.Should().Match(output);
        result.Exit.Should().Be(exit);
    }

    private string Render(string month, string format) =>
        StatementFormat.Parse(format).Render(Read(Period.Parse(month, month)).Build());

    private StatementBuilder Read(Period period)
    {
        StatementBuilder builder = new(_ledger, _ledger.Count, 1, period);
        foreach (int index in builder.Ranges.SelectMany(range => Enumerable.Range((int)range.From, range.Count)))
        {
            builder.Add(_blocks[index], index);
        }

        return builder;
    }

    private void Pay(int from, long minor, long clock, string memo = "")
    {
        Transfer transfer = new(new TransferId((ulong)_ledger.Count), from, 3 - from, new Money(minor), memo, clock);
        Append(new Block.Payment(_ledger.Epoch, NextKey(from), transfer, _ledger.Decide(transfer), new(1, default)));
    }

    private void View(long clock) =>
        Append(new Block.View(_ledger.Epoch + 1, NextKey(0), clock, [1, 2], _ledger.BankKey));

    private BlockKey NextKey(int maker) => new(new Token(_ledger.Count + 1, maker), 0);

    private void Append(Block block)
    {
        _ledger.TryAppend(block).Should().Be(LedgerFault.None);
        _blocks.Add(block);
    }
}
