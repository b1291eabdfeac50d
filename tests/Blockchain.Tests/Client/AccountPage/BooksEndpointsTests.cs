using Blockchain.Browser;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Mandates;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client.AccountPage;

[Slow]
public sealed class BooksEndpointsTests
{
    [Fact]
    public async Task A_copy_that_the_bank_does_not_confirm_gives_balances_but_no_total_report_or_verdict()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        await club.RunAsync("ann", "t ben 3");
        ClientApplication app = club["ann"].Application;
        TabRequest request = new(["amount", "20", "format", "csv"], [], []);
        (await BodyAsync<BalanceList>(BooksEndpoints.BalancesAsync(request, app))).Total.Should().Be("20.00");

        await club.Site.StopBankAsync();

        BalanceList balances = await BodyAsync<BalanceList>(BooksEndpoints.BalancesAsync(request, app));
        balances.Accounts.Select(each => each.Amount).Should().Equal("7.00", "13.00");
        (balances.Gap, balances.Total).Should().Be(("stale", null));
        (await BodyAsync<ReconcileAnswer>(BooksEndpoints.ReconcileAsync(request, app)))
            .Should().Be(new ReconcileAnswer("stale", null));
        (await BodyAsync<ReportAnswer>(new BooksEndpoints().ReportAsync(request, app)))
            .Should().Be(new ReportAnswer("stale", null));
    }

    [Fact]
    public async Task A_bank_in_alarm_gives_no_total_although_it_confirms_the_copy()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await AlarmTests.ContinueFromBackupAsync(site, "bob", payee: 2);
        ClientApplication app = (await site.MemberAsync("bob")).Application;
        TabRequest request = new(["amount", "20", "format", "csv"], [], []);

        await site.ClientAsync("alice");
        await site.StatusAsync(status => status.State == BankStates.Alarm);

        (await BodyAsync<BalanceList>(BooksEndpoints.BalancesAsync(request, app)))
            .Should().BeEquivalentTo(new { Gap = "alarm", Total = (string?)null });
        (await BodyAsync<ReconcileAnswer>(BooksEndpoints.ReconcileAsync(request, app))).Result.Should().BeNull();
        (await BodyAsync<ReportAnswer>(new BooksEndpoints().ReportAsync(request, app))).Result.Should().BeNull();
    }

    [Fact]
    public async Task A_long_report_tells_its_progress()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        File.WriteAllLines(
            club.Site.PathOf("l.csv"), ["to,amount,key", .. Enumerable.Range(0, 1_100).Select(i => $"ben,0.01,k{i}")]);
        await club.RunAsync("ben", "t ann 1");
        await club.RunAsync("ann", $"pay '{club.Site.PathOf("l.csv")}'");
        List<ReadProgress> steps = [];

        await new StatementQueries(club["ann"].Session).ReadReportAsync(default, steps.Add, default);

        steps.Select(step => step.Done).Should().Equal(1_024, steps[0].Total);
        steps[0].Total.Should().BeGreaterThan(1_100);
    }

    private static async Task<T> BodyAsync<T>(Task<ApiResponse> response) =>
        (await response).Body.Should().BeOfType<T>().Subject;
}
