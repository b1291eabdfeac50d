using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.Open.Node.Http;

namespace Blockchain.IntegrationTests.Open;

/// <summary>An election as a class holds it. Each machine has its own data folder, node and `vote`.</summary>
public sealed class ClassElectionTests : IAsyncLifetime
{
    private static readonly string[] Miner = ["--start-bits", "207fffff", "--window", "0", "--mine", "--slow", "200ms"];
    private readonly string _tracker = $"127.0.0.1:{Ports.Free()}";
    private readonly List<ProcessRunner> _processes = [];
    private readonly List<Machine> _machines = [];

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_processes.Select(process => process.DisposeAsync().AsTask()));
        _machines.ForEach(machine => machine.Api.Dispose());
        _machines.ForEach(machine => machine.Data.Dispose());
    }

    [Fact]
    public async Task Every_added_vote_is_in_the_final_tally_or_its_voter_was_told_otherwise()
    {
        (Machine teacher, Machine ann, Machine ben, Machine cy) = (Add(), Add(), Add(), Add());
        await StartInWrongOrderAsync(teacher, ann);
        ProcessRunner bensNode = await StartNodeAsync(ben);
        ProcessRunner cysNode = await StartNodeAsync(cy, "--mine", "--slow", "2s");
        RunResult opened = await ProcessRunner.RunAsync(
            teacher.Data, "vote", "open", "--election", "board", "--choices", "red,blue", "--json");
        await AgreeAsync();
        string[] vote = ["vote", "--election", "board", "--json", "--election-id", $"{Json(opened.Output)["id"]}"];
        ProcessRunner[] voters = [Start(ann, vote), Start(ben, vote), Start(cy, vote)];
        (await CastAsync(voters[0], "ann red")).Should().Be("accepted");
        (await CastAsync(voters[1], "ben blue")).Should().Be("accepted");

        bensNode.Kill();
        await bensNode.WaitForExitAsync();
        (await CastAsync(voters[1], "bea blue")).Should().Be("retry");
        await StartNodeAsync(ben);
        await AgreeAsync();
        (await CastAsync(voters[1], "bea blue")).Should().Be("accepted");

        await cysNode.SendLineAsync("cut");
        await UntilAsync(async () => (await cy.InfoAsync()).Peers == 0, "cy is partitioned");
        (await CastAsync(voters[2], "cy red")).Should().Be("accepted");
        (await CastAsync(voters[2], "dan blue")).Should().Be("accepted");
        (await CastAsync(voters[0], "dan red")).Should().Be("accepted");
        await UntilAsync(async () => (await teacher.InfoAsync()).Height > (await cy.InfoAsync()).Height + 5, "a lead");
        await cysNode.SendLineAsync("join");
        await AgreeAsync();

        List<string> reversed = [];
        foreach (ProcessRunner voter in voters)
        {
            reversed.AddRange(await QuitAndFindReversedAsync(voter, teacher));
        }

        reversed.Should().Equal("dan blue: another ballot of this voter was first");
        foreach (Machine machine in _machines)
        {
            (await machine.Api.GetElectionAsync("board", default)).Tally
                .Should().Equal(new TallyDto("red", 3), new TallyDto("blue", 2));
        }
    }

    [Fact]
    public async Task After_its_node_has_died_a_new_vote_command_starts_no_other_network()
    {
        Machine machine = Add();
        ProcessRunner node = await StartNodeAsync(machine, Miner);
        node.Kill();
        await node.WaitForExitAsync();

        RunResult vote = await ProcessRunner.RunAsync(machine.Data, "vote", "--election", "board", "-c", "a ann red");

        vote.ExitCode.Should().Be(3, vote.ToString());
        vote.Errors.Should().Contain("the last one was on network 'class'");
    }

    // A student's node and ballot come first, then the tracker, and the teacher's node last.
    private async Task StartInWrongOrderAsync(Machine teacher, Machine student)
    {
        await StartNodeAsync(student);
        ProcessRunner early = Start(student, "vote", "--election", "board");
        await early.SendLineAsync("a ann red");
        await early.WaitForOutputAsync("Vote accepted, but not yet in a block");
        await Start(teacher, "tracker", "--listen", _tracker, "--json", "--with-parent")
            .WaitForOutputAsync("listening");
        await StartNodeAsync(teacher, Miner);

        await early.WaitForErrorAsync("where nothing sent before counts");
        early.CloseInput();
        (await early.WaitForExitAsync()).ExitCode.Should().Be(3);
    }

    private static async Task<List<string>> QuitAndFindReversedAsync(ProcessRunner voter, Machine judge)
    {
        await voter.SendLineAsync("q");
        JsonNode[] lines = [.. (await voter.WaitForExitAsync()).Lines.Select(Json)];
        List<string> reversed = [];
        foreach (JsonNode added in lines.Where(line => $"{line["result"]}" == "accepted"))
        {
            JsonNode last = lines.Last(line => $"{line["txid"]}" == $"{added["txid"]}");
            BallotDto counted = await judge.Api.GetBallotAsync("board", $"{added["voter"]}", default);
            bool counts = counted.Txid == $"{added["txid"]}" && counted.Confirmations > 0;
            $"{last["state"]}".Should().Be(counts ? "counted" : "replaced", $"{added}");
            reversed.AddRange(counts ? [] : [$"{added["voter"]} {added["choice"]}: {last["reason"]}"]);
        }

        return reversed;
    }

    private static async Task<string> CastAsync(ProcessRunner voter, string ballot)
    {
        await voter.SendLineAsync($"a {ballot}");
        return $"{Json(await voter.WaitForOutputAsync("\"command\":\"add\""))["result"]}";
    }

    private static JsonNode Json(string line) => JsonNode.Parse(line)!;

    private static Task<TimeSpan> UntilAsync(Func<Task<bool>> holds, string what) =>
        Conditions.UntilAsync(holds, what, ProcessRunner.Patience);

    private Task<TimeSpan> AgreeAsync() => UntilAsync(
        async () =>
        {
            NodeInfoDto[] infos = await Task.WhenAll(_machines.Select(machine => machine.InfoAsync()));
            return infos.All(info => info.Tip == infos[0].Tip && info.Pending == 0);
        },
        "one tip, and an empty mempool");

    private Machine Add()
    {
        string address = $"127.0.0.1:{Ports.Free()}";
        _machines.Add(new Machine(new TempFolder(), address, NodeRest.Connect(new Uri($"http://{address}"))));
        return _machines[^1];
    }

    private ProcessRunner Start(Machine machine, params string[] arguments)
    {
        _processes.Add(ProcessRunner.Start(machine.Data, arguments));
        return _processes[^1];
    }

    private async Task<ProcessRunner> StartNodeAsync(Machine machine, params string[] options)
    {
        ProcessRunner node = Start(
            machine,
            [
                "node", "--network", "class", "--listen", machine.Address, "--tracker", $"http://{_tracker}",
                "--commands", "--json", .. options,
            ]);
        await node.WaitForOutputAsync("listening");
        return node;
    }

    private sealed record Machine(TempFolder Data, string Address, INodeApi Api)
    {
        public Task<NodeInfoDto> InfoAsync() => Api.GetInfoAsync(default);
    }
}
