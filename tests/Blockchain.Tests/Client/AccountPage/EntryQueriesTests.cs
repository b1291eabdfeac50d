using Blockchain.Client.Application;
using Blockchain.Tests.Scenarios.Mandates;

namespace Blockchain.Tests.Client.AccountPage;

[Slow]
public sealed class EntryQueriesTests
{
    private static readonly EntryFilter All = new(null, 0, long.MaxValue, string.Empty, null);

    [Fact]
    public async Task A_history_has_what_moved_money_and_the_own_failures_newest_first()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        await club.RunAsync("ben", "display-name Bénédicte; t ann 3 Crème; t cem 1");
        await club.RunAsync("ben", "t ann 99", exit: 1);
        await club.RunAsync("ann", "t cem 99 Car", exit: 1);
        long income = (await ReadAsync(club, All with { Search = "3.00" })).Entries.Single().Block!.Value;
        await club.RunAsync("ann", $"allow cem 5; refund {income} 1");
        await club.RunAsync("cem", "collect ann 2");

        (await ReadAsync(club, All)).Entries
            .Select(each => $"{each.Kind} {each.Other?.Name} {each.Amount} {each.Reason}{each.Refundable}".Trim())
            .Should().Equal(
                "COLLECTION cem -2.00", "REFUND ben -1.00", "TRANSFER cem -99.00 INSUFFICIENT_FUNDS",
                "TRANSFER ben 3.00 2.00", "OPEN  10.00");
        (await ReadAsync(club, All)).Entries.Select(each => each.Balance)
            .Should().Equal("10.00", "12.00", "13.00", "13.00", "10.00");
        (await ReadAsync(club, All with { Search = "creme" })).Entries.Single().Balance.Should().Be("13.00");
        (await ReadAsync(club, All with { Search = " CREME benedicte 3,00 transfer" })).Entries
            .Select(each => each.Block).Should().Equal(income);
        (await ReadAsync(club, All with { Account = "cem", Kind = "TRANSFER" })).Entries.Select(each => each.Amount)
            .Should().Equal("1.00");
        (await club["ann"].Application.Entries.ReadAsync(All with { Account = "dan" }, default)).Should().BeNull();
    }

    [Fact]
    public async Task Pages_neither_skip_nor_repeat_entries()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        await club.RunAsync("ben", "t ann 1 income");
        string[] memos = [.. Enumerable.Range(0, 1_100).Select(i => $"m{i}")];
        File.WriteAllLines(
            club.Site.PathOf("l.csv"), ["to,amount,key,memo", .. memos.Select(m => $"ben,0.01,{m},{m}")]);
        await club.RunAsync("ann", $"pay '{club.Site.PathOf("l.csv")}'");

        List<AccountEntry> entries = [];
        for (long? before = long.MaxValue; before is not null;)
        {
            EntryPage page = await ReadAsync(club, All with { Before = before.Value, Kind = "TRANSFER" });
            page.Entries.Should().HaveCountLessThanOrEqualTo(50);
            entries.AddRange(page.Entries);
            before = page.Next;
        }

        entries.Select(each => each.Memo).Should().Equal(memos.Reverse().Append("income"));
        entries.Select(each => each.Balance)
            .Should().Equal(Enumerable.Range(0, 1_101).Select(cents => $"{cents / 100}.{cents % 100:00}"));
        (await ReadAsync(club, All with { From = entries[1].Block!.Value })).Entries.Should().Equal(entries[..2]);
    }

    private static async Task<EntryPage> ReadAsync(Club club, EntryFilter filter)
    {
        await club["ann"].Session.SyncAsync();
        return (await club["ann"].Application.Entries.ReadAsync(filter, default))!;
    }
}
