using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Applications.Wallet;

/// <summary>The wallet's commands against a node in memory.</summary>
public sealed class WalletCommandsTests : IDisposable
{
    private static readonly PassphraseSource Nobody = new(null, null);
    private readonly TemporaryFolder _data = new();
    private readonly WriteAttempt _attempt = new();
    private readonly FakeNode _node = new();
    private readonly StringWriter _output = new();
    private readonly KeyFolder _folder;

    public WalletCommandsTests()
    {
        _folder = new KeyFolder(_data.File("wallets"), "wallet");
        OwnerKeys.AddNew(_folder, "alice", null);
        OwnerKeys.AddNew(_folder, "bob", null);
    }

    public void Dispose()
    {
        _data.Dispose();
        _output.Dispose();
    }

    [Fact]
    public async Task A_payment_spends_coins_of_the_wallet_and_pays_the_change_back_signed()
    {
        Give("alice", 1, 50, 3);

        (await SendAsync("bob", "40")).Should().Be(0);

        Transaction.Payment payment = _node.Pending.Should().ContainSingle().Which.Should()
            .BeOfType<Transaction.Payment>().Subject;
        payment.Outputs[0].Should().Be(new TransactionOutput(AddressOf("bob"), CoinsOf("40")));
        payment.Outputs[1].To.Should().Be(AddressOf("alice"));
        payment.Inputs.Should().ContainSingle().Which.Source.Index.Should().Be(1, "one coin is enough");
        (payment.Outputs[0].Amount + payment.Outputs[1].Amount + payment.Fee).Should().Be(CoinsOf("50"));
        OwnerKey alice = OwnerKeys.Open(_folder, "alice", Nobody);
        payment.Inputs[0].Signature.Should().Be(alice.Sign(payment.SignedBytes(FakeNode.Network)));
        _output.ToString().Should().Contain("sent 40.00 to 0x").And.Contain(payment.Id.ToString());
    }

    [Fact]
    public async Task More_than_the_wallet_has_is_refused_with_what_it_can_spend_and_what_is_needed()
    {
        Give("alice", 5, 2);
        _node.Unspent[AddressOf("alice").ToString()][1] = Unspent(1, 2) with { IsSpendable = false };

        Func<Task> send = () => SendAsync("bob", "5");

        (await send.Should().ThrowAsync<CliException>()).WithMessage(
            "the wallet can spend 5.00, but needs 5.000* including the fee. 2.00 more cannot be spent yet*more blocks.")
            .Which.ExitCode.Should().Be(1);
        _node.Pending.Should().BeEmpty();
    }

    [Theory]
    [InlineData("0x12", "*48 hexadecimal digits*")]
    [InlineData("carol", "*no local wallet has this name, and an address starts with 0x*")]
    [InlineData("", "*starts with 0x*")]
    public async Task A_receiver_that_is_none_is_refused(string to, string expected)
    {
        Give("alice", 50);

        Func<Task> send = () => SendAsync(to, "5");

        (await send.Should().ThrowAsync<CliException>()).WithMessage(expected).Which.ExitCode.Should().Be(2);
    }

    [Fact]
    public async Task An_address_with_a_typing_error_is_refused()
    {
        Give("alice", 50);
        string address = AddressOf("bob").ToString();
        string wrong = address[..^1] + (address[^1] == '0' ? '1' : '0');

        Func<Task> send = () => SendAsync(wrong, "5");

        (await send.Should().ThrowAsync<CliException>()).WithMessage("*typing error*");
        _node.Pending.Should().BeEmpty();
    }

    [Slow]
    [Fact]
    public async Task Waiting_ends_with_the_block_or_with_the_news_that_there_will_be_none()
    {
        Give("alice", 50);
        Task<int> send = SendAsync("bob", "5", depth: 2);
        while (_node.Pending.Count == 0)
        {
            await Task.Delay(10);
        }

        _node.Mine();
        _node.Mine();
        (await send.WaitAsync(TimeSpan.FromSeconds(30))).Should().Be(0);
        _output.ToString().Should().Contain("confirmed in block 1, 2 confirmations");

        Task<int> lost = SendAsync("bob", "6", depth: 1);
        _node.Forget();
        Func<Task> wait = () => lost.WaitAsync(TimeSpan.FromSeconds(30));
        CliException error = (await wait.Should().ThrowAsync<CliException>()).Which;
        _attempt.Explain(error).Line.Should().Match("*is missing at this node*outcome is unknown*wallet resend*");
    }

    [Fact]
    public async Task All_that_there_is_is_sent_and_the_fee_is_taken_from_it()
    {
        Give("alice", 1, 2, 3);

        (await SendAsync("bob", null)).Should().Be(0);

        Transaction.Payment sent = _node.Pending.OfType<Transaction.Payment>().Single();
        sent.Outputs.Should().ContainSingle().Which.Amount.Should().Be(CoinsOf("6") - sent.Fee);
        _output.ToString().Should().Contain("change 0.00");
    }

    [Fact]
    public async Task A_payment_that_nobody_will_put_into_a_block_says_so()
    {
        Give("alice", 50);
        await SendAsync("bob", "5");
        _output.ToString().Should().NotContain("unconfirmed");
        _node.Peers = 0;

        await SendAsync("bob", "6");

        _output.ToString().Should().Contain("unconfirmed: the node is not mining");
    }

    [Fact]
    public async Task A_refusal_of_the_node_is_passed_on()
    {
        Give("alice", 50);
        _node.Refuse = _ => FakeNode.Refusal(Refusal.ConflictsWithPending);

        Func<Task> send = () => SendAsync("bob", "5");

        (await send.Should().ThrowAsync<ApiException>()).WithMessage("*spends the same output*");
    }

    private void Give(string wallet, params decimal[] values) =>
        _node.Unspent[AddressOf(wallet).ToString()] = [.. values.Select((value, i) => Unspent(i, value))];

    private static UnspentDto Unspent(int index, decimal value) =>
        new(new string('a', 64), index, value, 1, IsCoinbase: false, IsSpendable: true);

    private Task<int> SendAsync(string to, string? amount, int depth = 0) => Commands("alice").SendAsync(
        _node,
        new SendOrder(to, amount is null ? null : CoinsOf(amount), null, depth, TimeSpan.FromSeconds(30)),
        Nobody,
        new OutboxContext(_data.Path, _output.WriteLine) { Attempt = _attempt },
        CancellationToken.None);

    private WalletCommands Commands(string name) => new(_folder, name, _output, asJson: false);

    private Address AddressOf(string wallet) => Address.Of(new Ed25519Key(_folder.Read(wallet).PublicKey));

    private static Coins CoinsOf(string text) => Coins.Parse(text, out Coins coins) == AmountFault.None
        ? coins
        : throw new ArgumentException(text);
}
