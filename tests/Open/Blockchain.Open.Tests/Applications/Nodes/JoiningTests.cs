using System.Collections.Concurrent;
using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Node.Store;
using Blockchain.Open.Node.Web;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Blockchain.Open.Tests.Applications.Nodes;

/// <summary>Which consensus parameters a node ends up with, whatever the order in which nodes start.</summary>
[Slow]
public sealed class JoiningTests : IAsyncLifetime
{
    private static readonly NetworkParameters Guessed = NetworkParameters.Open("class");
    private static readonly NetworkParameters Chosen = NetworkParameters.Test with { Name = "class" };
    private readonly TemporaryFolder _data = new();
    private readonly TrackerHost _tracker = TrackerHost.Build(new TrackerOptions { Listen = "127.0.0.1:0" });
    private readonly ConcurrentQueue<string> _told = new();

    public async ValueTask InitializeAsync() => await _tracker.StartAsync(default);

    public async ValueTask DisposeAsync()
    {
        await _tracker.DisposeAsync();
        _data.Dispose();
    }

    [Fact]
    public async Task An_early_node_adopts_the_chosen_parameters_while_it_runs_and_names_what_it_discards()
    {
        await using LocalNode early = await StartAsync("early");
        Uri address = early.Host.Address;
        byte[] seed = Sample.Seed(1);
        Transaction.Ballot ballot = new("board", "17", "red", Ed25519.Platform.DeriveKey(seed), default);
        ballot = ballot.WithSignature(Ed25519.Platform.Sign(seed, ballot.SignedBytes(Genesis.Of(Guessed).Hash)));
        await early.Host.Service.SubmitAsync(ballot, default);
        await early.Host.Service.SubmitAsync(Sample.Message(), default);
        using CancellationTokenSource stop = new();
        Task running = early.RunAsync(stop.Token);

        await using LocalNode teacher = await StartAsync("teacher", Chosen);
        await HostedNode.UntilAsync(() => Task.FromResult(early.Host.Service.Size.Peers == 1), "the early node joins");

        early.Host.Address.Should().Be(address);
        (await early.Host.Service.ReadAsync(node => node.Mempool.Entries.Single().Transaction.Id, default))
            .Should().Be(Sample.Message().Id, "a message is valid on every network");
        _told.Should().SatisfyRespectively(
            line => line.Should().Contain("adopts those chosen for the network 'class'"),
            line => line.Should().StartWith($"transaction {ballot.Id} is dropped"));
        await stop.CancelAsync();
        await running;
    }

    [Fact]
    public async Task A_guess_is_not_passed_on_even_by_a_majority()
    {
        await using LocalNode first = await StartAsync("first");
        await using LocalNode second = await StartAsync("second");
        await using LocalNode teacher = await StartAsync("teacher", Chosen);

        await using LocalNode late = await StartAsync("late", null, first, second, teacher);

        late.Host.Service.Parameters.Should().Be(Chosen);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_stored_guess_without_blocks_yields_to_a_peer_or_to_options(bool hasOptions)
    {
        await (await StartAsync("early")).DisposeAsync();
        await using LocalNode teacher = await StartAsync("teacher", Chosen);

        await using LocalNode early = await StartAsync("early", hasOptions ? Chosen : null, teacher);

        early.Host.Service.Parameters.Should().Be(Chosen);
    }

    [Fact]
    public void A_guess_with_blocks_is_kept()
    {
        NodeOptions options = new() { Parameters = Guessed, Folder = _data.Path };
        using (NodeStore store = NodeStore.Open(options.Folder, Genesis.Of(Guessed)))
        {
            store.Commit([new StoreChange.PutBlock(BlockMaker.Make(Genesis.Of(Guessed).Hash, 1, []), 1, true)]);
        }

        NetworkNumbers.Choose(options, isTold: false, new(_tracker.Address, Chosen, HasBlocks: true), _told.Enqueue)
            .Should().Be(Guessed);
        StoppedNode.FindNetwork(options.Folder).Should().Be(Guessed);
    }

    [Fact]
    public async Task A_running_node_reports_a_network_that_it_cannot_join()
    {
        await using LocalNode early = await StartAsync("early", Guessed);
        using CancellationTokenSource stop = new();
        Task running = early.RunAsync(stop.Token);

        await using LocalNode teacher = await StartAsync("teacher", Chosen);
        await HostedNode.UntilAsync(() => Task.FromResult(!_told.IsEmpty), "the early node reports");

        _told.Single().Should().Contain($"different consensus parameters at {teacher.Host.Address.Authority}");
        early.Host.Service.Parameters.Should().Be(Guessed, "they were given as options");
        await stop.CancelAsync();
        await running;
    }

    [Fact]
    public async Task A_majority_with_guessed_blocks_hears_of_the_chosen_parameters_and_how_to_join()
    {
        Block block = FirstGuessedBlock();
        foreach (string name in (string[])["ann", "ben"])
        {
            using NodeStore store = NodeStore.Open(_data.File(name), Genesis.Of(Guessed));
            store.Commit([new StoreChange.PutBlock(block, 1, true)]);
        }

        await using LocalNode ben = await StartAsync("ben");
        await using LocalNode ann = await StartAsync("ann", null, ben);
        await HostedNode.UntilAsync(() => Task.FromResult(ann.Host.Service.Size.Peers == 1), "the students connect");
        await using LocalNode teacher = await StartAsync("teacher", Chosen, ben);
        string options = $"--network class --peer http://{teacher.Host.Address.Authority}";
        _told.Single().Should().Contain($"restart it under a new --name with '{options}'")
            .And.Contain($"--name teacher-2 --network class --peer http://{ben.Host.Address.Authority}");

        using CancellationTokenSource stop = new();
        Task running = ann.RunAsync(stop.Token);
        await HostedNode.UntilAsync(() => Task.FromResult(_told.Count > 1), "the student reports");
        await stop.CancelAsync();
        await running;

        _told.Last().Should().EndWith($"node --name ann-2 {options}'.");
        ann.Host.Service.Size.Height.Should().Be(1);
        await using LocalNode joined = await StartAsync("ann-2", null, teacher);
        joined.Host.Service.Parameters.Should().Be(Chosen);
    }

    [Fact]
    public async Task The_advice_to_start_a_miner_names_the_network_and_the_node()
    {
        await using LocalNode teacher = await StartAsync("teacher", Chosen);
        string? advice = null;

        await NodeAccess.UseAsync(teacher.Host.Address, async node =>
        {
            advice = await new MinerSearch(node, TimeProvider.System).FaultAsync(default);
            return ExitCode.Done;
        });

        advice.Should().EndWith($"--mine --name miner --network class --peer http://{teacher.Host.Address.Authority}'");
    }

    [Fact]
    public async Task A_ballot_is_refused_while_the_node_is_alone_on_another_network()
    {
        await using LocalNode teacher = await StartAsync("teacher", Chosen);
        await using LocalNode student = await StartAsync("student", NetworkParameters.Open("local"), teacher);

        (await VoteAsync(student)).Reason.Should().Match("*only its own chain*add --yes.");
        (await VoteAsync(teacher)).Result.Should().Be(VoteResult.Accepted);

        async Task<VoteOutcome> VoteAsync(LocalNode node)
        {
            using INodeApi api = NodeRest.Connect(node.Host.Address);
            VoteSession session = new(
                api, new NetworkPin(), new VoterKeys(new KeyFolder(_data.File("voters"), "voter's key"), null),
                new VoteOptions("board", 1, TimeSpan.Zero, _data.Path, null),
                new OutboxContext(_data.Path, _told.Enqueue));
            return await session.AddAsync("17", "red", default);
        }
    }

    [Fact]
    public async Task A_forgotten_network_option_is_named()
    {
        await using LocalNode teacher = await StartAsync("teacher", Chosen);

        await using LocalNode student = await StartAsync("student", NetworkParameters.Open("local"), teacher);

        _told.Single().Should().Contain("this node is on 'local'").And.EndWith("--network class.");
    }

    [Fact]
    public async Task A_peer_that_has_only_guessed_is_named()
    {
        await using LocalNode student = await StartAsync("student");

        await using LocalNode teacher = await StartAsync("teacher", Chosen, student);

        _told.Single().Should().Contain($"different consensus parameters at {student.Host.Address.Authority}")
            .And.Contain("That node has the defaults and no blocks");
    }

    [Fact]
    public async Task Halting_parameters_are_joined_only_on_request()
    {
        NetworkParameters halting = Chosen with { Retargets = true, RetargetWindow = 1 };
        string folder = Directory.CreateDirectory(_data.File("old")).FullName;
        NetworkNumbers.Remember(new NodeOptions { Parameters = halting, Folder = folder });
        await using LocalNode old = await StartAsync("old");

        await using LocalNode willing = await StartAsync("willing", halting, old);
        await using LocalNode empty = await StartAsync("empty", null, old);

        willing.Host.Service.Parameters.Should().Be(halting);
        empty.Host.Service.Parameters.Should().Be(Guessed);
        _told.Single().Should().Contain("can halt the chain");
    }

    [Fact]
    public async Task Tracker_entries_that_are_not_addresses_are_skipped()
    {
        await using LocalNode teacher = await StartAsync("teacher", Chosen);
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        await using WebApplication tracker = builder.Build();
        tracker.Urls.Add("http://127.0.0.1:0");
        string list = $$"""{"nodes":["nonsense","","ftp://127.0.0.1:1",null,"{{teacher.Host.Address}}"]}""";
        tracker.Run(context => Results.Text(list, "application/json").ExecuteAsync(context));
        await tracker.StartAsync();
        Uri address = new(tracker.Urls.First());
        NodeOptions options = new() { Parameters = Guessed, Folder = _data.Path, Trackers = [address] };

        SurveyedNode? found = await NetworkSurvey.FindAsync(options, default);

        found!.Parameters.Should().Be(Chosen);
    }

    [Theory]
    [InlineData(1, 2, true)]
    [InlineData(1, 3, true)]
    [InlineData(600, 1, true)]
    [InlineData(1, 4, false)]
    [InlineData(2, 2, false)]
    public void A_window_that_halts_the_chain_is_refused_only_for_a_new_network(int spacing, int window, bool halts)
    {
        NetworkParameters network = Chosen with { Retargets = true, SpacingSeconds = spacing, RetargetWindow = window };
        NodeOptions options = new() { Parameters = network, Folder = _data.Path };
        NetworkParameters Choose(SurveyedNode? others) => NetworkNumbers.Choose(options, true, others, _told.Enqueue);

        (Record.Exception(() => Choose(null)) is CliException).Should().Be(halts);
        Choose(new(_tracker.Address, network, HasBlocks: true)).Should().Be(network, "it runs elsewhere");
        NetworkNumbers.Remember(options);
        Choose(null).Should().Be(network, "it is stored");
    }

    // The nonce was found in advance, because the default difficulty takes millions of hashes.
    private static Block FirstGuessedBlock()
    {
        Block easy = BlockMaker.Make(Genesis.Of(Guessed).Hash, 1, []);
        Header header = easy.Header with { Bits = Guessed.StartBits, Time = Guessed.GenesisTime + 1, Nonce = 2978028 };
        return new Block(header, easy.Transactions);
    }

    private Task<LocalNode> StartAsync(string name, NetworkParameters? given = null, params LocalNode[] peers) =>
        LocalNode.StartAsync(
            new NodeOptions
            {
                Parameters = given ?? Guessed,
                Folder = Path.Combine(_data.Path, name),
                Trackers = [_tracker.Address],
                Peers = [.. peers.Select(peer => peer.Host.Address)],
            },
            new NodeChoices(Port: false, Tracker: false, Numbers: given is null),
            static _ => { },
            _told.Enqueue,
            CancellationToken.None);
}
