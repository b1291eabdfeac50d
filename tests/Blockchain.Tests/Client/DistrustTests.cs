using System.Text.Json;
using System.Text.RegularExpressions;
using Blockchain.Client;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.Tests.Client;

/// <summary>Real clients of a bank whose answers are falsified on their way, or whose ledger has forked.</summary>
[Slow]
public sealed class DistrustTests
{
    [Theory]
    [InlineData(1, false, false)]
    [InlineData(1, false, true)]
    [InlineData(1, true, false)]
    [InlineData(1, true, true)]
    [InlineData(9, false, false)]
    public async Task A_client_that_is_assigned_another_account_raises_the_alarm_and_shows_no_balance(
        int assigned, bool ownerFollows, bool follows)
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost alice = await network.ClientAsync(network.Options("alice") with { Follow = ownerFollows });
        await SmallNetwork.UntilAsync(alice, process => process.IsReady);
        await using CutProxy wire = new(network.Bank.Address.Port);
        wire.Edit = text => AssignAccount(text, assigned);

        ClientHost bob = await network.ClientAsync(Through(wire, network, "bob") with { Follow = follows });
        await SmallNetwork.UntilAsync(bob, process => process.Phase == ClientPhase.Stopped || process.IsReady);

        StopReason.Find(bob.Session)!.Lines[0].Should().Contain("ALARM").And.Contain($"account {assigned}");
        (await bob.Application.Accounts.OverviewAsync()).Should().BeNull();
    }

    [Fact]
    public async Task A_client_never_saves_another_number_for_an_account_that_its_chain_has()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await (await network.MemberAsync("alice")).DisposeAsync();
        await (await network.MemberAsync("bob")).DisposeAsync();
        await using CutProxy wire = new(network.Bank.Address.Port);
        wire.Edit = text => AssignAccount(text, 1);

        ClientHost bob = await network.ClientAsync(Through(wire, network, "bob"));

        (await VerdictOfAsync(bob)).Should().Contain("ALARM").And.Contain("account 1");
        ClientIdentity.Read(Path.Combine(network.DataDirectory, "clients", "bob", "identity.json"))!.Id.Should().Be(2);
    }

    [Fact]
    public async Task A_copy_that_only_reads_learns_at_once_that_its_key_was_replaced()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await (await network.MemberAsync("bob")).DisposeAsync();
        string key = Path.Combine(network.DataDirectory, "clients", "bob", "key.pem");
        byte[] old = await File.ReadAllBytesAsync(key);
        await KeyReplacement.RunAsync(network.DataDirectory, "bob", null, default);
        await File.WriteAllBytesAsync(key, old);

        ClientHost copy = await network.ClientAsync(network.Options("bob") with { JoinOnDemand = true });

        (await copy.Session.TryCatchUpAsync(default)).Should().BeFalse("only a join is refused with the reason");
    }

    [Fact]
    public async Task A_key_that_the_bank_has_put_under_another_name_raises_the_alarm_at_every_start()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientFolder.Open(network.DataDirectory, "alice", $"{network.Bank.Address}").Dispose();
        await OpenAccountWithKeyOfAsync(network, "alice", "mallory");

        await ShouldRaiseAlarmAsync();
        await using (ClientHost reader = await ClientHost.StartAsync(
            network.Options("alice") with { JoinOnDemand = true }, null, default))
        {
            (await reader.Session.TryCatchUpAsync(default)).Should().BeFalse("only a join raises the alarm");
        }

        await ShouldRaiseAlarmAsync();
        await KeyReplacement.RunAsync(network.DataDirectory, "alice", null, default);
        await ShouldRaiseAlarmAsync();

        async Task ShouldRaiseAlarmAsync()
        {
            await using ClientHost alice = await ClientHost.StartAsync(network.Options("alice"), null, default);

            (await VerdictOfAsync(alice)).Should().Contain("mallory instead of alice");
            (await alice.Application.Accounts.OverviewAsync()).Should().BeNull();
        }
    }

    [Fact]
    public async Task A_replacement_key_that_the_bank_has_put_under_another_name_raises_the_alarm()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await (await network.MemberAsync("alice")).DisposeAsync();
        Func<Task> restore = await CopyBankAsync(network);
        await KeyReplacement.RunAsync(network.DataDirectory, "alice", null, default);
        await restore();
        await OpenAccountWithKeyOfAsync(network, "alice", "mallory");

        ClientHost alice = await network.ClientAsync(network.Options("alice"));

        (await VerdictOfAsync(alice)).Should().Contain("mallory instead of alice");
    }

    [Fact]
    public async Task A_key_that_its_user_copied_into_another_folder_runs_its_account_and_can_be_replaced_there()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await (await network.MemberAsync("laptop")).DisposeAsync();
        await (await network.MemberAsync("alice")).DisposeAsync();
        CopyKey(network, "alice", "laptop");

        await using (ClientHost laptop = await network.ClientAsync(network.Options("laptop")))
        {
            (await VerdictOfAsync(laptop)).Should().Be("runs alice");
        }

        await KeyReplacement.RunAsync(network.DataDirectory, "laptop", null, default);
        (await VerdictOfAsync(await network.ClientAsync(network.Options("laptop")))).Should().Be("runs alice");
    }

    [Fact]
    public async Task Balances_come_from_the_chain_whatever_the_bank_answers()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost alice = await network.MemberAsync("alice");
        await using CutProxy wire = new(network.Bank.Address.Port);
        ClientHost bob = await network.ClientAsync(Through(wire, network, "bob") with { Follow = true });
        await SmallNetwork.UntilAsync(bob, process => process.IsReady);
        await SmallNetwork.UntilAsync(alice, process => process.Ledger.Accounts.Count == 2);
        wire.Edit = text => text.Replace("\"balance\":\"1", "\"balance\":\"9");
        IEnumerable<string> heard = wire.Record();

        await SmallNetwork.PayAsync(alice, 2, 5_00);

        (await bob.Session.BalanceAsync(2, default)).Balance.Should().Be("15.00");
        (await bob.Session.BalancesAsync(default)).Select(account => account.Balance).Should().Equal("5.00", "15.00");
        string.Concat(heard).Should().Contain("\"balance\":\"15.00\"", "the bank was asked");
    }

    [Theory]
    [InlineData(false, "matches so far; the bank is at block ")]
    [InlineData(true, "parted from the bank's")]
    public async Task Verify_compares_a_shorter_chain_at_its_own_length(bool isForked, string comparison)
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await (await network.MemberAsync("bob")).DisposeAsync();
        Func<Task> restore = await CopyBankAsync(network);
        ClientHost alice = await network.MemberAsync("alice");
        long count = (await SmallNetwork.PayAsync(alice, 1, 7_00)).Index + 1;
        await alice.DisposeAsync();
        if (isForked)
        {
            await restore();
        }

        await GrowAsync();
        string folder = Path.Combine(network.DataDirectory, "clients", "alice");
        using KeyPair keys = KeyPair.Load(await File.ReadAllTextAsync(Path.Combine(folder, "key.pem")));
        using BankCalls calls = new(new BankAddresses(network.Bank.Address), keys);

        VerifyResult result = await OwnAudit.RunAsync(folder, count, calls, default);

        OwnAudit.Describe(result.Comparison).Should().StartWith(comparison);
        (result.Fault is not null).Should().Be(isForked);

        async Task GrowAsync()
        {
            ClientHost client = await network.MemberAsync("carol");
            for (int i = 0; i < count; i++)
            {
                await SmallNetwork.PayAsync(client, 1, 1);
            }

            await SmallNetwork.UntilAsync(client, process => process.Checkpoint?.Index >= count);
        }
    }

    [Fact]
    public async Task Followers_without_addresses_confirm_each_other_and_remember_it()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync(tls: true);
        ClientOptions options = network.Options("alice") with { Follow = true, Tls = false };
        ClientHost alice = await network.ClientAsync(options);
        await SmallNetwork.UntilAsync(alice, process => process.IsReady);
        (await CopyStatus.ReadAsync(alice.Session)).Confirmed.Should().BeNull();
        ClientHost bob = await network.ClientAsync(options with { Name = "bob" });

        await SmallNetwork.UntilAsync(alice, process => process.Confirmation is not null);
        await SmallNetwork.UntilAsync(bob, process => process.Confirmation is not null);

        (await alice.Application.Queries.FollowersAsync(default)).Single().Endpoint.Should().BeEmpty();
        CopyStatus copy = await CopyStatus.ReadAsync(alice.Session);
        CopyText.Lines(copy).Should().SatisfyRespectively(
            line => line.Should().MatchRegex(@"^bob last confirmed this chain on \d{4}-.*, up to block \d+$"),
            line => line.Should().MatchRegex(@"^ledger code \d+:( [0-9a-f]{4}){6}$"));
        (await CopyStatus.ReadAsync(bob.Session)).Code.Should().Be(copy.Code);
        await bob.DisposeAsync();
        await alice.DisposeAsync();
        (await network.ClientAsync(options)).Session.Witnesses!.Confirmed.Should().Be(copy.Confirmed);
    }

    // With the old checksum, the lie would look like damage.
    private static string AssignAccount(string text, int account) =>
        Regex.Replace(text, """\{.*"id":2,"ledger".*\}""", json =>
        {
            JoinAnswerDto answer = JsonSerializer.Deserialize(json.Value, WireJson.Default.JoinAnswerDto)!;
            return json.Value.Replace("\"id\":2,\"ledger\"", $"\"id\":{account},\"ledger\"")
                .Replace(answer.Checksum!, JoinChecksum.AddTo(answer with { Id = account }).Checksum);
        });

    private static async Task<string> VerdictOfAsync(ClientHost client)
    {
        await SmallNetwork.UntilAsync(client, process => process.Phase is ClientPhase.Stopped or ClientPhase.Member);
        return StopReason.Find(client.Session)?.Lines[0]
            ?? $"runs {(await client.Application.Accounts.OverviewAsync())!.Owner.Name}";
    }

    /// <returns>What restarts the bank on the copy.</returns>
    private static async Task<Func<Task>> CopyBankAsync(SmallNetwork network)
    {
        string store = Path.Combine(network.DataDirectory, "bank");
        await network.StopBankAsync();

        // Without its mark, the bank does not know that it runs on a copy.
        Dictionary<string, byte[]> copy = Directory.GetFiles(store).Except([Path.Combine(store, "origin")])
            .ToDictionary(path => path, File.ReadAllBytes);
        await network.StartBankAsync();
        return async () =>
        {
            await network.StopBankAsync();
            Array.ForEach(Directory.GetFiles(store), File.Delete);
            await Task.WhenAll(copy.Select(file => File.WriteAllBytesAsync(file.Key, file.Value)));
            await network.StartBankAsync();
        };
    }

    // A dishonest bank needs only the public key for this. An honest one must be asked with the private key.
    private static async Task OpenAccountWithKeyOfAsync(SmallNetwork network, string owner, string name)
    {
        ClientFolder.Open(network.DataDirectory, name, $"{network.Bank.Address}").Dispose();
        CopyKey(network, owner, name);
        await (await network.MemberAsync(name)).DisposeAsync();
    }

    private static void CopyKey(SmallNetwork network, string from, string to) => File.Copy(
        Path.Combine(ClientFolder.PathOf(network.DataDirectory, from), "key.pem"),
        Path.Combine(ClientFolder.PathOf(network.DataDirectory, to), "key.pem"), overwrite: true);

    private static ClientOptions Through(CutProxy wire, SmallNetwork network, string name) =>
        network.Options(name) with { Bank = new Uri($"http://127.0.0.1:{wire.EndPoint.Port}") };
}
