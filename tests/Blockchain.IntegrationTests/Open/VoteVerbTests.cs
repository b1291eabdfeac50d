using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Open;

/// <summary>`vote` at a terminal, from a pipe and with -c.</summary>
public sealed class VoteVerbTests(OpenNodeFixture node) : IClassFixture<OpenNodeFixture>
{
    private const string Option = "Enter option ('a' add record, 'd' display tally, 'q' quit): ";

    [TerminalFact]
    public async Task At_a_terminal_the_dialogue_is_that_of_the_original()
    {
        await using PseudoTerminal vote = PseudoTerminal.Start(
            node.Data, "xterm", "vote", "--node", node.Url, "--election", "board");
        await LineAsync(vote, Option);
        await vote.TypeAsync("a\r");
        await LineAsync(vote, "Enter voter id: ");
        await vote.TypeAsync("17\r");
        await LineAsync(vote, "Enter choice: ");
        await vote.TypeAsync("red\r");
        await vote.Screen.UntilRowAsync("Vote added: block ");
        await vote.TypeAsync("a\r17\rblue\r");
        await vote.Screen.UntilRowAsync("Pasted 3 lines");
        await LineAsync(vote, Option + "a");
        await vote.TypeAsync("\r");
        await LineAsync(vote, "Enter voter id: 17");
        await vote.TypeAsync("\r");
        await LineAsync(vote, "Enter choice: blue");
        await vote.TypeAsync("\r");
        await vote.Screen.UntilRowAsync("Invalid/duplicate vote");
        await vote.TypeAsync("d\r");
        await vote.Screen.UntilRowAsync("red         1");
        await vote.TypeAsync("q\r");

        (await vote.WaitForExitAsync()).Should().Be(1, "one of the two votes was no vote");
        vote.Screen.Rows.Should().ContainMatch("voter 17: red, block *");
    }

    [TerminalFact]
    public async Task A_look_alike_is_refused_in_a_script_and_asked_about_at_a_terminal()
    {
        string[] vote = ["vote", "--node", node.Url, "--election", "look-alikes"];
        await node.RunAsync([.. vote, "-c", "a Ann red"]);

        (await ProcessRunner.RunAsync(node.Data, "a ann red\ny\n", vote)).ExitCode.Should().Be(1);
        await node.RunAsync([.. vote, "-c", "a Bob Red", "--allow-similar"]);
        await using PseudoTerminal person = PseudoTerminal.Start(node.Data, "xterm", vote);
        await LineAsync(person, Option);
        await person.TypeAsync("a ann red\r");
        await LineAsync(person, "Cast this ballot anyway? [y/N] ");
        await person.TypeAsync("y\r");

        await person.Screen.UntilRowAsync("Vote added: block ");
    }

    [Fact]
    public async Task Without_a_node_the_vote_starts_one_that_mines()
    {
        using TempFolder data = new();
        string election = Guid.NewGuid().ToString("n");

        RunResult result = await InProcess.RunAsync(data, "vote", "--election", election, "-c", "a 17 red; d");

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines.Should().ContainMatch("Vote added: block *").And.Contain("red         1");
    }

    [Fact]
    public async Task Names_with_a_slash_are_tallied_and_differ_from_their_escaped_form()
    {
        RunResult slash = await node.AskAsync("vote", "--election", "board-2026/27", "-c", "a 4/b red; d");
        RunResult escaped = await node.AskAsync("vote", "--election", "board-2026%2F27", "-c", "d");
        using HttpClient http = new() { BaseAddress = new Uri(node.Url) };

        slash.Lines.Should().Contain("red         1");
        escaped.Output.Should().Contain("No votes yet");
        (await http.GetStringAsync("/elections/board-2026%2F27/ballots/4%2fb")).Should().Contain("\"red\"");
    }

    [Fact]
    public async Task A_newline_in_a_record_cannot_forge_an_output_line()
    {
        await node.AskAsync("record", "add", "first\n   99  forged");

        (await node.AskAsync("record", "list")).Lines.Should().ContainMatch(@"*first\n   99  forged");
    }

    [Theory]
    [InlineData("""{"a":"\ud800"}""")]
    [InlineData("""{"\ud800":1}""")]
    public async Task A_record_with_an_escaped_lone_surrogate_is_listed_as_text(string text)
    {
        await node.AskAsync("record", "add", text);

        (await node.AskAsync("record", "list")).Output.Should().Contain(text);
    }

    [Fact]
    public async Task From_a_pipe_the_questions_are_asked_too_and_with_c_they_are_not()
    {
        RunResult piped = await ProcessRunner.RunAsync(
            node.Data, "a\nalice\ngreen\nd\nq\n", ["vote", "--node", node.Url, "--election", "piped"]);
        RunResult commands = await node.AskAsync("vote", "--election", "piped", "-c", "a bob blue; a bob blue; d");

        piped.ExitCode.Should().Be(0, piped.ToString());
        piped.Output.Should().Contain(Option.TrimEnd()).And.Contain("Enter voter id:").And.Contain("Enter choice:")
            .And.Contain("Vote added: block ").And.Contain("green       1");
        commands.ExitCode.Should().Be(1, commands.ToString());
        commands.Output.Should().NotContain("Enter ").And.Contain("Invalid/duplicate vote")
            .And.Contain("blue        1").And.Contain("green       1");
    }

    [Fact]
    public async Task A_key_for_an_id_that_no_roll_accepts_comes_with_a_warning()
    {
        RunResult result = await node.RunAsync("vote", "key", new string('x', 65));

        result.ExitCode.Should().Be(0, result.ToString());
        result.Errors.Should().StartWith("Warning: this id cannot be on a roll: a voter's id has 1 to 64");
    }

    [Fact]
    public async Task An_election_with_choices_and_a_roll_takes_no_others()
    {
        string roll = Path.Combine(node.Data.Path, "roll.txt");
        RunResult[] keys = [await node.RunAsync("vote", "key", "1"), await node.RunAsync("vote", "key", "2")];
        await File.WriteAllLinesAsync(roll, keys.Select(key => key.Output));
        RunResult opened = await node.AskAsync(
            "vote", "open", "--election", "closed", "--choices", "yes,no", "--roll", roll);
        opened.ExitCode.Should().Be(0, opened.ToString());
        opened.Lines.Should().ContainSingle().Which.Should().StartWith("election closed is open: block ");
        opened.Errors.Should().Contain("--election-id ").And.Contain("2 voters on the roll; 2 choices: yes, no");

        RunResult votes = await node.AskAsync(
            "vote", "--election", "closed", "-c", "a 1 yes; a 2 maybe; a 3 yes; d");
        RunResult again = await node.AskAsync("vote", "open", "--election", "closed");

        votes.ExitCode.Should().Be(1, votes.ToString());
        votes.Lines[0].Should().StartWith("Vote added: block ");
        votes.Lines[1].Should().Contain("the election does not have this choice");
        votes.Lines[2].Should().Contain("this voter is not on the roll of the election");
        votes.Output.Should().MatchRegex("yes +1\nno +0\n1 of 2 voters has voted up to block ");
        again.ExitCode.Should().Be(1, again.ToString());
        again.Errors.Should().Contain("choose another name");
    }

    [Fact]
    public async Task Records_and_messages_are_signed_with_the_wallet_and_stand_on_the_chain()
    {
        string file = Path.Combine(node.Data.Path, "lamp.json");
        await File.WriteAllTextAsync(file, "{\n  \"lamp\": \"on\"\n}");
        RunResult added = await InProcess.RunAsync(node.Data, "record", "add", "@" + file);
        RunResult listed = await InProcess.RunAsync(node.Data, "record", "list", "--json");
        RunResult sent = await InProcess.RunAsync(node.Data, "message", "send", "hello");
        RunResult again = await InProcess.RunAsync(node.Data, "message", "send", "hello");

        added.Output.Should().StartWith("Record added: block ", added.ToString());
        listed.Output.Should().EndWith(",\"data\":{\"lamp\":\"on\"}}", listed.ToString());
        sent.Output.Should().EndWith(" has the message", sent.ToString());
        again.Should().Be(sent, "the same text stands once, and who asks again loses nothing");
    }

    [TerminalFact]
    public async Task A_passphrase_is_asked_for_and_never_shown()
    {
        await using PseudoTerminal made = PseudoTerminal.Start(node.Data, "xterm", "wallet", "new", "--name", "hidden");
        await LineAsync(made, "New passphrase of wallet hidden: ");
        await made.TypeAsync("swordfish\r");
        await LineAsync(made, "Repeat the passphrase: ");
        await made.TypeAsync("swordfish\r");

        (await made.WaitForExitAsync()).Should().Be(0);
        made.Screen.Raw.Should().NotContain("swordfish").And.Contain(", encrypted");
    }

    private static Task LineAsync(PseudoTerminal terminal, string end) => terminal.Screen.UntilAsync(
        screen => screen.Line.EndsWith(end + "|", StringComparison.Ordinal), $"'{end}'");
}
