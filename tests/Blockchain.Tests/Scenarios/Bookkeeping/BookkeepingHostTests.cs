using System.Net;
using System.Text;
using Blockchain.Bank.Prompt;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Core;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;
using Blockchain.Tests.Bank;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

[Slow]
public sealed class BookkeepingHostTests
{
    [Fact]
    public Task Keyed_operations_count_once_after_a_restore() => RestoreAndRetryAsync(() => null);

    [Fact]
    public async Task A_program_sees_every_operation_and_may_retry_it_concurrently()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        ClientHost bob = await site.MemberAsync("bob");
        using IAccountApi api = Connect(site, await site.MemberAsync("alice"));
        using CancellationTokenSource timeout = new(SmallNetwork.Patience);
        long original = (await SmallNetwork.PayAsync(bob, 2, 3_00)).Index;
        ValueTask<List<Payment>> streamed = api.StreamAsync(null, timeout.Token)
            .Where(each => each.Status == "SUCCESS").Take(6).ToListAsync(timeout.Token);
        BatchRequest batch = new([new("bob", "1") { Key = "a" }, new("bob", "2") { Key = "b" }]);

        (await api.PayAtomicAsync(batch with { DryRun = true })).Status.Should().Be("READY");
        await RaceAsync(() => api.WithdrawAsync(new("1.50"), "w"));
        Payment refund = await RaceAsync(() => api.RefundAsync(new($"{original}"), "r"));
        await RaceAsync(async () => (await api.PayAtomicAsync(batch)).Transfers[1]);
        await RaceAsync(async () =>
            ((BookingDto)(await site.AdminAsync("deposit", "alice", "4", "--key", "d")).Json).Txid);

        List<Payment> seen = await streamed;
        seen.Select(each => $"{each.Kind} {each.From}>{each.To} {each.Amount}".Trim()).Should().Equal(
            "1>2 3.00", "WITHDRAWAL 2>0 1.50", "REFUND 2>1 3.00", "2>1 1.00", "2>1 2.00", "DEPOSIT 0>2 4.00");
        (refund.RefundOf, seen[4].Batch).Should().Be((seen[0].Id, seen[3].Id));
        (await api.GetHistoryAsync()).Transfers.Where(each => each.Status == "SUCCESS").Should().Equal(seen);
        (await api.GetAsync(seen[5].Id)).Booked.Should().NotBeNull();
        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 9.50");

        static async Task<T> RaceAsync<T>(Func<Task<T>> call) =>
            (await Task.WhenAll(call(), call(), call())).Append(await call()).Distinct().Single();
    }

    [Fact]
    public async Task The_largest_batch_is_paid_on_credit()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.MemberAsync("bob");
        using IAccountApi api = Connect(site, await site.MemberAsync("alice"));
        string wide = string.Concat(Enumerable.Repeat("\U0001F4B0", Limits.MemoCharacters));
        PaymentRequest[] rows = [.. Enumerable.Range(1_000, Limits.AtomicTransfers + 1)
            .Select(i => new PaymentRequest("bob", "1", wide) { Key = $"{wide[..120]}{i}" })];
        await site.AdminAsync("limit", "alice", "990");

        (await api.PayAtomicAsync(new(rows[1..]))).Status.Should().Be("SUCCESS");
        (await Assert.ThrowsAnyAsync<Refit.ApiException>(() => api.PayAtomicAsync(new(rows))))
            .StatusCode.Should().Be(HttpStatusCode.BadRequest);
        (await api.GetBalanceAsync()).Balance.Should().Be("-990.00");
    }

    [Fact]
    public async Task Bad_input_changes_nothing_and_keeps_the_format()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        ClientHost alice = await site.MemberAsync("alice");
        long blocks = (await site.StatusAsync()).Blocks;
        using StringWriter output = new();
        using HttpClient http = new() { BaseAddress = alice.Address };
        http.DefaultRequestHeaders.Authorization =
            new("Bearer", File.ReadAllLines(site.PathOf("clients/alice/token"))[0]);

        string[] orders =
        [
            "deposit alice 0", "deposit alice -5", "deposit alice 1.005", "deposit alice 1 200", "deposit nobody 1",
            "deposit alice 1 --kye k", "deposit alice 1 --key ''", "deposit alice 1 a # --key k", "deposit alice",
            "limit alice -1", "limit alice 1 000", "limit alice 1e3", "close alice", "deposit alice 1 a; b --key k",
        ];
        foreach (string order in orders)
        {
            await new BankPrompt(site.Bank.Service, new MemoryLedgerStore(), output).ExecuteAsync(order, default);
        }

        foreach (string line in new[] { "withdraw", "withdraw -1", "withdraw 1 200", "refund x", "refund 1 0" })
        {
            (await RunAsync(alice, line)).Exit.Should().Be(2, line);
        }

        foreach ((string route, string body, int status) in new[]
        {
            ("refunds", """{"original":1,"amuont":"1"}""", 400), ("refunds?key=k", """{"original":1}""", 422),
            ("refunds?key=k", """{"original":9223372036854775807}""", 422),
            ("withdrawals", """{"amount":1}""", 400),
            ("batches", """{"transfers":[{"to":"x","amount":"1"}]}""", 400), ("batches", """{"transfers":[1]}""", 400),
            ("batches", """{"transfers":[{"to":"x","amount":"1","key":"k"}]}""", 422), ("batches", "{}", 400),
        })
        {
            using StringContent content = new(body, Encoding.UTF8, "application/json");
            ((int)(await http.PostAsync(route, content)).StatusCode).Should().Be(status, body);
        }

        output.ToString().TrimEnd().Split('\n').Should().HaveCount(orders.Length + 1, "the last line has two commands");
        (await RunAsync(alice, "withdraw 1 --dry-run")).Exit.Should().Be(0);
        (await site.StatusAsync()).Blocks.Should().Be(blocks);
    }

    internal static async Task RestoreAndRetryAsync(Func<string?> newStore)
    {
        await using Site site = await Site.StartAsync(store: newStore());
        (ClientHost bob, ClientHost alice) = (await site.MemberAsync("bob"), await site.MemberAsync("alice"));
        long original = (await SmallNetwork.PayAsync(bob, 2, 3_00)).Index;
        File.WriteAllText(site.PathOf("list.csv"), "to,amount,key\nbob,10,a\nbob,20,b\n");
        await site.BackupAsync();
        await RunAllAsync();
        await site.LoseBankAsync();
        await alice.DisposeAsync();
        await bob.DisposeAsync();

        // Without checkpoints, only the signatures in the blocks vouch for them.
        File.Delete(site.PathOf("clients/alice/checkpoint"));
        File.Delete(site.PathOf("clients/bob/checkpoint"));
        site.Store = newStore() is { } store ? Blockchain.Bank.Postgres.PostgresAddress.Parse(store) : null;
        await site.RestoreAsync();
        await site.StartBankAsync();
        Task early = site.AdminAsync("deposit", "alice", "5", "--key", "d");
        await site.ClientAsync("bob");
        alice = await site.MemberAsync("alice");
        await early;
        await RunAllAsync();

        // A start compares the stored balances with the chain.
        await site.StopBankAsync();
        await site.StartBankAsync();
        (await site.BalancesAsync()).Should().Be("bob 38.00, alice -15.00");

        async Task RunAllAsync()
        {
            await site.AdminAsync("deposit", "alice", "5", "--key", "d");
            await site.AdminAsync("limit", "alice", "100");
            (int exit, string output) = await RunAsync(
                alice, $"pay '{site.PathOf("list.csv")}' --atomic; withdraw 2 --key w; refund {original} 1 --key r; "
                    + "balance all; history; print full; verify");
            exit.Should().Be(0, output);
            output.Should().ContainAll("-15.00", "DEPOSIT", "LIMIT", "WITHDRAWAL", "REFUND", "batch=");
        }
    }

    private static IAccountApi Connect(Site site, ClientHost client) =>
        PaymentApi.ConnectAccount(client.Address.ToString(), site.PathOf($"clients/{client.Session.Name}"));

    private static async Task<(int Exit, string Output)> RunAsync(ClientHost client, string commands)
    {
        using StringReader input = new(commands);
        using StringWriter output = new();
        Script script = new(input, output, output, new ScriptOptions(Json: false, KeepGoing: false));
        int exit = await new LocalTarget(client.Session, script, TimeProvider.System).RunScriptAsync(default);
        return (exit, output.ToString());
    }
}
