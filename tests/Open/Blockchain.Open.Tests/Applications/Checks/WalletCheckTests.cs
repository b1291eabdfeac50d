using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Applications.Checks;

/// <summary>A wallet among nodes that lie. The honest ones are real; a liar changes some of their answers.</summary>
public sealed class WalletCheckTests(WalletCheckTests.Nodes nodes) : IClassFixture<WalletCheckTests.Nodes>, IDisposable
{
    private static readonly Uri First = new("http://first:1");
    private static readonly Uri Second = new("http://second:2");
    private static readonly Address Owner = HostedNode.AddressOf(Sample.Seed(1));
    private readonly TemporaryFolder _headers = new();

    private static readonly Dictionary<string, (string Expected, Action<Liar> Lie)> Lies = new()
    {
        ["a wrong balance"] = (
            "reports a balance of *, but the transfers add up to *",
            liar => liar.Say<AddressDto>(answer => answer with { Balance = answer.Balance + 1 })),
        ["a payment that nobody made"] = (
            "reports transfer 1111* in block 2 but cannot prove it",
            liar => liar.Say<AddressDto>(answer => answer with
            {
                Entries = [.. answer.Entries, new AddressEntryDto(new string('1', 64), 2, 7, 0)],
                Balance = answer.Balance + 7,
            })),
        ["a changed payment"] = (
            "cannot prove it",
            liar => liar.Say<ProofsDto>(answer => new ProofsDto(
                [.. answer.Proofs.Select(each => each with { Hex = each.Hex.Replace("00", "01") })]))),
        ["another amount"] = (
            "reports a wrong amount for transfer *",
            liar => liar.Say<AddressDto>(answer => answer with
            {
                Entries = [answer.Entries[0] with { Received = 5_000 }, .. answer.Entries[1..]],
            })),
        ["a block without work"] = (
            "returned an invalid header for block *: its hash does not meet its target",
            liar => liar.Say<HeadersDto>(answer => answer with
            {
                Headers = [.. answer.Headers.Select(each => each with { Hash = "", Hex = Unworked(each.Hex) })],
            })),
        ["another first block"] = (
            "does not have the genesis block of its network",
            liar => liar.Say<ChainDto>(answer => answer with { Blocks = [answer.Blocks[0].Replace("00", "01")] })),
    };

    public static TheoryData<string> Named { get; } = [.. Lies.Keys];

    public void Dispose() => _headers.Dispose();

    [Theory]
    [MemberData(nameof(Named))]
    public async Task A_lie_is_found_and_the_honest_node_is_heard(string what)
    {
        (string expected, Action<Liar> lie) = Lies[what];
        (INodeApi api, Liar liar) = Liar.Of(nodes.Long.Api);
        lie(liar);

        CheckedAccount found = await AskAsync(api, Honest(nodes.Long));

        found.Warnings.Should().ContainSingle(what).Which.Should().Match($"http://first:1 *{expected}*");
        found.Nodes[0].IsLying.Should().BeTrue();
        found.Nodes[1].Fault.Should().BeNull();
        found.Account.Balance.Should().Be(50 * nodes.Height);
        Func<Task> alone = () => AskAsync(api);
        (await alone.Should().ThrowAsync<CliException>()).WithMessage($"*{expected}*").Which.ExitCode.Should().Be(4);
    }

    [Fact]
    public async Task What_one_node_hides_another_proves_whichever_is_asked_first()
    {
        INodeApi Hiding()
        {
            (INodeApi api, Liar liar) = Liar.Of(nodes.Long.Api);
            liar.Say<AddressDto>(
                answer => answer with { Entries = answer.Entries[1..], Balance = answer.Balance - 50 });
            return api;
        }

        CheckedAccount alone = await AskAsync(Hiding());
        CheckedAccount before = await AskAsync(Hiding(), Honest(nodes.Long));
        CheckedAccount behind = await AskAsync(Honest(nodes.Long), Hiding());

        alone.Account.Balance.Should().Be(50 * (nodes.Height - 1), "nobody contradicts it");
        before.Warnings.Should().ContainSingle().Which.Should().Match("http://first:1 hides transfer * in block 1.");
        behind.Warnings.Should().ContainSingle().Which.Should().Match("http://second:2 hides transfer * in block 1.");
        before.Account.Balance.Should().Be(50 * nodes.Height);
    }

    [Fact]
    public async Task A_chain_with_less_work_is_found_even_later_when_nobody_else_answers()
    {
        CheckedAccount both = await AskAsync(Honest(nodes.Short), Honest(nodes.Long));
        CheckedAccount alone = await AskAsync(Honest(nodes.Short));

        const string Expected = "http://first:1 diverges from the chain with the most work at block 1.";
        both.Warnings.Should().HaveCount(2).And.StartWith(Expected);
        both.Warnings[1].Should().StartWith("On the branch of http://first:1, the balance is 0.00.");
        both.Account.Balance.Should().Be(50 * nodes.Height);
        alone.Warnings[0].Should().Be(Expected);
        alone.Warnings[1].Should().StartWith("This wallet has seen a chain with more work").And.Contain(_headers.Path);
        alone.Nodes[0].IsLying.Should().BeFalse("a node may be behind");
    }

    [Fact]
    public async Task The_wallet_says_what_is_proven_and_who_vouches_for_it()
    {
        KeyFolder keys = new(_headers.File("keys"), "wallet");
        OwnerKeys.AddNew(keys, "empty", null);
        using StringWriter output = new();
        using StringWriter errors = new();
        WalletCheck check = new(
            _headers.Path, uri => Honest(uri == First ? nodes.Long : nodes.Twin), TimeProvider.System);
        OutboxContext log = new(_headers.Path, errors.WriteLine);

        int exit = await new WalletQueries(check, keys, "empty", log, output, asJson: false)
            .BalanceAsync([First], default);
        await new WalletQueries(check, keys, "empty", log, output, asJson: true)
            .BalanceAsync([First, Second], default);

        exit.Should().Be(0);
        output.ToString().Should().Contain("balance    0.00")
            .And.Contain($"checked    up to block {nodes.Height}, with one node; it could hide payments.")
            .And.Contain("\"balance\":0,\"spendable\":0,").And.Contain("{\"node\":\"http://second:2\",\"fault\":null}");
        errors.ToString().Should().BeEmpty();
    }

    [Fact]
    public async Task Two_names_of_one_node_count_once()
    {
        (await AskAsync(Honest(nodes.Long), Honest(nodes.Long))).Nodes.Should().ContainSingle();
        (await AskAsync(Honest(nodes.Long), Honest(nodes.Twin))).Nodes.Should().HaveCount(2);
    }

    [Fact]
    public async Task Two_loopback_names_of_a_node_without_an_ID_count_once()
    {
        (INodeApi old, Liar liar) = Liar.Of(nodes.Long.Api);
        liar.Say<NodeInfoDto>(info => info with { NodeId = null });
        Uri[] names = [new("http://localhost:1"), new("http://127.0.0.1:1"), new("http://127.0.0.1:2")];

        CheckedAccount found =
            await new WalletCheck(_headers.Path, _ => old, TimeProvider.System).AskAsync(Owner, names, default);

        found.Nodes.Should().HaveCount(2);
    }

    [Fact]
    public async Task A_wallet_with_a_slow_clock_blames_the_clock()
    {
        WalletCheck check = new(_headers.Path, _ => Honest(nodes.Long), new SlowClock());

        Func<Task> ask = () => check.AskAsync(Owner, [First], default);

        (await ask.Should().ThrowAsync<CliException>()).WithMessage("*this machine's clock. Check the date and time*")
            .Which.ExitCode.Should().Be(1);
    }

    private static string Unworked(string hex)
    {
        // Any second hash meets the easiest target.
        Header header = Header.Read(Convert.FromHexString(hex));
        while (HostedNode.Easy.Limit.IsMetBy(header.ComputeHash()))
        {
            header = header with { Nonce = header.Nonce + 1 };
        }

        byte[] bytes = new byte[Header.Size];
        header.Write(bytes);
        return Convert.ToHexStringLower(bytes);
    }

    private static INodeApi Honest(HostedNode node) => Liar.Of(node.Api).Api;

    private Task<CheckedAccount> AskAsync(params INodeApi[] apis)
    {
        Uri[] addresses = [First, Second];
        return new WalletCheck(_headers.Path, uri => apis[Array.IndexOf(addresses, uri)], TimeProvider.System)
            .AskAsync(Owner, addresses[..apis.Length], default);
    }

    private sealed class SlowClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddHours(-3);
    }

    /// <summary>Two nodes that do not know each other, with a long and a short chain.</summary>
    public sealed class Nodes : IAsyncLifetime
    {
        private readonly TemporaryFolder _folder = new();

        internal HostedNode Long { get; private set; } = null!;

        internal HostedNode Short { get; private set; } = null!;

        /// <summary>Another node with the long chain.</summary>
        internal HostedNode Twin { get; private set; } = null!;

        internal int Height { get; private set; }

        public async ValueTask InitializeAsync()
        {
            Short = await MineAsync(2, 1);
            Long = await MineAsync(1, await Short.HeightAsync() + 4);
            Height = await Long.HeightAsync();
            Twin = await HostedNode.StartAsync(3, _folder.Path, peers: Long);
            await Twin.UntilHeightAsync(Height);
            Twin.Host.CutOff();
            await HostedNode.UntilAsync(async () => (await Long.Api.GetInfoAsync(default)).Peers == 0, "no peers");
        }

        public async ValueTask DisposeAsync()
        {
            await Long.DisposeAsync();
            await Short.DisposeAsync();
            await Twin.DisposeAsync();
            _folder.Dispose();
        }

        private async Task<HostedNode> MineAsync(int number, int height)
        {
            HostedNode node = await HostedNode.StartAsync(number, _folder.Path, TimeSpan.FromMilliseconds(1));
            await node.UntilHeightAsync(height);
            return await node.RestartAsync();
        }
    }
}
