using Blockchain.Bank.Contracts;
using Blockchain.Client.Hosting;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

[Slow]
public sealed class ClockTests
{
    [Fact]
    public async Task A_bank_that_restarts_years_ahead_books_the_time_of_its_clients()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        ClientHost alice = await site.MemberAsync("alice");
        await site.AdminAsync("deposit", "alice", "5");
        await RestartAsync(site, daysAhead: 3_650);

        await SmallNetwork.PayAsync(alice, 1, 2_00);

        (await LatestAsync(site)).Should().BeBefore(DateTimeOffset.UtcNow.AddHours(1));
        (await site.StatusAsync()).ClockWarnings.Should().ContainMatch("*3650 days ahead of every client's*");
    }

    [Fact]
    public async Task A_bank_without_clients_asks_about_a_very_long_leap()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        DateTimeOffset shown = await RestartAsync(site, daysAhead: 365);
        long blocks = (await site.StatusAsync()).Blocks;

        await RefusedAsync(site, "deposit bob 5", "*365 days ahead*confirm-date*");
        await RefusedAsync(site, $"finalize {shown.AddDays(-2):yyyy-MM-dd}", "*365 days ahead*");
        await RefusedAsync(site, $"confirm-date {DateTime.UtcNow:yyyy-MM-dd}", $"*clock shows {shown:yyyy}*");
        (await site.StatusAsync()).Blocks.Should().Be(blocks);

        await site.AdminAsync("confirm-date", $"{shown:yyyy-MM-dd}");
        await site.AdminAsync("deposit", "bob", "5");
        (await LatestAsync(site)).Should().BeOnOrAfter(shown.AddSeconds(-1));
    }

    [Fact]
    public async Task A_deposit_dated_today_is_not_called_future_while_the_clock_is_unconfirmed()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        DateTimeOffset shown = await RestartAsync(site, daysAhead: 365);

        await RefusedAsync(site, $"deposit bob 5 --date {shown:yyyy-MM-dd}", "*365 days ahead*confirm-date*");
        await RefusedAsync(site, $"deposit bob 5 --date {shown.AddDays(3):yyyy-MM-dd}", "*is in the future*");
    }

    [Fact]
    public async Task The_operator_finalizes_a_past_day_on_an_idle_ledger()
    {
        await using Site site = await Site.StartAsync();
        DateTimeOffset shown = await RestartAsync(site, daysAhead: 40);
        string past = $"{shown.AddDays(-2):yyyy-MM-dd}";

        await RefusedAsync(site, $"finalize {shown.AddDays(1):yyyy-MM-dd}", "*has not ended*");
        (await site.AdminAsync("finalize", past)).Json.Should().Be(new FinalizedDto(past, Changed: true));

        (await LatestAsync(site)).Should().BeOnOrAfter(shown.AddSeconds(-1));
        (await site.AdminAsync("finalize", past)).Json.Should().Be(new FinalizedDto(past, Changed: false));
    }

    [Fact]
    public async Task A_year_is_finalized_when_it_has_ended_in_the_given_zone()
    {
        await using Site site = await Site.StartAsync();
        int year = DateTime.UtcNow.Year;
        DateTime newYear = new(year + 1, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        string finalize = $"finalize {year} --tz America/Los_Angeles";

        await RestartAsync(site, (newYear.AddHours(3) - DateTime.UtcNow).TotalDays);
        await RefusedAsync(site, $"confirm-date {year + 1}-01-01 --tz America/Los_Angeles", "*12-31 19:0? America*");
        await site.AdminAsync("confirm-date", $"{year}-12-31", "--tz", "America/Los_Angeles");
        await site.AdminAsync("finalize", $"{year}");
        await RefusedAsync(site, finalize, "*has not ended in America/Los_Angeles*");
        await RefusedAsync(site, $"finalize {year} --tz Pacific", "*not a known time zone*");

        await RestartAsync(site, (newYear.AddHours(9) - DateTime.UtcNow).TotalDays);
        (await site.AdminAsync(finalize.Split())).Json.Should().Be(new FinalizedDto($"{year}-12-31", Changed: true));
        (await site.AdminAsync(finalize.Split())).Json.Should().Be(new FinalizedDto($"{year}-12-31", Changed: false));
    }

    private static async Task<DateTimeOffset> RestartAsync(Site site, double daysAhead)
    {
        await site.StopBankAsync();
        site.BankClock = new ShiftedClock(TimeSpan.FromDays(daysAhead));
        await site.StartBankAsync();
        return site.BankClock.GetUtcNow();
    }

    private static Task RefusedAsync(Site site, string command, string message) =>
        site.Awaiting(each => each.AdminAsync(command.Split())).Should().ThrowAsync<Exception>().WithMessage(message);

    private static async Task<DateTimeOffset> LatestAsync(Site site) => DateTimeOffset.FromUnixTimeMilliseconds(
        await site.Bank.Service.ReadAsync(bank => bank.Ledger.Bookings.LatestMs, default));

    private sealed class ShiftedClock(TimeSpan shift) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + shift;
    }
}
