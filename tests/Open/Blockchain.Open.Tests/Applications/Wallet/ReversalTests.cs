using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Applications.Records;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Tests.Applications.Checks;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Applications.Wallet;

/// <summary>What wallets say about a transfer that a reorganization removes.</summary>
public sealed class ReversalTests : IAsyncLifetime
{
    private const int Funded = 4;
    private readonly TemporaryFolder _data = new();
    private readonly List<string> _warnings = [];
    private ScriptedChain _chain = null!;
    private OwnerKey _alice = null!;
    private Block _funding = null!;

    private KeyFolder Wallets => new(_data.File("wallets"), "wallet");

    private OutboxContext Log => new(_data.Path, _warnings.Add);

    public async ValueTask InitializeAsync()
    {
        _chain = await ScriptedChain.StartAsync(_data.Path);
        _alice = OwnerKeys.AddNew(Wallets, "alice", null);
        OwnerKeys.AddNew(Wallets, "bob", null);
        Block reward = await _chain.MineAsync();
        await _chain.MineAsync();
        await _chain.MineAsync();
        byte[] seed = Sample.Seed(1);
        OwnerKey miner = new(Ed25519.Platform.DeriveKey(seed), bytes => Ed25519.Platform.Sign(seed, bytes));
        _funding = await _chain.MineAsync(Pay(miner, reward.Transactions[0], _alice.Address));
    }

    public async ValueTask DisposeAsync()
    {
        await _chain.DisposeAsync();
        _data.Dispose();
    }

    [Slow]
    [Fact]
    public async Task A_waiting_wallet_names_the_coins_that_a_reorganization_removed()
    {
        Task<int> send = SendAsync(depth: 500);
        await HostedNode.UntilAsync(async () => (await _chain.Api.GetInfoAsync(default)).Pending == 1, "it is sent");

        await _chain.ReorganizeAsync(0);

        (await FluentActions.Awaiting(() => send).Should().ThrowAsync<CliException>())
            .WithMessage($"*came from transaction {_funding.Transactions[1].Id}, which is not on the node's*");
    }

    [Fact]
    public async Task Payer_and_payee_each_hear_once_of_a_double_spend()
    {
        await _chain.MineUntilAsync(SendAsync(depth: 1));
        await BalanceAsync("bob");
        _warnings.Should().BeEmpty();
        await _chain.ReorganizeAsync(Funded, Pay(_alice, _funding.Transactions[1], _alice.Address));

        foreach (string wallet in (string[])["alice", "bob", "alice", "bob"])
        {
            await BalanceAsync(wallet);
        }

        _warnings.RemoveAll(warning => warning.Contains("was dropped")).Should().Be(2, "the payer's list has it");
        _warnings.Should().HaveCount(2).And.AllSatisfy(warning => warning.Should().Match(
            "Warning: payment * was in block 5, but is no longer confirmed: transaction * spent the same coins."));
    }

    [Fact]
    public async Task A_record_that_returned_to_the_mempool_is_reported_and_a_damaged_entry_is_skipped()
    {
        RecordCommands records = new(_chain.Api, Log, TextWriter.Null, asJson: false);
        await _chain.MineUntilAsync(records.AddAsync("lamp", _alice, null, 1, TimeSpan.FromSeconds(30), default));
        await _chain.ReorganizeAsync(Funded);
        await File.WriteAllTextAsync(_data.File($"confirmed/{_chain.Network}/records/damaged"), "5 06");

        await records.ListAsync(default);

        string.Concat(_warnings).Should().Match("Warning: record * back in the mempool.Note: record * is pending*");
    }

    [Fact]
    public async Task A_node_with_a_shorter_chain_may_be_behind()
    {
        new ConfirmedLog(_data.Path, _chain.Network, "topic")
            .Add(Pay(_alice, _funding.Transactions[1], _alice.Address), Funded + 1);

        await new OutboxReport(_chain.Api, _chain.Network, Log).WarnAsync("topic", [], default);
        await new OutboxReport(_chain.Api, _chain.Network, Log).WarnAsync("topic", [], default);

        _warnings.Should().HaveCount(2, "the entry is kept").And.AllSatisfy(warning => warning.Should().EndWith(
            "was in block 5, but the node's chain ends at block 4. The node may be behind."));
    }

    [Fact]
    public async Task A_source_that_is_back_in_the_mempool_is_not_blamed()
    {
        (INodeApi node, Liar liar) = Liar.Of(_chain.Api);
        liar.Say<TransactionStatusDto>(status => status with { Status = TransactionStatusDto.Pending });
        Transaction.Payment payment = Pay(_alice, _funding.Transactions[1], _alice.Address);

        (await new StatusProbe(node).FindAsync(payment, default)).Reason.Should().StartWith("it is in neither");
    }

    [Fact]
    public async Task A_failing_check_leaves_the_balance_alone_and_proven_transfers_are_not_checked_again()
    {
        new ConfirmedLog(_data.Path, _chain.Network, $"{_alice.Address}")
            .Add(Pay(_alice, _funding.Transactions[1], _alice.Address), Funded);
        List<int> proofs = [];
        int connections = 0;
        (INodeApi failing, Liar liar) = Liar.Of(_chain.Api);
        liar.Say<ProofsDto>(found =>
        {
            proofs.Add(found.Proofs.Length);
            throw new HttpRequestException("gone");
        });

        int code = await BalanceAsync("alice", () => connections++ == 0 ? Liar.Of(_chain.Api).Api : failing);

        code.Should().Be(0);
        proofs.Should().Equal(0);
        _warnings.Should().BeEmpty();
    }

    private Transaction.Payment Pay(OwnerKey payer, Transaction source, Address to)
    {
        Coin coin = new(new OutPoint(source.Id, 0), source.Outputs[0].Amount);
        Selection all = Selection.OfAll([coin], new FeeRule(Coins.Zero))!;
        return PaymentMaker.Make(all, to, all.Amount, payer, _chain.Network);
    }

    private Task<int> SendAsync(int depth) => new WalletCommands(Wallets, "alice", TextWriter.Null, asJson: false)
        .SendAsync(
            _chain.Api, new SendOrder("bob", new Coins(5), Coins.Zero, depth, TimeSpan.FromSeconds(30)),
            new PassphraseSource(null, null), Log, default);

    private Task<int> BalanceAsync(string wallet, Func<INodeApi>? connect = null)
    {
        WalletCheck check = new(
            _data.File("headers"), _ => connect?.Invoke() ?? Liar.Of(_chain.Api).Api, TimeProvider.System);
        return new WalletQueries(check, Wallets, wallet, Log, TextWriter.Null, asJson: false)
            .BalanceAsync([new Uri("http://node:1")], default);
    }
}
