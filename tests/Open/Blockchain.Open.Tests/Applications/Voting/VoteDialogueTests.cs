using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Transactions;
using Blockchain.Tests;
using Blockchain.Tests.Terminal;

namespace Blockchain.Open.Tests.Applications.Voting;

/// <summary>The voting machine: its dialogue word for word, and what becomes of votes.</summary>
[Slow]
public sealed class VoteDialogueTests : IDisposable
{
    private readonly TemporaryFolder _data = new();
    private readonly FakeNode _node = new();
    private readonly SharedWriter _output = new();
    private readonly SharedWriter _errors = new();
    private readonly CancellationTokenSource _end = new();

    public VoteDialogueTests() => _ = MineAsync();

    public void Dispose()
    {
        _end.Cancel();
        _end.Dispose();
        _data.Dispose();
        _output.Dispose();
        _errors.Dispose();
    }

    [Fact]
    public async Task The_dialogue_is_that_of_the_original()
    {
        int exitCode = await RunAsync("a\n17\nred\nd\nq\n", showsPrompts: true);

        exitCode.Should().Be(0);
        _output.ToString().ReplaceLineEndings("\n").Should().MatchRegex(
            "^Enter option \\('a' add record, 'd' display tally, 'q' quit\\): \n"
            + "Enter voter id: \nEnter choice: \nVote added: block \\d+\n"
            + "Enter option \\('a' add record, 'd' display tally, 'q' quit\\): \n"
            + "choice  votes\nred         1\n1 ballot up to block \\d+\n"
            + "Enter option \\('a' add record, 'd' display tally, 'q' quit\\): \n"
            + "voter 17: red, block \\d+, \\d+ confirmations?\n$");
        _errors.ToString().Should().BeEmpty();
    }

    [Fact]
    public async Task A_second_vote_of_a_voter_is_invalid_and_the_dialogue_goes_on()
    {
        int exitCode = await RunAsync("a 17 red\na 17 blue\na 18 blue\nd\n");

        exitCode.Should().Be(1);
        string[] lines = _output.ToString().ReplaceLineEndings("\n").Split('\n');
        lines[0].Should().StartWith("Vote added: block ");
        lines[1].Should().StartWith("Invalid/duplicate vote").And.EndWith("this voter has voted already");
        lines[2].Should().StartWith("Vote added: block ");
        lines.Should().Contain("red         1").And.Contain("blue        1");
    }

    [Fact]
    public async Task A_name_is_the_same_however_a_keyboard_composes_it()
    {
        (await RunAsync("a Jose\u0301 re\u0301d\na Jos\u00e9 blue\n")).Should().Be(1);

        _node.Ballots().Should().ContainSingle().Which.Choice.Should().Be("r\u00e9d");
        string key = new('a', 64);
        RollFile.Parse([$"Jose\u0301 {key}"], "roll").Single().Voter.Should().Be("Jos\u00e9");
    }

    [Fact]
    public async Task A_name_that_has_lost_characters_is_not_kept()
    {
        (await RunAsync("a 5 gr\ufffdn\n")).Should().Be(1);

        _output.ToString().Should().Contain("not UTF-8");
        _node.Ballots().Should().BeEmpty();
    }

    [Fact]
    public async Task A_vote_with_words_of_several_parts_keeps_them()
    {
        await RunAsync("a\nJoan of Arc\nthe red ones\nA 18 the red ones\nD\n");

        _output.ToString().Should().Contain("the red ones      2")
            .And.Contain("voter Joan of Arc: the red ones");
    }

    [Theory]
    [InlineData("x\n", "no such option: x. Enter a, d or q.")]
    [InlineData("d now\n", "no such option: d now. Enter a, d or q.")]
    [InlineData("a\n17\n", "the input ended before the vote was complete.")]
    public async Task What_is_not_understood_is_said_and_ends_with_2(string input, string expected)
    {
        (await RunAsync(input)).Should().Be(2);
        _errors.ToString().TrimEnd().Should().Be(expected);
    }

    [Theory]
    [InlineData("a\n\n")]
    [InlineData("a\n17\n\n")]
    [InlineData("a \"\" red\n")]
    public async Task An_empty_voter_or_choice_casts_nothing(string input)
    {
        (await RunAsync(input)).Should().Be(2);
        _errors.ToString().TrimEnd().Should().Be("nothing was entered, so no vote was cast.");
        _node.Ballots().Should().BeEmpty();
    }

    [Fact]
    public async Task Quotes_keep_an_id_together_and_a_semicolon_separates()
    {
        (await RunAsync("a \"Joan of Arc\" red; a '1;7' light blue # a comment\nd")).Should().Be(0);

        _node.Ballots().Select(ballot => (ballot.Voter, ballot.Choice)).Should().Equal(
            ("Joan of Arc", "red"), ("1;7", "light blue"));
    }

    [Fact]
    public async Task News_between_a_question_and_its_answer_has_a_line_of_its_own()
    {
        await using LineQueue input = new();
        Task<int> run = RunAsync(input, showsPrompts: true);
        input.Add("a 17 red");
        await UntilAsync("Vote added");
        _node.Reorganize();
        await UntilAsync("the ballot of 17 is in");
        input.Add("q");

        (await run).Should().Be(0);
        _output.ToString().ReplaceLineEndings("\n").Should().MatchRegex(
            "quit\\): \n(.*back in the mempool.*\n)?the ballot of 17 is in block \\d+ now, and counts\nvoter 17");
    }

    [Fact]
    public async Task A_damaged_key_is_told_and_the_next_voter_votes()
    {
        KeyFolder folder = new(_data.File("voters"), "voter's key");
        new VoterKeys(folder, null).Of("17");
        File.WriteAllText(folder.PathOf(folder.Names()[0]), "{\"format\":\"blockchain key\"");

        (await RunAsync("a 17 red\na 18 red\n")).Should().Be(4);

        _errors.ToString().Should().Contain("is damaged");
        _output.ToString().Should().StartWith("Vote added: block ").And.Contain("voter 18: red");
    }

    [Fact]
    public async Task A_node_that_does_not_answer_means_retry_and_the_dialogue_goes_on()
    {
        _node.IsDead = true;

        (await RunAsync("a 17 red\nd\nx\n")).Should().Be(3);

        _output.ToString().Should().Contain("Retry: nobody listens");
        _errors.ToString().Should().Contain("nobody listens").And.Contain("no such option: x");
    }

    [Fact]
    public async Task A_node_that_dies_while_a_transaction_waits_is_told_soon()
    {
        HastyTime time = new();
        Confirmation confirmation = new(_node, FakeNode.Network, time);
        _node.IsDead = true;
        Transaction.Ballot ballot = new("board", "17", "red", default, default);

        Func<Task> wait = () => confirmation.WaitAsync(ballot, 1, TimeSpan.FromHours(1), CancellationToken.None);

        (await wait.Should().ThrowAsync<TimeoutException>())
            .WithMessage("the node no longer answers (nobody listens)*");
        time.GetElapsedTime(0).Should().BeLessThan(TimeSpan.FromMinutes(1));
    }

    [Fact]
    public async Task A_ballot_that_nobody_will_put_into_a_block_is_not_waited_for()
    {
        HastyTime time = new();
        using FakeNode node = new() { Peers = 0 };
        Transaction.Ballot ballot = new("board", "17", "red", default, default);
        await node.SubmitAsync(ballot, CancellationToken.None);

        Func<Task> wait = () =>
            new Confirmation(node, FakeNode.Network, time).WaitAsync(ballot, 1, TimeSpan.FromHours(1), default);

        (await wait.Should().ThrowAsync<TimeoutException>()).WithMessage("*is not mining*blockchain node --mine*");
        time.GetElapsedTime(0).Should().BeLessThan(TimeSpan.FromMinutes(1));
    }

    // Before, one idle node beside this one was enough for a wait without a word.
    [Fact]
    public async Task A_ballot_waits_in_vain_when_other_nodes_are_there_but_none_mines()
    {
        HastyTime time = new();
        using FakeNode node = new() { Peers = 1 };
        node.Extend(1);
        Transaction.Ballot ballot = new("board", "17", "red", default, default);
        await node.SubmitAsync(ballot, CancellationToken.None);

        Func<Task> wait = () =>
            new Confirmation(node, FakeNode.Network, time).WaitAsync(ballot, 1, TimeSpan.FromHours(1), default);

        (await wait.Should().ThrowAsync<TimeoutException>()).WithMessage("*no known node is mining*--mine*");
        time.GetElapsedTime(0).Should().BeLessThan(TimeSpan.FromMinutes(1));
    }

    [Fact]
    public async Task A_ballot_that_the_next_node_does_not_have_is_sent_again()
    {
        await using LineQueue input = new();
        Task<int> run = RunAsync(input);
        input.Add("a 17 red");
        await UntilAsync("Vote added");
        _node.Lose();
        await UntilAsync("sent again");
        await UntilAsync("the ballot of 17 is in block");
        input.Add("q");

        (await run).Should().Be(0);
        _node.Ballots().Should().ContainSingle();
    }

    [Fact]
    public async Task A_ballot_that_waits_at_a_node_that_ends_counts_at_the_next_one()
    {
        using FakeNode node = new();
        VoteSession session = Session(node, TimeSpan.FromHours(1), new HastyTime());
        Task<VoteOutcome> vote = session.AddAsync("17", "red", CancellationToken.None);
        node.Lose();
        while (node.Pending.Count == 0)
        {
            await Task.Yield();
        }

        node.Mine();
        (await vote).Result.Should().Be(VoteResult.Accepted);
    }

    [Fact]
    public async Task A_node_that_cannot_take_it_now_means_retry_and_ends_with_3()
    {
        _node.Refuse = _ => FakeNode.Refusal(Refusal.PoolFull);

        (await RunAsync("a 17 red\n")).Should().Be(3);
        _output.ToString().Should().StartWith("Retry: the mempool is full");
    }

    [Fact]
    public async Task A_ballot_whose_block_is_left_goes_on_and_its_end_is_told()
    {
        await using LineQueue input = new();
        Task<int> run = RunAsync(input);
        input.Add("a 17 red");
        await UntilAsync("Vote added");
        _node.Reorganize();
        await UntilAsync("the ballot of 17");
        input.Add("q");

        (await run).Should().Be(0);
        _output.ToString().Should().MatchRegex("voter 17: red, block \\d+, \\d+ confirmations?");
    }

    [Fact]
    public async Task A_ballot_that_another_one_replaced_does_not_count_and_ends_with_1()
    {
        await using LineQueue input = new();
        Task<int> run = RunAsync(input);
        input.Add("a 17 red");
        await UntilAsync("Vote added");
        _node.Replace(
            _node.Ballots()[0].Id.ToString(), new Transaction.Ballot("board", "17", "blue", default, default));
        await UntilAsync("the ballot of 17 does not count");
        input.Add("q");

        (await run).Should().Be(1);
        _output.ToString().Should().Contain(
            "voter 17: red, does not count: another ballot of this voter was first");
    }

    [Fact]
    public async Task A_node_of_another_network_at_the_same_address_gets_no_ballot()
    {
        await using LineQueue input = new();
        Task<int> run = RunAsync(input);
        input.Add("a 17 red");
        await UntilAsync("Vote added");
        _node.NetworkId = new string('7', 64);
        _node.Lose();
        input.Add("a 18 red; q");

        (await run).Should().Be(3);
        _output.ToString().Should().Contain("Retry: the node is now on another network");
        _node.Ballots().Should().BeEmpty();
    }

    [Fact]
    public async Task A_ballot_that_is_replaced_just_before_the_end_is_not_listed_as_counted()
    {
        await using LineQueue input = new();
        Task<int> run = RunAsync(input);
        input.Add("a 17 red");
        await UntilAsync("Vote added");
        _node.Replace(
            _node.Ballots()[0].Id.ToString(), new Transaction.Ballot("board", "17", "blue", default, default));
        input.Add("q");

        (await run).Should().Be(1);
        _output.ToString().Should().Contain("voter 17: red, does not count");
    }

    [Fact]
    public async Task Json_is_an_object_for_each_answer()
    {
        (await RunAsync("a 17 red\na 17 red\nd\nx\n", asJson: true)).Should().Be(1);

        string[] lines = _output.ToString().ReplaceLineEndings("\n").TrimEnd().Split('\n');
        lines[0].Should().StartWith(
            "{\"command\":\"add\",\"voter\":\"17\",\"choice\":\"red\",\"result\":\"accepted\",");
        lines[1].Should().Contain("\"result\":\"invalid\"").And.Contain("\"reason\":\"");
        lines[2].Should().StartWith(
            "{\"command\":\"tally\",\"election\":\"board\",\"tally\":{\"red\":1},\"ballots\":1");
        lines[3].Should().StartWith("{\"type\":\"").And.Contain("no such option: x");
        lines[4].Should().StartWith("{\"event\":\"ballot\"").And.Contain("\"state\":\"counted\"");
    }

    [Fact]
    public async Task Each_voter_has_a_key_that_stays_the_same()
    {
        await RunAsync("a 17 red\na 18 red\n");
        Transaction.Ballot[] first = [.. _node.Ballots()];
        KeyFolder folder = new(_data.File("voters"), "voter's key");

        first.Select(ballot => ballot.Key).Should().OnlyHaveUniqueItems();
        new VoterKeys(folder, null).Of("17").PublicKey.Should().Be(first[0].Key);
        folder.Names().Should().HaveCount(2);
    }

    [Theory]
    [InlineData("17", "line 1: expected a voter id")]
    [InlineData("# nobody\n\n", "has no voter")]
    [InlineData("J\ufffdrg 00", "line 1: it is not UTF-8")]
    [InlineData("17 00", "line 1: expected a voter id")]
    public void A_roll_that_is_not_one_is_refused_with_the_line(string text, string expected)
    {
        Action parse = () => RollFile.Parse(text.Split('\n'), "roll.txt");

        parse.Should().Throw<CliException>().WithMessage($"*{expected}*").Which.ExitCode.Should().Be(2);
    }

    [Fact]
    public void A_roll_has_a_voter_a_line()
    {
        string key = new('a', 64);

        RollFile.Parse([$"17 {key}", string.Empty, "# more", $"Joan of Arc\t{key} "], "roll")
            .Should().SatisfyRespectively(
            first => first.Voter.Should().Be("17"),
            second => second.Voter.Should().Be("Joan of Arc"));
        Action twice = () => RollFile.Parse([$"17 {key}", $"17 {key}"], "roll");
        Action tooMany = () => RollFile.Parse(
            Enumerable.Range(0, OpenLimits.Roll + 1).Select(number => $"{number} {key}"), "roll");
        twice.Should().Throw<CliException>().WithMessage("*line 2*is already on the roll*");
        tooMany.Should().Throw<CliException>().WithMessage("*at most*");
    }

    private async Task MineAsync()
    {
        while (!_end.IsCancellationRequested)
        {
            await Task.Delay(20);
            if (_node.Pending.Count > 0)
            {
                _node.Mine();
            }
        }
    }

    private async Task<int> RunAsync(string input, bool showsPrompts = false, bool asJson = false)
    {
        using StringReader reader = new(input);
        return await RunAsync(reader, showsPrompts, asJson);
    }

    private Task<int> RunAsync(TextReader input, bool showsPrompts = false, bool asJson = false)
    {
        VoteSession session = Session(_node, TimeSpan.FromSeconds(30), TimeProvider.System);
        LineConsole console = new(input, _output, _errors, showsPrompts);
        return new VoteDialogue(session, console, asJson).RunAsync(_end.Token);
    }

    private VoteSession Session(FakeNode node, TimeSpan timeout, TimeProvider time) => new(
        node, new NetworkPin(), new VoterKeys(new KeyFolder(_data.File("voters"), "voter's key"), null),
        new VoteOptions("board", 1, timeout, _data.Path, null),
        new OutboxContext(_data.Path, _errors.WriteLine) { Time = time });

    private async Task UntilAsync(string text)
    {
        using CancellationTokenSource patience = new(TimeSpan.FromSeconds(30));
        while (!_output.ToString().Contains(text, StringComparison.Ordinal))
        {
            await Task.Delay(20, patience.Token);
        }
    }
}
