using System.Net;
using Blockchain.Client.Prompt;
using Blockchain.Payments;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Mandates;

public sealed class DuesTests
{
    [Fact]
    public async Task A_club_collects_from_an_offline_member_up_to_the_allowance()
    {
        await using Club club = await Club.StartAsync("club", "ann");
        (await club.RunAsync("club", "collect ann 1", exit: 1)).Should().Contain("ABORT ALLOWANCE_EXCEEDED");
        (await club.RunAsync("ann", "allow club 5 --dry-run")).Should().Contain("READY");
        await club.RunAsync("ann", "allow club 5");
        await Site.QuitAsync(club["ann"]);

        (await club.RunAsync("club", "collect ann 3 March --key m; collect ann 3 March --key m"))
            .Should().ContainAll("club collects 3.00 from ann: SUCCESS", "balance 10.00 -> 13.00", "paid before");
        (await club.RunAsync("club", "t ann 3 March --key m", exit: 1)).Should().Contain("another transfer");
        (await club.RunAsync("club", "collect ann 2.01", exit: 1)).Should().Contain("ALLOWANCE_EXCEEDED");

        await club.JoinAsync("ann");
        (await club.RunAsync("ann", "t club 1 --key m; mandate; allow club 0")).Should().ContainAll(
            "club may collect 2.00 from ann (3.00 collected)", "3.00 of the previous allowance had been collected");
        await club.RunAsync("club", "collect ann 0.01", exit: 1);
        (await club.Site.BalancesAsync()).Should().Be("club 14.00, ann 6.00");
    }

    [Fact]
    public async Task A_list_collects_what_it_can_and_a_repeat_collects_only_the_rest()
    {
        await using Club club = await Club.StartAsync("club", "ann", "ben", "cem");
        await club.RunAsync("ann", "allow club 100");
        await club.RunAsync("ben", "allow club 100");
        File.WriteAllText(club.Site.PathOf("dues.csv"), "from,amount,key\nann,4,a\nben,6,b1\nben,6,b2\ncem,4,c\n");
        string command = $"collect '{club.Site.PathOf("dues.csv")}'";
        string[] owing =
        [
            "ben still owes 6.00: not enough money in the account",
            "cem still owes 4.00: the allowance is missing or too small",
        ];

        (await club.RunAsync("club", $"{command} --dry-run", exit: 1)).Should().ContainAll([.. owing, "2 READY"]);
        (await club.RunAsync("club", command, exit: 1)).Should().ContainAll([.. owing, "2 SUCCESS"]);
        await club.RunAsync("cem", "allow club 4; t ben 2");

        (await club.RunAsync("club", command)).Should().ContainAll("2 PAID_BEFORE", "2 SUCCESS").And.NotContain("owes");
        (await club.Site.BalancesAsync()).Should().Be("club 30.00, ann 6.00, ben 0.00, cem 4.00");
    }

    [Fact]
    public async Task A_program_collects_and_the_payer_sees_the_money_leave()
    {
        await using Club club = await Club.StartAsync("club", "ann", "ben");
        using IMandateApi ann = club.Api("ann");
        using IMandateApi treasurer = club.Api("club");
        using CancellationTokenSource timeout = new(SmallNetwork.Patience);
        ValueTask<List<Payment>> streamed = ann.StreamAsync(null, timeout.Token).Take(2).ToListAsync(timeout.Token);

        Payment allowed = await ann.AllowAsync(new("club", "5"), "grant");
        Payment single = await treasurer.CollectAsync(new("ann", "1"), "one");
        (await ann.AllowAsync(new("club", "5"), "grant")).Should().Be(allowed, "a retry must not refill it");
        PaymentBatch list =
            await treasurer.CollectListAsync(new([new("ann", "2", Key: "a"), new("ben", "2", Key: "b")]));

        (await streamed).Select(each => $"{each.Kind} {each.From}>{each.To} {each.Amount}")
            .Should().Equal("COLLECTION 2>1 1.00", "COLLECTION 2>1 2.00");
        list.Status.Should().Be("ABORT");
        list.Transfers.Select(each => each.Reason).Should().Equal(null, "ALLOWANCE_EXCEEDED");
        (await treasurer.RefundAsync(new(single.Id), null)).Status.Should().Be("SUCCESS");
        (await treasurer.GetMandateAsync()).Allowances
            .Should().Equal(new AllowanceStatus("ann", "club", "2.00", "3.00"));
        (await ann.Invoking(api => api.AllowAsync(new("nobody", "1"), null)).Should().ThrowAsync<Refit.ApiException>())
            .Which.StatusCode.Should().Be(HttpStatusCode.UnprocessableEntity);
    }

    [Fact]
    public async Task A_display_name_is_shown_beside_the_account_name_and_names_no_payee()
    {
        await using Club club = await Club.StartAsync("maria", "ben");
        await club.RunAsync("maria", "display-name María García");
        using IMandateApi ben = club.Api("ben");
        await ben.SetDisplayNameAsync(new("maria"), null);

        (await club.RunAsync("ben", "t maria 1; balance all; balance maria; mandate maria; history; print full"))
            .Should().ContainAll("1  maria  11.00  María García", "maria (María García)", "DISPLAY_NAME");
        (await club.RunAsync("ben", "mandate", json: true)).Should().Contain("\"displayName\":\"maria\"");
    }

    [Fact]
    public async Task Paying_a_suspended_account_gets_a_warning()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        await Site.QuitAsync(club["ben"]);
        await club.Site.AdminAsync("suspend", "ben");
        await club.JoinAsync("cem");
        await SmallNetwork.UntilAsync(club["ann"], process => process.Suspended.Count > 0);

        (await club.RunAsync("ann", "t ben 1")).Should().Contain("warning: ben is suspended");
        (await club.RunAsync("cem", "t ben 1 --dry-run")).Should().Contain("warning: ben is suspended");
        await club.Site.AdminAsync("resume", "ben");
        await SmallNetwork.UntilAsync(club["ann"], process => process.Suspended.Count == 0);
        (await club.RunAsync("ann", "t ben 1")).Should().NotContain("warning");
    }

    [Theory]
    [InlineData("allow club", "Usage: allow NAME AMOUNT")]
    [InlineData("allow club 1 200", "Usage: allow NAME AMOUNT")]
    [InlineData("allow club -1", "0 or more")]
    [InlineData("collect ann 1 200.00", "ambiguous")]
    [InlineData("collect dues.csv --atomic", "no option --atomic")]
    [InlineData("guardians ann ben", "number of approvals")]
    [InlineData("guardians 3 ann ben", "number of approvals")]
    [InlineData("guardians 0 ann", "number of approvals")]
    [InlineData("approve key ann 04ab", "incomplete or mistyped")]
    [InlineData("approve correction 7 1 200", "Usage: approve")]
    [InlineData("display-name a\u202eb", "directional mark")]
    public void A_malformed_command_says_what_is_wrong(string line, string expected) =>
        CommandParser.Parse(line).Single().Fault!.Message.Should().Contain(expected);
}
