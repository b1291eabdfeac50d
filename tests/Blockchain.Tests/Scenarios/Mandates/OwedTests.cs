using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Client.Application;
using Blockchain.Client.Backup;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Scenarios.Mandates;

[Slow]
public sealed class OwedTests
{
    [Fact]
    public async Task Only_the_first_failure_is_recorded_and_both_sides_see_it_until_it_is_collected()
    {
        await using Club club = await StartAsync();
        string first = List(club, "ann,4,a1,March\nben,2,b1,March");
        await club.RunAsync("club", $"{first} --dry-run", exit: 1);
        (await OwedAsync(club)).Should().BeEmpty();

        await club.RunAsync("club", first, exit: 1);
        await club.RunAsync("club", first, exit: 1);
        await club.RunAsync("club", List(club, "ann,3,a2,April"), exit: 1);
        await club.RunAsync("club", "collect --owed", exit: 1);

        (await OwedAsync(club)).Should().Be("a1 4.00, a2 3.00");
        (await club.RunAsync("club", "history")).Should().Contain("ABORT", Exactly.Twice());
        (await club.RunAsync("ann", "owed")).Should().ContainAll(
            "club could not collect 4.00 for \"March\": the allowance is missing", "'owed pay NAME KEY'");
        (await club.RunAsync("ben", "owed")).Should().Contain("has 1.00 left, and its last collection was 2.00");

        await club.RunAsync("ann", "allow club 50");
        (await club.RunAsync("club", $"collect --owed; collect --owed; {first}"))
            .Should().ContainAll("2 SUCCESS", "nothing is owed", "2 PAID_BEFORE");
        (await club.RunAsync("ann", "owed")).Should().NotContain("club");
        (await club.Site.BalancesAsync()).Should().Be("club 19.00, ann 3.00, ben 8.00");
    }

    [Fact]
    public async Task A_row_that_was_paid_by_hand_is_held_everywhere_and_stays_forgiven_after_a_restore()
    {
        await using Club club = await StartAsync();
        string list = List(club, "ann,4,a1,March");
        await club.RunAsync("club", list, exit: 1);
        await club.RunAsync("ann", "t club 4; allow club 50");

        (await club.RunAsync("club", "collect ann 4 March --key a1", exit: 1, json: true))
            .Should().Contain("collection-held");
        foreach (string retry in new[] { list, "collect --owed" })
        {
            (await club.RunAsync("club", retry, exit: 1)).Should().Contain("may have been paid by the transfer");
        }

        byte[] backup = await ClientBackupZip.CreateAsync(club.Site.PathOf(""), "club");
        await club.RunAsync("club", "owed forgive a1; owed forgive a1");
        await club.RunAsync("club", "owed forgive a9", exit: 1);
        await Site.QuitAsync(club["club"]);
        Directory.Delete(club.Site.PathOf("clients/club"), recursive: true);
        await ClientBackupZip.RestoreAsync(backup, club.Site.PathOf(""));
        await club.JoinAsync("club");

        (await club.RunAsync("club", $"{list}; collect --owed")).Should().ContainAll("1 FORGIVEN", "nothing is owed");
        (await club.Site.BalancesAsync()).Should().Be("club 14.00, ann 6.00, ben 10.00");
        await club.RunAsync("club", "collect --owed a1", exit: 1);
        (await club.RunAsync("club", "collect ann 4 March --key a1", exit: 1)).Should().Contain("was forgiven");
        (await club.RunAsync("ann", "owed")).Should().NotContain("club");
    }

    [Fact]
    public async Task A_hold_needs_later_unrefunded_transfers_to_the_collector()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,1,a1,"), exit: 1);
        await club.RunAsync("ann", "t club 0.50; t ben 1");
        await club.RunAsync("club", List(club, "ann,2,a2,"), exit: 1);
        await club.RunAsync("ben", "t club 1");
        (await OwedAsync(club)).Should().Be("a1 1.00, a2 2.00");
        await club.RunAsync("ann", "t club 1.99");
        (await OwedAsync(club)).Should().Be("a1 1.00 held, a2 2.00");

        JsonNode sent = JsonNode.Parse(await club.RunAsync("ann", "t club 3", json: true))!;
        (await OwedAsync(club)).Should().Be("a1 1.00 held, a2 2.00 held");
        await club.RunAsync("club", "owed forgive a1");
        (await OwedAsync(club)).Should().Be("a2 2.00 held");
        await club.RunAsync("club", $"refund {sent["index"]}");
        (await OwedAsync(club)).Should().Be("a2 2.00");
    }

    [Fact]
    public async Task A_total_holds_its_rows_whatever_is_forgiven_before_or_after()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,2,jan,\nann,2.50,trip,\nann,3,feb,\nann,9,hall,"), exit: 1);
        await club.RunAsync("club", "owed forgive trip");
        await club.RunAsync("ann", "t club 5");
        await club.RunAsync("club", "owed forgive jan");

        (await OwedAsync(club)).Should().Be("feb 3.00 held, hall 9.00");
    }

    [Fact]
    public async Task Installments_mark_a_row_once_they_add_up_to_it()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,4,jan,\nann,5,feb,"), exit: 1);
        await club.RunAsync("ann", "t club 1; allow club 50");
        (await club.RunAsync("club", "collect --owed --dry-run", exit: 1)).Should().Contain("1.00 in all");

        await club.RunAsync("ann", "t club 3");
        (await OwedAsync(club)).Should().Be("jan 4.00 held, feb 5.00");
        await club.RunAsync("ann", "t club 0.30; t club 2.50");
        (await club.RunAsync("club", "collect --owed", exit: 1)).Should().Contain("2 HELD");
    }

    [Theory]
    [InlineData("t club 5", "collect ann 3 --key a --allow-similar", 0)]
    [InlineData("t club 1", "collect ann 3 --key a", 1)]
    [InlineData("t club 2; t club 3", "collect ann 3 --key a --allow-similar", 1)]
    [InlineData("t club 1; t club 2; t club 1", "collect ann 3 --key a --allow-similar", 1)]
    public async Task No_option_releases_a_single_retry_whose_amount_was_sent(string sent, string retry, int exit)
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", "collect ann 3 --key a", exit: 1);
        await club.RunAsync("ann", $"{sent}; allow club 50");

        (await club.RunAsync("club", retry, exit)).Should().Contain(exit == 0 ? "ann has sent you" : "a is held");
        (await OwedAsync(club)).StartsWith("a 3.00", StringComparison.Ordinal).Should().Be(exit != 0);
    }

    [Fact]
    public async Task A_partly_paid_row_is_held_until_a_person_releases_it()
    {
        await using Club club = await StartAsync();
        string list = List(club, "ann,3,a,\nben,4,b,");
        await club.RunAsync("club", list, exit: 1);
        await club.RunAsync("ann", "t club 2; allow club 50");
        await club.RunAsync("ben", "allow club 50");

        (await club.RunAsync("club", "collect --owed --dry-run", exit: 1)).Should().Match("*held: line 1*2.00*");
        (await club.RunAsync("club", "collect --owed", exit: 1, answer: "n")).Should().Contain("not confirmed");
        (await club.RunAsync("club", $"{list} --yes", exit: 1)).Should().ContainAll("1 HELD", "1 SUCCESS");
        (await club.RunAsync("club", "collect --owed", exit: 1)).Should().Match("*HELD*2.00 in all*");
        (await club.Site.BalancesAsync()).Should().Be("club 16.00, ann 8.00, ben 6.00");
        await club.RunAsync("club", "collect --owed", answer: "y");
        (await club.Site.BalancesAsync()).Should().Be("club 19.00, ann 5.00, ben 6.00");
    }

    [Fact]
    public async Task A_list_over_HTTP_holds_a_partly_paid_row()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,3,a,"), exit: 1);
        await club.RunAsync("ann", "t club 2; allow club 50");

        (await club.Api("club").CollectListAsync(new([new("ann", "3", Key: "a"), new("ben", "1", Key: "b")])))
            .Transfers.Select(each => each.Status).Should().Equal("HELD", "SUCCESS");

        (await club.Site.BalancesAsync()).Should().Be("club 13.00, ann 8.00, ben 9.00");
    }

    [Fact]
    public async Task Both_sides_see_a_held_row_with_the_sum_that_was_sent()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,3,a,March"), exit: 1);
        await club.RunAsync("ann", "t club 3.50 shirt");
        using FakeTerminal terminal = new(columns: 200);
        using PromptSession session = new(club["ann"].Session, terminal, null, TimeProvider.System);
        Task<int> prompt = Task.Run(() => session.RunAsync(default));

        await terminal.Screen.UntilRowAsync("you have sent 3.50 since, so it is held for club to decide");
        (await club.RunAsync("club", "owed")).Should().Match("*HELD, see block *; 3.50 sent since*");
        terminal.Type("q\r");
        await prompt;
    }

    [Fact]
    public async Task A_lookalike_key_does_not_stop_the_other_retries()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,2,001,\nann,3,other,"), exit: 1);
        await club.RunAsync("ann", "allow club 50");

        (await club.RunAsync("club", "collect ann 2 --key 1; collect --owed", exit: 1))
            .Should().ContainAll("1 HELD", "1 SUCCESS", "it seems to repeat the row '1'");
    }

    [Fact]
    public async Task The_payers_prompt_shows_a_failure_until_it_is_dismissed()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,4,a1,March"), exit: 1);
        await club.RunAsync("ann", "owed dismiss");
        using FakeTerminal terminal = new(columns: 200);
        using PromptSession session = new(club["ann"].Session, terminal, null, TimeProvider.System);
        Task<int> prompt = Task.Run(() => session.RunAsync(default));

        await club.RunAsync("club", List(club, "ann,3,a2,April"), exit: 1);

        await terminal.Screen.UntilRowAsync("'owed dismiss' ends this notice.");
        string.Concat(terminal.Screen.Rows).Should().Contain("club could not collect 3.00").And.NotContain("March");
        terminal.Type("q\r");
        (await prompt).Should().Be(0);
    }

    [Fact]
    public async Task A_failed_row_is_not_replaced_or_duplicated_under_derived_keys()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,4", "from,amount") + " --key may", exit: 1);
        await club.RunAsync("ann", "allow club 50");

        await club.RunAsync("club", List(club, "ann,1", "from,amount") + " --key may", exit: 1);
        await club.RunAsync("club", List(club, "ann,4\nann,1", "from,amount") + " --key may", exit: 1);
        await club.RunAsync("club", List(club, "ann,4", "from,amount") + " --key May", exit: 1);
        await club.RunAsync("club", List(club, "ann,4", "from,amount") + " --key june");

        (await OwedAsync(club)).Should().Be("may:ann:1 4.00");
        (await club.Site.BalancesAsync()).Should().Be("club 14.00, ann 6.00, ben 10.00");
    }

    [Fact]
    public async Task A_reused_key_is_refused_and_its_advice_replaces_the_row()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,30,k,"), exit: 1);
        await club.RunAsync("ann", "allow club 50");

        string[] reuses =
        [
            List(club, "ann,3,k,"), List(club, "ben,1,k,"), List(club, "ben,1,k", "to,amount,key", "pay"),
            "t ben 1 --key k --yes --allow-similar", "allow ann 0 --key k", "collect ann 30 June --key k",
        ];
        foreach (string reuse in reuses)
        {
            (await club.RunAsync("club", reuse, exit: 1)).Should().Contain("belongs to the unpaid 30.00 from ann");
        }

        (await OwedAsync(club)).Should().Be("k 30.00");
        await club.RunAsync("club", "owed forgive k; collect ann 3 --key corrected");
        (await club.Site.BalancesAsync()).Should().Be("club 13.00, ann 7.00, ben 10.00");
    }

    [Theory]
    [InlineData("club", "owed forgive 001", "FORGIVEN")]
    [InlineData("club", "owed paid 001", "FORGIVEN (marked as paid)")]
    [InlineData("ann", "owed pay club 001", "PAID_BEFORE")]
    public async Task A_row_that_has_ended_is_not_collected_under_a_reformatted_or_derived_key(
        string who, string ending, string status)
    {
        await using Club club = await StartAsync();
        (string keyed, string derived) = (List(club, "ann,2,001,"), List(club, "ann,3", "from,amount"));
        await club.RunAsync("club", keyed, exit: 1);
        await club.RunAsync("club", $"{derived} --key may", exit: 1);
        await club.RunAsync(who, $"{ending}; {ending}; {ending.Replace("001", "may:ann:1")}");
        await club.RunAsync("ann", "allow club 50");
        string balances = await club.Site.BalancesAsync();

        (await club.RunAsync("club", $"{keyed}; {derived} --key may")).Should().Contain($"  {status}", AtLeast.Twice());
        (await club.RunAsync("club", List(club, "ann,2,1,"), exit: 1)).Should().Contain("1 HELD");
        await club.RunAsync("club", $"{derived} --key May", exit: 1);

        (await club.Site.BalancesAsync()).Should().Be(balances);
    }

    [Fact]
    public async Task A_payer_who_has_sent_money_since_is_asked_first_and_a_list_still_names_them()
    {
        await using Club club = await StartAsync();
        string list = List(club, "ann,4,a,");
        await club.RunAsync("club", list, exit: 1);
        await club.RunAsync("ann", "t club 0.50 seeds");

        (await club.RunAsync("club", list, exit: 1)).Should().Contain("ann still owes 4.00: money was sent since");
        (await club.RunAsync("ann", "owed pay club a", exit: 1))
            .Should().ContainAll("sent club 0.50", "--allow-similar");
        await club.RunAsync("ben", "owed pay club a", exit: 1);
        await club.RunAsync("ann", "owed pay club a --allow-similar");

        (await club.RunAsync("club", "collect ann 4 --key a")).Should().Contain("paid before");
        (await club.Site.BalancesAsync()).Should().Be("club 14.50, ann 5.50, ben 10.00");
    }

    [Fact]
    public async Task A_claim_outlasts_a_dismissed_allowance_notice_and_is_announced_again_when_it_reopens()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ben,2,a,\nben,4,b,"), exit: 1);
        await club.RunAsync("ben", "owed");
        OwedOperations notices = new(club["ben"].Session);

        await notices.DismissAsync(keepsClaims: true);
        (await notices.ReadNoticesAsync()).Should().Match<OwedAnswer>(
            shown => shown.Claims.Length == 1 && shown.LowAllowances.Length == 0);
        await notices.DismissAsync();
        JsonNode paid = JsonNode.Parse(await club.RunAsync("ben", "owed pay club b", json: true))!;
        await club.RunAsync("club", $"refund {paid["index"]}");
        await club.RunAsync("ben", "owed");

        (await notices.ReadNoticesAsync()).Claims.Select(claim => claim.Key).Should().Equal("b");
    }

    [Fact]
    public async Task A_row_collected_under_a_retyped_key_is_held()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,2,Dues-1,"), exit: 1);
        await club.RunAsync("ann", "allow club 50");

        (await club.RunAsync("club", "collect ann 2 --key dues-1; collect --owed", exit: 1))
            .Should().ContainAll("resembles that of the failed row 'Dues-1'", "line 1: it seems to repeat the row");
    }

    [Fact]
    public async Task A_row_of_data_is_not_taken_for_the_headings()
    {
        await using Club club = await StartAsync();
        string columns = " --column from=ann --column amount=2 --key k";

        (await club.RunAsync("club", List(club, "ben,1", "ann,2") + columns, exit: 1))
            .Should().Contain("Add a heading row");
        (await club.RunAsync("club", List(club, "ann;10,50\nLee, Ben;12,00", "Name;Betrag"), exit: 1))
            .Should().Contain("Its headings are 'Name', 'Betrag'.");
    }

    [Fact]
    public async Task A_list_says_what_was_refunded_and_a_closing_what_was_not_collected()
    {
        await using Club club = await StartAsync();
        JsonNode paid = JsonNode.Parse(await club.RunAsync("club", "collect ben 2 --key b1", json: true))!;
        await club.RunAsync("club", $"refund {paid["index"]} 0.50");

        (await club.RunAsync("club", List(club, "ann,4,a1,\nben,2,b1,"), exit: 1))
            .Should().Contain("PAID_BEFORE (0.50 refunded)");
        await club.RunAsync("ann", "withdraw 10");
        await club.Site.Awaiting(site => site.AdminAsync("close", "ann")).Should().ThrowAsync<ApiException>()
            .WithMessage("*not closed*club could not collect 4.00 from ann*");
    }

    [Fact]
    public async Task A_program_lists_retries_and_forgives()
    {
        await using Club club = await StartAsync();
        await club.RunAsync("club", List(club, "ann,1,a1,\nann,2,a2,\nann,4,a3,\nben,9,b,"), exit: 1);
        await club.RunAsync("ann", "t club 1; allow club 50");
        await Site.QuitAsync(club["ben"]);
        await club.Site.AdminAsync("suspend", "ben");
        await SmallNetwork.UntilAsync(club["club"], process => process.Suspended.Count > 0);
        using HttpClient http = new(new HttpClientHandler
        {
            ServerCertificateCustomValidationCallback = (_, _, _, _) => true,
        });
        http.BaseAddress = club["club"].Address;
        (await http.GetAsync("/owed")).IsSuccessStatusCode.Should().BeFalse();
        http.DefaultRequestHeaders.Authorization =
            new("Bearer", File.ReadAllText(club.Site.PathOf("clients/club/token")).Trim());

        (await http.PostAsJsonAsync("/owed/collect", new { key = "a1" }))
            .StatusCode.Should().Be(HttpStatusCode.BadRequest);
        (await http.PostAsJsonAsync("/owed/forgive", new { row = "a3" })).EnsureSuccessStatusCode();
        (await CollectAsync(new { dryRun = true })).Should().Equal("HELD", "HELD", "ABORT");
        (await CollectAsync(new { strict = false })).Should().Equal("HELD", "SUCCESS", "ABORT");
        (await CollectAsync(new { row = "a1", dryRun = true })).Should().Equal("READY");
        (await http.GetStringAsync("/owed")).Should().Contain("a1").And.NotContainAny("a2", "a3");
        (await club.Site.BalancesAsync()).Should().Be("club 13.00, ann 7.00, ben 10.00");

        async Task<IEnumerable<string>> CollectAsync(object body) =>
            JsonNode.Parse(await (await http.PostAsJsonAsync("/owed/collect", body)).Content.ReadAsStringAsync())!
                ["transfers"]!.AsArray().Select(each => $"{each!["status"]}");
    }

    private static async Task<Club> StartAsync()
    {
        Club club = await Club.StartAsync("club", "ann", "ben");
        await club.RunAsync("ben", "allow club 3");
        return club;
    }

    private static string List(
        Club club, string rows, string headings = "from,amount,key,memo", string verb = "collect")
    {
        string file = club.Site.PathOf($"{Guid.NewGuid():N}.csv");
        File.WriteAllText(file, $"{headings}\n{rows}\n");
        return $"{verb} '{file}'";
    }

    private static async Task<string> OwedAsync(Club club) => string.Join(
        ", ",
        JsonNode.Parse(await club.RunAsync("club", "owed", json: true))!["owed"]!.AsArray()
            .Select(row => $"{row!["key"]} {row["amount"]}{(row["sentIn"] is null ? "" : " held")}"));
}
