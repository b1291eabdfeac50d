using System.Text;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Client.Prompt;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Payments;
using Blockchain.Tests.Client.Terminal;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Tests.Client;

/// <summary>Requests that are repeated while the bank is down. Alice has paid the keys rent, a, b and out.</summary>
public sealed class OutageRetryTests : IAsyncLifetime
{
    private const string Rent = """{"to":"bob","amount":"2","key":"rent"}""";
    private const string Paid = """200*"SUCCESS"*"replayed":true*"localCopy":true*""";
    private const string Unsent = "*This attempt changed nothing*";

    private SmallNetwork _network = null!;
    private ClientHost _alice = null!;

    private string Folder => Path.Combine(_network.DataDirectory, "clients", "alice");

    public async ValueTask InitializeAsync()
    {
        _network = await SmallNetwork.StartAsync();
        await (await _network.MemberAsync("bob")).LeaveAsync();
        _alice = await _network.MemberAsync("alice");
        (await RunAsync($"t bob 2 --key rent; pay {List("a", "b")}; withdraw 1 --key out")).Should().StartWith("0");
    }

    public async ValueTask DisposeAsync() => await _network.DisposeAsync();

    [Slow]
    [Fact]
    public async Task A_client_that_cannot_join_answers_requests_for_paid_keys_from_its_own_chain()
    {
        await RestartWithoutBankAsync();
        using IPaymentApi api = PaymentApi.Connect($"{_alice.Address}", Folder);

        (await PostAsync("/transfers", Rent)).Should().Match(Paid);
        (await PostAsync("/withdrawals", """{"amount":"1","key":"out"}""")).Should().Match(Paid);
        (await PostAsync("/batches", Batch("a", "b"))).Should().Match(Paid);
        (await api.PayAsync(new("bob", "2"), "rent")).Should()
            .BeEquivalentTo(new { Status = "SUCCESS", Replayed = true, LocalCopy = true });

        (await PostAsync("/transfers", Rent.Replace("2", "3"))).Should().Match("422*payment-key-used*");
        (await PostAsync("/transfers", Rent.Replace("{", """{"from":"bob","""))).Should().Match("400*from*");
        (await PostAsync("/transfers", Rent.Replace("rent", "new"))).Should().Match($"503{Unsent}");
        (await PostAsync("/transfers", """{"to":"newcomer","amount":"1","key":"n"}""")).Should().Match($"503{Unsent}");
        (await PostAsync("/batches", Batch("a", "new"))).Should().Match($"503{Unsent}");
        (await _alice.Application.Queries.PendingAsync()).Should().BeEmpty();
    }

    [Slow]
    [Fact]
    public async Task A_script_that_cannot_join_does_the_same()
    {
        await RestartWithoutBankAsync();

        (await RunAsync("t bob 2 --key rent")).Should().Match("0*local copy*paid before as rent*");
        (await RunAsync("t bob 2 --key rent", json: true)).Should().Match("""0*"localCopy":true*""");
        (await RunAsync($"pay {List("a", "b")}")).Should().Match("0*local copy*2 PAID_BEFORE*");
        (await RunAsync("t bob 3 --key rent")).Should().Match("1*belongs to another transfer*");
        (await RunAsync("t bob 2 --key new")).Should().Match($"3{Unsent}");
        (await RunAsync($"pay {List("a", "new")}")).Should().Match($"3{Unsent}");
        (await _alice.Application.Queries.PendingAsync()).Should().BeEmpty();
    }

    [Fact]
    public async Task A_member_marks_its_answers_only_while_the_bank_is_down_and_a_pending_key_stays_pending()
    {
        const string DryRun = """{"to":"bob","amount":"1","dryRun":true}""";
        (await PostAsync("/transfers", Rent) + await PostAsync("/transfers", DryRun)).Should().NotContain("localCopy");

        await _network.StopBankAsync();
        await SmallNetwork.UntilAsync(_alice, _ => !_alice.Session.BankReachable);

        (await PostAsync("/transfers", Rent)).Should().Match(Paid);
        (await PostAsync("/transfers", DryRun)).Should().Match("""200*READY*"localCopy":true*""");

        await _alice.Service.SubmitAsync(1, new(2_00), string.Empty, "stored");
        await _alice.DisposeAsync();
        _alice = await _network.ClientAsync(_network.Options("alice"), new FastClock());
        (await PostAsync("/transfers", Rent.Replace("rent", "stored"))).Should().Match("202*PENDING*");
    }

    [Fact]
    public async Task A_client_that_has_found_a_fork_does_not_vouch_for_an_earlier_payment()
    {
        await _alice.Running.Services.GetRequiredService<Inbox>()
            .PostAsync(new ClientInput.FromBank(new FromBank.Durable(1, default)), default);
        await SmallNetwork.UntilAsync(_alice, process => process.Phase == ClientPhase.Stopped);
        CommandRunner prompt = new(_alice.Session, TimeProvider.System);

        foreach (string line in new[] { "t bob 2 --key rent", $"pay {List("a", "b")}" })
        {
            (await prompt.RunAsync(CommandParser.Parse(line)[0].Command!, default)).Lines.Should()
                .ContainSingle(line).Which.Should().Contain("has stopped");
        }

        await RestartWithoutBankAsync();
        (await PostAsync("/transfers", Rent)).Should().Match($"503{Unsent}", "it remembers the fork");
        prompt = new(_alice.Session, TimeProvider.System);
        foreach (string line in new[] { "t bob 2 --key rent", $"pay {List("a", "b")}" })
        {
            (await prompt.RunAsync(CommandParser.Parse(line)[0].Command!, default)).Lines.Should()
                .ContainSingle(line).Which.Should().Contain("stopped on a fork");
        }
    }

    [Fact]
    public async Task A_client_forgets_a_fork_once_the_bank_has_accepted_its_chain_again()
    {
        await _alice.DisposeAsync();
        await File.WriteAllTextAsync(Path.Combine(Folder, "forked"), string.Empty);
        _alice = await _network.MemberAsync("alice");

        await RestartWithoutBankAsync();

        (await PostAsync("/transfers", Rent)).Should().Match(Paid);
    }

    [Fact]
    public async Task A_client_that_has_seen_a_fork_joins_even_for_a_dry_run()
    {
        await _alice.DisposeAsync();
        await File.WriteAllTextAsync(Path.Combine(Folder, "forked"), string.Empty);
        _alice = await _network.ClientAsync(_network.Options("alice") with { JoinOnDemand = true });
        await SmallNetwork.UntilAsync(_alice, process => process.IsReady);

        (await RunAsync("t bob 2 --key rent --dry-run")).Should().StartWith("0");
    }

    private static string Batch(params string[] keys) =>
        """{"transfers":[""" + string.Join(',', keys.Select(key => Rent.Replace("2", "1").Replace("rent", key))) + "]}";

    private string List(params string[] keys)
    {
        string path = Path.Combine(_network.DataDirectory, "list.csv");
        File.WriteAllLines(path, ["to,amount,key", .. keys.Select(key => $"bob,1,{key}")]);
        return $"\"{path}\"";
    }

    private async Task RestartWithoutBankAsync()
    {
        await _alice.DisposeAsync();
        await _network.StopBankAsync();
        _alice = await _network.ClientAsync(_network.Options("alice") with { Follow = true }, new FastClock());
    }

    /// <returns>The exit code and all output.</returns>
    private async Task<string> RunAsync(string commands, bool json = false)
    {
        using StringReader input = new(commands);
        using StringWriter output = new();
        TimeProvider time = _alice.Session.IsKnownMember ? TimeProvider.System : new FastClock();
        int exit = await new ScriptSession(_alice.Session, input, output, output, new(json, false), time)
            .RunAsync(default).WaitAsync(SmallNetwork.Patience);
        return $"{exit} {output}";
    }

    /// <returns>The status code and the body.</returns>
    private async Task<string> PostAsync(string route, string body)
    {
        using HttpClient http = new() { BaseAddress = _alice.Address };
        http.DefaultRequestHeaders.Authorization = new("Bearer", File.ReadAllLines(Path.Combine(Folder, "token"))[0]);
        using StringContent content = new(body, Encoding.UTF8, "application/json");
        using HttpResponseMessage response = await http.PostAsync(route, content);
        return $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}";
    }
}
