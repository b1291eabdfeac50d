using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

public sealed class ExpectedTotalTests
{
    [Theory]
    [InlineData("0", "0.00")]
    [InlineData("-12.5", "-12.50")]
    [InlineData("\u22121.250,00 €", "-1250.00")]
    [InlineData("$1,250.00", "1250.00")]
    [InlineData("40000000000000000", "40000000000000000.00")]
    [InlineData("90000000000000000", null)]
    [InlineData("1,250", null)]
    [InlineData("0.125", null)]
    [InlineData("12 DR", null)]
    [InlineData("1e3", null)]
    [InlineData("-", null)]
    [InlineData("", null)]
    public void A_total_is_read_only_if_it_has_one_meaning(string text, string? expected) =>
        (MemberCells.ReadTotal(text, out Money total) is null ? $"{total}" : null).Should().Be(expected);

    [Fact]
    public async Task A_list_is_booked_only_if_it_leads_to_the_total()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name,balance\nann,100\nbob,0\n");
        await site.AdminAsync("deposit", "ann", "30", "--date", "2020-05-03");
        await File.WriteAllTextAsync(site.PathOf("list.csv"), """
            date,to,amount,kind
            2020-05-03,ann,30,dues
            2020-05-04,bob,20,dues
            2020-05-05,bob,7,other
            2020-05-06,,-4,fee
            ,Total out,-4,

            """);

        foreach (string option in (string[])["--yes", "--dry-run"])
        {
            await FluentActions.Awaiting(() => DepositAsync("157", option)).Should().ThrowAsync<ApiException>()
                .WithMessage("*150.00, which is 7.00 less*now:  130.00*ready:  1 row  20.00*held:  1 row  30.00*"
                    + "--where:  1 row  7.00*--sign:  1 row  -4.00*line 2: ann already has*");
        }

        (await site.BalancesAsync()).Should().Be("ann 130.00, bob 0.00");
        (await DepositAsync("150")).Should().Contain("by status: HELD 30.00, SUCCESS 20.00");
        await FluentActions.Awaiting(() => DepositAsync("-1")).Should().ThrowAsync<ApiException>()
            .WithMessage("*151.00 more*");
        (await site.BalancesAsync()).Should().Be("ann 130.00, bob 20.00");

        async Task<string[]> DepositAsync(params string[] total) => (await site.AdminAsync(
        [
            "deposit", site.PathOf("list.csv"), "--key", "may", "--sign", "+", "--where", "kind=dues",
            "--first-day", "2020-05-01", "--expect-total", .. total,
        ])).Lines;
    }

    [Fact]
    public async Task A_single_deposit_is_checked_too_and_also_in_a_batch()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name,balance\nann,-5\n");
        string[] words = ["deposit", "ann", "5", "--key", "k", "--yes", "--expect-total"];
        DepositBatchBody batch = new([new("ann", "5", Key: "b") { ExpectTotal = "5" }]);

        await site.Awaiting(s => s.AdminAsync([.. words, "5"])).Should().ThrowAsync<ApiException>()
            .WithMessage("*5.00 less*");
        await site.Awaiting(s => RunningBank.CallAsync(s.Folder, (api, _) => api.DepositBatchAsync(batch, default), ""))
            .Should().ThrowAsync<ApiException>().WithMessage("*5.00 less*");
        await site.AdminAsync([.. words, "0"]);

        await site.Awaiting(s => s.AdminAsync([.. words, "5"])).Should().ThrowAsync<ApiException>()
            .WithMessage("*5.00 less*");
        (await site.BalancesAsync()).Should().Be("ann 0.00");
    }
}
