using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Transactions;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Applications.Voting;

/// <summary>Voting through a real node: replaced elections, reversed ballots and mistyped names.</summary>
public sealed class ElectionTests : IAsyncLifetime
{
    private readonly TemporaryFolder _data = new();
    private ScriptedChain _chain = null!;

    public async ValueTask InitializeAsync() => _chain = await ScriptedChain.StartAsync(_data.Path);

    public async ValueTask DisposeAsync()
    {
        await _chain.DisposeAsync();
        _data.Dispose();
    }

    [Theory]
    [InlineData(false, "was never opened")]
    [InlineData(true, "has the ID")]
    public async Task A_machine_that_saw_the_opening_refuses_the_election_that_replaced_it(bool isOpened, string why)
    {
        Transaction.Election opening = _chain.Opening("red", "blue");
        await _chain.MineAsync(opening);
        (await VoteAsync("d")).Code.Should().Be(0);
        Transaction other = isOpened ? _chain.Opening("green") : _chain.Ballot("ben", "green");
        await _chain.ReorganizeAsync(0, other);

        Run vote = await VoteAsync("a ann green");
        Run tally = await VoteAsync("d");

        vote.Should().Match<Run>(run => run.Code == 1 && run.Output.Contains($"opened as {opening.Id}: it {why}"));
        tally.Should().Match<Run>(run => run.Code == 1 && run.Output == "" && run.Errors.Contains("no tally"));
        vote.Output.Should().Contain("To forget the ID, delete");
        (await VoteAsync("a ann green", id: new string('7', 64))).Output.Should().EndWith("for its --election-id");
        (await _chain.Api.GetElectionAsync("board", default)).Voters.Should().NotContain("ann");
        (await VoteAsync("d", id: $"{other.Id}")).Code.Should().Be(isOpened ? 0 : 1, "a given ID takes precedence");
    }

    [Fact]
    public async Task With_an_ID_no_ballot_is_cast_before_the_opening_arrives()
    {
        Transaction.Election opening = _chain.Opening("red");

        Run early = await VoteAsync("a ann red", id: $"{opening.Id}");
        await _chain.MineAsync(opening);
        Run later = await VoteAsync("a ann red", id: $"{opening.Id}");

        early.Code.Should().Be(3);
        early.Output.Should().StartWith("Retry: the node does not have the opening").And.NotContain("delete");
        later.Output.Should().StartWith("Vote added");
    }

    [Fact]
    public async Task A_ballot_that_is_mined_again_in_another_election_is_reported_as_such()
    {
        await _chain.MineAsync(_chain.Opening("red"));
        VoteSession session = Session("board", null, TextWriter.Null);
        await _chain.MineUntilAsync(session.AddAsync("ann", "red", default));
        await _chain.ReorganizeAsync(0, _chain.Ballot("ben", "green"), session.Cast[0].Transaction);

        List<CastBallot> moved = [];
        await session.LookAsync(moved.Add, default);

        moved.Should().ContainSingle().Which.Reason.Should().Contain("is not the one opened as");
        const string Fate = "does not count in the election that was opened, and may be counted in the other one";
        VoteText.Describe(moved[0]).Should().StartWith($"the ballot of ann {Fate}");
        VoteText.DescribeFinal(moved[0]).Should().StartWith($"voter ann: red, {Fate}");
    }

    [Theory]
    [InlineData("ballot", "another ballot of this voter was first")]
    [InlineData("opening", "the election does not have this choice")]
    public async Task The_next_command_reports_a_reversed_ballot_once(string winner, string reason)
    {
        await VoteAsync("a ann red");
        (await VoteAsync("d")).Errors.Should().BeEmpty();
        await _chain.ReorganizeAsync(0, winner == "ballot" ? _chain.Ballot("ann", "blue") : _chain.Opening("blue"));

        (await VoteAsync("d")).Errors.Should().Be(
            $"Warning: the ballot of ann for red was in block 1, but is no longer confirmed: {reason}.");
        (await VoteAsync("d")).Errors.Should().BeEmpty();
    }

    [Theory]
    [InlineData("q")]
    [InlineData("d; d; q")]
    public async Task A_running_command_reports_a_reversal_of_an_earlier_ballot_once(string commands)
    {
        await VoteAsync("a ann red");
        using StringWriter output = new();
        using LateInput input = new(commands, () => _chain.ReorganizeAsync(0));
        LineConsole console = new(input, output, output, showsPrompts: false);

        int code = await new VoteDialogue(Session("board", null, output), console, asJson: false).RunAsync(default);

        code.Should().Be(0);
        $"{output}".Should().StartWith("Warning: the ballot of ann for red was in block 1")
            .And.Contain("Warning", Exactly.Once());
    }

    [Fact]
    public async Task An_unreadable_ID_stops_the_vote_unless_one_is_given()
    {
        Transaction.Election opening = _chain.Opening("red");
        await _chain.MineAsync(opening);
        await VoteAsync("d");
        string file = Directory.GetFiles(_data.File("elections"), "*", SearchOption.AllDirectories).Single();
        using FileStream held = File.Open(file, FileMode.Open, FileAccess.ReadWrite, FileShare.None);

        (await VoteAsync("a ann red")).Output.Should().StartWith("Retry: cannot read the election's ID");
        (await VoteAsync("a ann red", id: $"{opening.Id}")).Output.Should().StartWith("Vote added");
    }

    [Fact]
    public async Task A_pending_ballot_shows_in_the_tally_and_cannot_be_cast_twice()
    {
        await VoteAsync("a ann red");
        await _chain.ReorganizeAsync(0);
        VoteSession session = Session("board", null, TextWriter.Null);

        (await session.AddAsync("ann", "red", default)).Reason.Should().Be("this voter has voted already");
        VoteText.Describe(await session.TallyAsync(default))
            .Should().Equal("1 ballot unconfirmed, none counted yet");
    }

    [Slow]
    [Theory]
    [InlineData("Board", true)]
    [InlineData("baord", true)]
    [InlineData("boards", true)]
    [InlineData("bo ard\u200b", true)]
    [InlineData("board", false)]
    [InlineData("colors", false)]
    public async Task A_script_cannot_vote_in_a_mistyped_election(string name, bool isRefused)
    {
        await _chain.MineAsync(_chain.Opening("red"));

        Run first = await VoteAsync("a ann red", name, answers: "--allow-similar");
        Run second = await VoteAsync("a ben red", name, answers: "--yes");

        (first.Code, second.Code).Should().Be((isRefused ? 1 : 0, 0));
        first.Output.Should().Match(isRefused ? "No vote was cast.*separate from 'board'.*add --yes." : "Vote added*");
        (await _chain.Api.GetElectionAsync(name, default)).Ballots.Should().Be(isRefused ? 1 : 2);
    }

    [Theory]
    [InlineData(false, "board2", 0)]
    [InlineData(true, "board2", 1)]
    [InlineData(false, "bord", 1)]
    public async Task A_number_starts_another_election_unless_the_first_was_opened(bool isOpened, string name, int code)
    {
        await _chain.MineAsync(isOpened ? _chain.Opening("red") : _chain.Ballot("ben", "red"));

        (await VoteAsync("a ann red", name)).Code.Should().Be(code);
    }

    [Fact]
    public async Task A_ballot_for_an_election_of_another_network_is_refused()
    {
        new ElectionPin(_data.Path, "board", null).Remember(FakeNode.Network, new string('7', 64));

        (await VoteAsync("a ann red")).Output.Should().StartWith(
            "No vote was cast. This machine saw 'board' opened, but network 'node tests' does not have it.");
    }

    [Fact]
    public async Task A_script_cannot_cast_look_alikes_and_casts_the_rest()
    {
        Run run = await VoteAsync("a ann red; a Ann red; a ann\u200b Red; a anne red", answers: "--yes");

        run.Code.Should().Be(1);
        run.Output.Split('\n')[1..3].Should().Equal(
            "No vote was cast. Voter 'Ann' looks like 'ann', who has voted already. If the names are meant to differ, "
                + "add --allow-similar.",
            @"No vote was cast. Voter 'ann\u200b' looks like 'ann', who has voted already. Choice 'Red' looks like "
                + "'red', but would be counted separately. If the names are meant to differ, add --allow-similar.");
        (await _chain.Api.GetElectionAsync("board", default)).Voters.Should().BeEquivalentTo("ann", "anne");
    }

    [Theory]
    [InlineData("y", "", 0)]
    [InlineData("", "", 1)]
    [InlineData("q", "--strict", 1)]
    public async Task A_person_is_asked_about_a_look_alike(string next, string option, int code)
    {
        Run run = await VoteAsync($"a ann red\na Ann red\n{next}\n", answers: option, isAttended: true);

        run.Code.Should().Be(code);
        run.Errors.Should().Be(option is "" ? "Warning: Voter 'Ann' looks like 'ann', who has voted already." : "");
        (await _chain.Api.GetElectionAsync("board", default)).Ballots.Should().Be(2 - code);
    }

    [Fact]
    public async Task Allowed_look_alikes_get_a_note_in_the_tally()
    {
        Run run = await VoteAsync("a ann red; a Ann red; a ann\u200b Red; a anne red; d", answers: "--allow-similar");

        run.Code.Should().Be(0);
        run.Output.Should().Contain("these choices look alike, but are counted separately: 'red', 'Red'\n")
            .And.Contain(@"these voters look alike, but are counted separately: 'ann', 'Ann', 'ann\u200b'" + "\n");
        VoteText.ToJson("board", await _chain.Api.GetElectionAsync("board", default))
            .Should().Contain("\"lookalikes\":[{\"choices\":[\"red\",\"Red\"]},{\"voters\":[\"ann\",\"Ann\",");
    }

    private VoteSession Session(string election, string? id, TextWriter errors) => new(
        _chain.Api, new NetworkPin(), new VoterKeys(new KeyFolder(_data.File("voters"), "voter's key"), null),
        new VoteOptions(election, 1, TimeSpan.FromSeconds(30), _data.Path, id),
        new OutboxContext(_data.Path, errors.WriteLine));

    private async Task<Run> VoteAsync(
        string commands, string election = "board", string? id = null, string answers = "", bool isAttended = false)
    {
        using StringReader input = new(commands);
        using StringWriter output = new() { NewLine = "\n" };
        using StringWriter errors = new() { NewLine = "\n" };
        LineConsole console = new(input, output, errors, showsPrompts: false);
        VoteDialogue dialogue =
            new(Session(election, id, errors), console, asJson: false) { Answers = [answers], IsAttended = isAttended };
        int code = await _chain.MineUntilAsync(dialogue.RunAsync(default));
        return new Run(code, output.ToString().TrimEnd(), errors.ToString().TrimEnd());
    }

    private sealed record Run(int Code, string Output, string Errors);

    private sealed class LateInput(string line, Func<Task> before) : TextReader
    {
        public override async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
        {
            await before();
            return line;
        }
    }
}
