using System.Text;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Application;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

public sealed class DepositListTests
{
    private const string Headings = "name,amount,key,memo,date\n";
    private const string List = Headings + "ann,\"1,200.00\",0017,dues,31.12.2025\nbob,5,b,,\nTotal,1205,,,\n";

    [Fact]
    public async Task A_former_members_row_is_held_only_if_it_was_deposited()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.MemberAsync("bob");
        var ann = await site.MemberAsync("ann");
        await site.AdminAsync("deposit", "ann", "30", "--date", "2024-05-28");
        await ann.ScriptAsync("withdraw 40");
        await site.AdminAsync("close", "ann");
        const string June = Headings + "ann,30,a,,2024-05-28\nbob,30,b,,2024-06-03\n";

        await RefuseAsync(June + "ann,30,c,,2024-06-04\n", "--yes", "*1 error*line 4*closed.");
        await RefuseAsync(June, "--allow-similar", "*line 2*closed.");
        await site.RunListAsync<DepositListDto>("deposit", June);

        (await site.BalancesAsync()).Should().Be("bob 40.00, ann 0.00");

        Task RefuseAsync(string list, string option, string message) => FluentActions
            .Awaiting(() => site.RunListAsync<DepositListDto>("deposit", list, option))
            .Should().ThrowAsync<ApiException>().WithMessage(message);
    }

    [Fact]
    public void A_stray_word_is_named_and_not_the_options_of_the_list() => FluentActions
        .Invoking(() => AdminCommands.Find("deposit")!.Parse("may.csv --column to=A --expect-total 1 650,00".Split()))
        .Should().Throw<CliException>().WithMessage("*unexpected '650,00'*");

    [Fact]
    public async Task A_dry_run_changes_nothing_and_a_date_is_part_of_a_keyed_deposit()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.MemberAsync("ann");
        long blocks = site.Bank.Blocks;

        (await DepositAsync("--date 2025-12-31 --dry-run")).Should().Match<BookingDto>(
            plan => plan.DryRun && !plan.Changed && plan.Block == null && plan.Balance == "15.00");
        site.Bank.Blocks.Should().Be(blocks);
        long block = (await DepositAsync("--date 2025-12-31")).Block!.Value;

        (await DepositAsync("--date 31.12.2025 --dry-run")).Block.Should().Be(block);
        (await DepositAsync("--date 2025-12-31")).Changed.Should().BeFalse();
        foreach (string other in new[] { "--date 2026-01-01", "--yes", "--dry-run" })
        {
            await FluentActions.Awaiting(() => DepositAsync(other)).Should().ThrowAsync<ApiException>()
                .WithMessage("*only the date differs: 2025-12-31*");
        }

        (await site.BalancesAsync(), (await site.StatusAsync()).Format).Should().Be(("ann 15.00", 5));

        async Task<BookingDto> DepositAsync(string options) =>
            (BookingDto)(await site.AdminAsync(["deposit", "ann", "5", "--key", "k", .. options.Split(' ')])).Json;
    }

    [Fact]
    public async Task The_memo_option_is_taken_as_it_is_and_only_by_a_single_deposit()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name\nann\n");

        (await site.AdminAsync("deposit", "ann", "5", "--memo", "cents")).Lines[0].Should().Match("*5.00*\"cents\"");
        await site.Awaiting(s => s.AdminAsync("deposit", "a.csv", "--memo", "x")).Should().ThrowAsync<CliException>()
            .WithMessage("*no option --memo*");
        await site.Awaiting(s => s.AdminAsync("deposit", "a.csv", "--memo=x")).Should().ThrowAsync<CliException>()
            .WithMessage("*no option --memo*");
    }

    [Fact]
    public async Task A_list_is_deposited_once_and_a_bad_row_stops_all_of_it()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name\nann\nbob\ngone\n");
        await site.AdminAsync("close", "gone");
        await site.AdminAsync("deposit", "bob", "5", "--key", "b", "--date", "2026-01-02");

        (await RunAsync(List, "--date", "2026-01-02", "--dry-run")).Should().Equal("READY", "DEPOSITED_BEFORE");
        (await RunAsync(List, "--date", "2026-01-02")).Should().Equal("SUCCESS", "DEPOSITED_BEFORE");
        (await RunAsync(List, "--date", "2026-01-02")).Should().Equal("DEPOSITED_BEFORE", "DEPOSITED_BEFORE");
        foreach ((string row, string cause) in new[]
        {
            ("ann,5,,,", "line 3: *no key"), ("ann,5,new,,", "line 3: *repeats that of line 2"),
            ("nobody,5,x,,", "line 3: *no client nobody"), ("gone,5,x,,", "line 3: *closed"),
            ("ann,-5,x,,", "line 3: *refused"), ("ann,5,x,,1/2/2026", "line 3: *ambiguous"),
            ("ann,5,1.2E+11,,", "line 3: *rewritten"), ("Total,2,,,", "line 3: *add up to 1.00"),
            ("bob,5,b,,", "line 3: *only the date differs"), ("ann,1200,17,,", "line 3: *already as '0017'"),
            ("ann,5,x,,20.12.2962", "line 3: *in the future"),
            ("bob,5,b,rent,2026-01-02", "line 3: *already deposited*with the memo"),
        })
        {
            await FluentActions.Awaiting(() => RunAsync($"{Headings}bob,1,new,,\n{row}\n"))
                .Should().ThrowAsync<ApiException>().WithMessage($"*nothing was deposited*{cause}*");
        }

        await FluentActions.Awaiting(() => RunAsync("name;amount;key;Datum\nann;5,00;d;03.01.2026\n"))
            .Should().ThrowAsync<ApiException>().WithMessage("*'Datum' has dates*--column date=Datum*");
        (await site.BalancesAsync()).Should().Be("ann 1200.00, bob 5.00, gone 0.00");
        (await RunAsync(Headings + "ann,1200,17,,\n", "--allow-similar")).Should().Equal("SUCCESS");
        (await RunAsync(Headings + "ann,5,B,,\n")).Should().Equal("SUCCESS");
        await site.Awaiting(s => s.AdminAsync("deposit", "ann")).Should().ThrowAsync<CliException>()
            .WithMessage("wrong arguments*");

        async Task<IEnumerable<string>> RunAsync(string csv, params string[] options) =>
            (await site.RunListAsync<DepositListDto>("deposit", csv, options)).Rows.Select(row => row.Status);
    }

    [Theory]
    [InlineData("2026-03-14", true)]
    [InlineData("2026/3/14 00:00:00", true)]
    [InlineData("14.03.2026", true)]
    [InlineData("14/3/2026", true)]
    [InlineData("3/14/2026", true)]
    [InlineData("14-Mar-2026", true)]
    [InlineData("March 14, 2026", true)]
    [InlineData("3/4/2026", false)]
    [InlineData("14.03.26", false)]
    [InlineData("2026-02-30", false)]
    [InlineData("2026-03", false)]
    [InlineData("46095", false)]
    public void A_date_is_read_only_if_it_has_one_meaning(string cell, bool isValid) =>
        (CellDate.Parse(cell, out DateOnly? date) is null, date).Should()
            .Be((isValid, isValid ? new DateOnly(2026, 3, 14) : null));

    [Fact]
    public void A_list_of_collections_has_its_party_under_from() =>
        TransferList.Parse(Encoding.UTF8.GetBytes("to,from,amount,key\nclub,ann,5,k\n"), isCollection: true).Rows
            .Select(row => (row.Order!.To, row.From)).Should().Equal(("ann", "club"));
}
