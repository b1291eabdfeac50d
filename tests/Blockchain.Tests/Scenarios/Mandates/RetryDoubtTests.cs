namespace Blockchain.Tests.Scenarios.Mandates;

/// <summary>A single collection of 4.50 fails, and its payer then sends money by hand.</summary>
[Slow]
public sealed class RetryDoubtTests
{
    [Theory]
    [InlineData("dues", "t club 5 Dues", true)]
    [InlineData("May dues", "t club 5 'May  dues '", true)]
    [InlineData("dues", "t club 5 shirt", false)]
    [InlineData("dues", "t club 3 dues; t club 2 dues", false)]
    [InlineData("", "t club 5", false)]
    public async Task A_transfer_that_covers_it_and_has_its_memo_holds_it(string memo, string sent, bool isHeld)
    {
        await using Club club = await StartAsync(memo, sent);

        (await club.RunAsync("club", Retry(memo), exit: 1)).Contains("add --allow-similar").Should().Be(!isHeld);
        string output = await club.RunAsync("club", $"{Retry(memo)} --allow-similar", isHeld ? 1 : 0, json: true);

        output.Should().Contain(isHeld ? "collection-held" : "warning: this may have been paid by hand");
        (await club.Site.BalancesAsync()).Should().EndWith(isHeld ? "ann 5.00" : "ann 0.50");
    }

    [Fact]
    public async Task A_program_can_waive_the_hold_and_its_collection_without_a_key_leaves_no_debt()
    {
        await using Club club = await StartAsync("dues", "t club 1");

        (await club.Api("club").CollectAsync(new("ann", "99"), null)).Status.Should().Be("ABORT");
        (await club.Api("club").CollectAsync(new("ann", "4.50", "dues") { Strict = false }, "may")).Status
            .Should().Be("SUCCESS");

        (await club.RunAsync("club", "owed")).Should().NotContain("99.00");
    }

    [Fact]
    public async Task Any_other_transfer_is_a_question()
    {
        await using Club club = await StartAsync("dues", "t club 1");

        foreach (string option in (string[])["", "--yes", "--dry-run"])
        {
            (await club.RunAsync("club", $"{Retry("dues")} {option}", exit: 1, json: true))
                .Should().ContainAll("collection-held", "ann has sent you 1.00");
        }

        (await club.Api("club").Awaiting(api => api.CollectAsync(new("ann", "4.50", "dues"), "may"))
            .Should().ThrowAsync<Refit.ApiException>()).Which.Content.Should().Contain("collection-held");
        (await club.RunAsync("club", Retry("dues"), exit: 1, answer: "n"))
            .Should().Match("warning: this may have been paid by hand*4.50*anyway?*not confirmed*");
        (await club.RunAsync("club", "collect ann 1 --key june", answer: "n")).Should().NotContain("anyway?");
        await club.RunAsync("club", Retry("dues"), answer: "y");

        (await club.Site.BalancesAsync()).Should().EndWith("ann 3.50");
    }

    [Theory]
    [InlineData("collect --owed may", "ann 4.50")]
    [InlineData("owed paid may; collect ann 3.50 --key rest", "ann 5.50")]
    public async Task Each_way_out_of_the_question_collects_once(string advised, string balance)
    {
        await using Club club = await StartAsync("dues", "t club 1");
        (await club.RunAsync("club", Retry("dues"), exit: 1)).Should().ContainAll("owed paid KEY", "--owed KEY");

        await club.RunAsync("club", advised);
        await club.TryAsync("club", $"{Retry("dues")} --allow-similar");

        (await club.Site.BalancesAsync()).Should().EndWith(balance);
    }

    [Theory]
    [InlineData("t club 4.50")]
    [InlineData("t club 4.60 dues")]
    public async Task Raising_the_amount_does_not_get_around_a_payment_of_the_original(string sent)
    {
        await using Club club = await StartAsync("dues", sent);
        string list = club.Site.PathOf("dues.csv");
        await File.WriteAllTextAsync(list, "from,amount,key\nann,5.00,may\n");

        foreach (string raised in (string[])["collect ann 5 --key may", $"collect '{list}'"])
        {
            (await club.RunAsync("club", raised, exit: 1)).Should().Match("*unpaid 4.50*sent since may have paid*");
        }
    }

    [Fact]
    public async Task It_is_not_collected_once_it_is_forgiven()
    {
        await using Club club = await StartAsync("dues", "t club 1");

        (await club.RunAsync("club", $"owed forgive may; {Retry("dues")}", exit: 1)).Should().Contain("was forgiven");
    }

    private static string Retry(string memo) => $"collect ann 4.50 {memo} --key may";

    private static async Task<Club> StartAsync(string memo, string sent)
    {
        Club club = await Club.StartAsync("club", "ann");
        await club.RunAsync("ann", "allow club 0");
        await club.RunAsync("club", Retry(memo), exit: 1);
        await club.RunAsync("ann", $"{sent}; allow club 50");
        return club;
    }
}
