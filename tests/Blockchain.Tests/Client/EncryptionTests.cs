using System.Buffers.Text;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Blockchain.Bank;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Bank;

namespace Blockchain.Tests.Client;

/// <summary>A network with TLS: who may come, whom a client takes for the bank, and what the wire tells.</summary>
[Slow]
public sealed class EncryptionTests : IAsyncLifetime
{
    // A second address of this machine, for who stands between two members.
    private const string Between = "127.0.0.2";
    private SmallNetwork _network = null!;

    private Uri Invitation => _network.Bank.Invitation!;

    private Uri Uninvited => _network.Bank.Address.To(_network.Bank.Service.BankKey);

    public async ValueTask InitializeAsync() => _network = await SmallNetwork.StartAsync(tls: true);

    public async ValueTask DisposeAsync() => await _network.DisposeAsync();

    [Fact]
    public async Task Whoever_listens_on_the_wire_reads_no_name_amount_or_memo()
    {
        await using CutProxy wire = new(_network.Bank.Address.Port);
        IEnumerable<string> heard = wire.Record();
        await _network.MemberAsync("bob");
        ClientHost alice =
            await _network.ClientAsync(_network.Options("alice") with { Bank = At(wire.EndPoint.Port) });
        await SmallNetwork.UntilAsync(alice, process => process.ConnectedPeers.Contains(1));
        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Member);

        (await SmallNetwork.PayAsync(alice, 1, 777, "for the zebra")).Block.Outcome.Should().Be(Outcome.Success);

        string.Concat(heard).Length.Should().BeGreaterThan(1_000);
        string.Concat(heard).Should().NotContainAny("alice", "bob", "7.77", "zebra", "HTTP/1.1");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_relay_with_a_key_of_its_own_gets_nothing_and_the_client_ends_without_any_waiting(
        bool hasOtherAddress)
    {
        using KeyPair other = KeyPair.Create();
        using TcpListener relay = new(IPAddress.Loopback, 0);
        relay.Start();
        using CancellationTokenSource stop = new();
        Task<int> reading = CountAsync(relay, other, stop.Token);
        Uri bank = At(((IPEndPoint)relay.LocalEndpoint).Port);

        await using ClientHost alice = await ClientHost.StartAsync(
            _network.Options("alice") with
            {
                Bank = hasOtherAddress ? BankAddresses.Join(bank, ["127.0.0.1:1"]) : bank,
            },
            null, default, new StandingTime());

        await alice.Completion.WaitAsync(SmallNetwork.Patience).Invoking(task => task).Should()
            .ThrowAsync<WrongKeyException>().WithMessage("the server at 127.0.0.1:* does not hold the pinned key*");
        await stop.CancelAsync();
        (await reading).Should().Be(0);
    }

    [SecondAddressFact]
    public async Task A_relay_between_two_members_gets_nothing_and_they_pay_one_another_through_the_bank()
    {
        ClientHost alice = await _network.ClientAsync(_network.Options("alice") with { Advertise = Between });
        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Member);
        using KeyPair other = KeyPair.Create();
        using TcpListener relay = new(IPAddress.Parse(Between), alice.Address.Port);
        relay.Start();
        using CancellationTokenSource stop = new();
        TaskCompletionSource called = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Task<int> reading = CountAsync(relay, other, stop.Token, called);

        ClientHost bob = await _network.MemberAsync("bob");
        await called.Task.WaitAsync(SmallNetwork.Patience);

        (await SmallNetwork.PayAsync(bob, 1, 777)).Block.Outcome.Should().Be(Outcome.Success);
        (await bob.Service.ReadAsync(process => process.ConnectedPeers.Count)).Should().Be(0);
        await stop.CancelAsync();
        (await reading).Should().Be(0);
    }

    [SecondAddressFact]
    public async Task Whoever_listens_between_two_members_reads_no_name_amount_or_memo()
    {
        ClientHost alice = await _network.ClientAsync(_network.Options("alice") with { Advertise = Between });
        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Member);
        await using CutProxy wire = new(
            new(IPAddress.Parse(Between), alice.Address.Port), new(IPAddress.Loopback, alice.Address.Port), seed: 0);
        IEnumerable<string> heard = wire.Record();
        ClientHost bob = await _network.MemberAsync("bob");
        await SmallNetwork.UntilAsync(bob, process => process.ConnectedPeers.Contains(1));

        await SmallNetwork.PayAsync(bob, 1, 777, "for the zebra");

        string.Concat(heard).Length.Should().BeGreaterThan(1_000);
        string.Concat(heard).Should().NotContainAny("alice", "bob", "7.77", "zebra", "HTTP/1.1");
    }

    [Fact]
    public async Task A_member_says_who_has_taken_the_address_of_its_bank()
    {
        ClientHost alice = await _network.MemberAsync("alice");
        using KeyPair other = KeyPair.Create();
        using CancellationTokenSource stop = new();
        using TcpListener thief = new(IPAddress.Loopback, _network.Bank.Address.Port);
        await _network.StopBankAsync();
        thief.Start();
        Task<int> reading = CountAsync(thief, other, stop.Token);

        await SmallNetwork.UntilAsync(alice, _ => alice.Session.BankTrouble is { } trouble
            && trouble.Contains("does not hold the pinned key", StringComparison.Ordinal));

        await stop.CancelAsync();
        (await reading).Should().Be(0);
    }

    [Theory]
    [InlineData("bearer ")]
    [InlineData("BEARER  ")]
    public async Task The_authentication_scheme_is_case_insensitive(string scheme)
    {
        using HttpClient http = new(new DirectHandler(Uninvited)) { BaseAddress = _network.Bank.Address };
        http.DefaultRequestHeaders.Add("Authorization", scheme + Pin.RightOf(_network.Bank.Invitation!));

        (await http.GetAsync("/ledger")).StatusCode.Should().Be(HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_stranger_who_asks_without_end_gets_few_answers_and_parties_get_theirs()
    {
        using HttpClient stranger = new(new DirectHandler(Uninvited)) { BaseAddress = _network.Bank.Address };
        List<HttpStatusCode> answers = [];
        while (answers is not [.., HttpStatusCode.TooManyRequests] && answers.Count < 20 * StrangerLimits.Requests)
        {
            using HttpResponseMessage answer = await stranger.GetAsync(SharedRoutes.Live);
            answers.Add(answer.StatusCode);
            answer.Headers.Contains("Retry-After").Should().Be(answer.StatusCode == HttpStatusCode.TooManyRequests);
        }

        answers.Take(StrangerLimits.Requests).Should().OnlyContain(answer => answer == HttpStatusCode.OK);
        answers.Should().Contain(HttpStatusCode.TooManyRequests);
        await _network.MemberAsync("bob");
        ClientHost alice = await _network.MemberAsync("alice");
        (await SmallNetwork.PayAsync(alice, 1, 1)).Block.Outcome.Should().Be(Outcome.Success);
    }

    [Fact]
    public async Task A_newcomer_needs_an_invitation_that_was_not_replaced_and_who_has_an_account_needs_none()
    {
        using KeyPair keys = KeyPair.Create();
        string refusal = ProblemTypes.Of(JoinRefusal.Uninvited);
        Uri next = new Invitation(new LedgerFolder(Path.Combine(_network.DataDirectory, "bank"))).Replace(Invitation);

        (await RefusalAsync(Uninvited, bank => JoinAsync(bank, 1))).Should().Be(refusal);
        (await RefusalAsync(Invitation, bank => JoinAsync(bank, 1))).Should().Be(refusal);
        (await RefusalAsync(Uninvited, bank => bank.GetAccountsAsync(default))).Should().Be(refusal);
        (await RefusalAsync(next, bank => JoinAsync(bank, 1))).Should().BeNull();
        (await RefusalAsync(Uninvited, bank => JoinAsync(bank, 2))).Should().BeNull();
        (await RefusalAsync(Uninvited, bank => bank.GetAccountsAsync(default))).Should().BeNull();

        Task JoinAsync(IBankApi bank, long attempt)
        {
            Hash ledger = _network.Bank.Service.LedgerId;
            JoinRequest request = new("eve", keys.PublicKey, 1, attempt, "https://127.0.0.1:1", null);
            return bank.JoinAsync(
                JoinBody.Signed(ledger, request, keys.Sign), default);
        }

        async Task<string?> RefusalAsync(Uri address, Func<IBankApi, Task> ask)
        {
            using IBankApi bank = Rest.Bank(address, keys);
            return await EncryptionTests.RefusalAsync(() => ask(bank));
        }
    }

    [Fact]
    public async Task A_key_whose_account_is_not_yet_durable_is_told_to_retry_and_is_not_called_replaced()
    {
        using TemporaryFolder data = new();
        using KeyPair keys = KeyPair.Create();
        using SlowStore store = new(new MemoryLedgerStore());
        BankOptions options = new() { DataDirectory = data.Path, Listen = "127.0.0.1:0", Tls = true };
        Directory.CreateDirectory(options.Folder);
        await using BankHost host = BankHost.Build(options, taken: new TakenLedger(store, new BankReplay()));
        await host.StartAsync(default);
        Hash ledger = host.Service.LedgerId;
        JoinRequest first = new("eve", keys.PublicKey, 1, 1, "https://127.0.0.1:1", null);
        JoinRequest retry = new("eve", keys.PublicKey, 1, 2, first.Endpoint, null);
        JoinBody body = JoinBody.Signed(ledger, retry, keys.Sign);
        using IBankApi uninvited = Rest.Bank(host.Address.To(host.Service.BankKey), keys);
        using CancellationTokenSource timeout = new(SmallNetwork.Patience);

        store.Hold();
        Task opened = host.Service.JoinAsync(first, timeout.Token);
        try
        {
            while (!await host.Service.ReadAsync(bank => bank.Ledger.HasKey(keys.PublicKey), timeout.Token))
            {
                timeout.Token.ThrowIfCancellationRequested();
            }

            (await RefusalAsync(() => uninvited.JoinAsync(body, timeout.Token)))
                .Should().Be(ProblemTypes.Of(JoinRefusal.Repeated));
        }
        finally
        {
            store.Release();
        }

        await opened;
        (await RefusalAsync(() => uninvited.JoinAsync(body, timeout.Token))).Should().BeNull();
    }

    [Fact]
    public async Task A_client_shows_its_chain_to_parties_only()
    {
        ClientHost alice = await _network.MemberAsync("alice");
        using KeyPair own = Load("clients", "alice", "key.pem");
        using KeyPair bank = Load("bank", "bank.key");
        using KeyPair stranger = KeyPair.Create();

        (await RefusalAsync(own)).Should().BeNull();
        (await RefusalAsync(bank)).Should().BeNull("it takes back what it has lost");
        (await RefusalAsync(stranger)).Should().Be(ProblemTypes.Of(JoinRefusal.Uninvited));

        KeyPair Load(params string[] path) =>
            KeyPair.Load(File.ReadAllText(Path.Combine([_network.DataDirectory, .. path])));

        async Task<string?> RefusalAsync(KeyPair caller)
        {
            using IClientApi client = Rest.Client(alice.Address.To(own.PublicKey), caller);
            return await EncryptionTests.RefusalAsync(() => client.GetBlocksAsync(0, 1, default));
        }
    }

    [Fact]
    public async Task Who_brings_a_later_invitation_may_read_at_clients_that_came_with_an_earlier_one()
    {
        ClientHost alice = await _network.MemberAsync("alice");
        Uri next = new Invitation(new LedgerFolder(Path.Combine(_network.DataDirectory, "bank"))).Replace(Invitation);
        using KeyPair keys = KeyPair.Load(
            File.ReadAllText(Path.Combine(_network.DataDirectory, "clients", "alice", "key.pem")));

        (await RefusalAsync(Base64Url.DecodeFromChars(Pin.RightOf(next)))).Should().BeNull();
        (await RefusalAsync(new byte[Pin.RightBytes])).Should().Be(ProblemTypes.Of(JoinRefusal.Uninvited));

        async Task<string?> RefusalAsync(byte[] right)
        {
            using IClientApi client = Rest.Client(alice.Address.To(keys.PublicKey, right));
            return await EncryptionTests.RefusalAsync(() => client.GetBlocksAsync(0, 1, default));
        }
    }

    [Fact]
    public async Task A_client_that_was_invited_comes_back_without_saying_where()
    {
        await using (await _network.MemberAsync("alice"))
        {
            // It has an account now.
        }

        ClientHost again = await _network.ClientAsync(_network.Options("alice") with { Bank = null });

        await SmallNetwork.UntilAsync(again, process => process.Phase == ClientPhase.Member);
    }

    [Fact]
    public async Task Each_wrong_address_is_told_with_its_remedy()
    {
        await using SmallNetwork plain = await SmallNetwork.StartAsync();
        Uri address = _network.Bank.Address;

        (await FaultOfAsync(address)).Should().Match("*an untrusted key*Use the complete invitation*");
        (await FaultOfAsync(new Uri($"http://{address.Authority}"))).Should().Match("*requires https*");
        (await FaultOfAsync(new Uri($"https://{plain.Bank.Address.Authority}/{Invitation.Fragment}"))).Should()
            .Match("*does not support https*");

        static async Task<string> FaultOfAsync(Uri address)
        {
            using IBankApi api = Rest.Bank(address);
            return (await api.Awaiting(bank => bank.GetAccountsAsync(default)).Should()
                .ThrowAsync<HttpRequestException>()).Which.Message;
        }
    }

    [Fact]
    public void An_address_alone_means_the_bank_that_is_known()
    {
        PublicKey key = _network.Bank.Service.BankKey;
        ClientIdentity invited = new("alice", Invitation.ToString(), 1, Hash.Empty, key);
        ClientIdentity local = new("alice", ClientIdentity.UsualBank, 1, Hash.Empty, key);
        Uri moved = new("https://10.0.0.5:8000");

        Pin.RightOf(new Uri(invited.At(moved).Bank)).Should().Be(Pin.RightOf(Invitation));
        Pin.Of(new Uri(local.At(moved).Bank)).Should().Be(Pin.Of(key), "the bank had no TLS before");
        local.At(new Uri("http://127.0.0.1:9000")).Bank.Should().Be("http://127.0.0.1:9000/");
    }

    private static async Task<string?> RefusalAsync(Func<Task> ask)
    {
        try
        {
            await ask();
            return null;
        }
        catch (ApiException refused)
        {
            return refused.Type;
        }
    }

    private Uri At(int port) => new UriBuilder(Invitation) { Port = port }.Uri;

    // What anybody gets to read who can have TLS with the caller.
    private static async Task<int> CountAsync(
        TcpListener relay, KeyPair keys, CancellationToken stop, TaskCompletionSource? called = null)
    {
        int count = 0;
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using TcpClient caller = await relay.AcceptTcpClientAsync(stop);
                called?.TrySetResult();
                await using SslStream stream = new(caller.GetStream());
                await stream.AuthenticateAsServerAsync(keys.Certificate);
                count += await stream.ReadAsync(new byte[1_000], stop);
            }
            catch (Exception fault) when (fault is IOException or AuthenticationException or OperationCanceledException)
            {
                // The caller has gone, or the test ends.
            }
        }

        return count;
    }

    /// <summary>What begins at once begins, and whoever waits waits for ever.</summary>
    private sealed class StandingTime : TimeProvider
    {
        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) => base.CreateTimer(
            callback, state, dueTime == TimeSpan.Zero ? dueTime : Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }
}

/// <summary>A test that needs a second loopback address, which macOS has not by itself.</summary>
public sealed class SecondAddressFactAttribute : FactAttribute
{
    public SecondAddressFactAttribute()
    {
        Skip = OperatingSystem.IsMacOS() ? "this machine has no address 127.0.0.2" : null;
    }
}
