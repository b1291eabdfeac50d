using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Client;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Prompt;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Mandates;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Guidance;

/// <summary>The outcomes that the bank and the client decide themselves.</summary>
public sealed class WriteOutcomeTests
{
    [Theory]
    [InlineData(429, "about:blank", null, "unknown")]
    [InlineData(408, "https://example.org/timeout", "not-applied", "unknown")]
    [InlineData(429, ProblemTypes.Prefix + "too-many-requests", null, "not-applied")]
    [InlineData(408, ProblemTypes.Prefix + "http", null, "unknown")]
    [InlineData(503, ProblemTypes.Unavailable, null, "unknown")]
    [InlineData(503, ProblemTypes.Unavailable, "not-applied", "not-applied")]
    [InlineData(409, ProblemTypes.Prefix + "refused", "applied", "applied")]
    [InlineData(409, ProblemTypes.Prefix + "refused", "a later value", "unknown")]
    public void Only_our_own_problems_are_definite(int status, string type, string? stated, string outcome) =>
        WriteOutcomes.OfResponse(status, type, stated).Name().Should().Be(outcome);

    [Theory]
    [InlineData(WriteOutcome.Unknown, WriteOutcome.NotApplied, WriteOutcome.Unknown)]
    [InlineData(WriteOutcome.Applied, WriteOutcome.Unknown, WriteOutcome.Applied)]
    [InlineData(WriteOutcome.NotApplied, WriteOutcome.NotApplied, WriteOutcome.NotApplied)]
    public void A_later_write_does_not_hide_an_earlier_one(WriteOutcome first, WriteOutcome second, WriteOutcome both)
    {
        WriteAttempt attempt = new();
        attempt.Add(first);
        attempt.Add(second);
        attempt.Outcome.Should().Be(both);
    }

    [Theory]
    [InlineData(502, "about:blank", true)]
    [InlineData(429, ProblemTypes.Prefix + "too-many-requests", true)]
    [InlineData(422, ProblemTypes.Prefix + "refused", false)]
    public void A_failure_that_may_pass_recalls_earlier_attempts(int status, string type, bool recalls) =>
        new WriteAttempt().Explain(new ApiException(status, type, "Failed", "no")).Line
            .Contains("an earlier one may have").Should().Be(recalls);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_failed_order_of_a_script_has_its_own_outcome(bool isRemote)
    {
        await using Club club = await Club.StartAsync("ann", "bob");
        await club.RunAsync("bob", "allow ann 3");
        File.WriteAllText(club.Site.PathOf("dues.csv"), "from,amount,key\nbob,2,may\nbob,5,june\n");
        string collect = $"collect '{club.Site.PathOf("dues.csv")}' --yes";

        (await OutcomeAsync("t bob 1", 0)).Should().BeNull();
        (await OutcomeAsync("t bob 1; balance nobody", 1)).Should().BeNull();
        (await OutcomeAsync("t bob 1; t nobody 1", 1)).Should().Be("not-applied");
        (await OutcomeAsync("t bob 1 pizza; beer", 2)).Should().BeNull();
        (await OutcomeAsync("t bob 1 pizza; t for two", 2)).Should().BeNull();
        (await OutcomeAsync("t bob 99", 1)).Should().Be("not-applied");
        (await OutcomeAsync("t bob", 2)).Should().Be("not-applied");
        (await OutcomeAsync(collect, 1)).Should().Be("applied");
        (await OutcomeAsync(collect, 1)).Should().Be("not-applied");
        (await club.Site.BalancesAsync()).Should().Be("ann 7.00, bob 13.00");

        async Task<string?> OutcomeAsync(string commands, int exit)
        {
            string output = await club.RunAsync("ann", commands, exit, json: true, answer: isRemote ? "y" : null);
            return (string?)JsonNode.Parse(output.TrimEnd().Split('\n')[^1])!["outcome"];
        }
    }

    [Theory]
    [InlineData("application/json")]
    [InlineData("text/plain")]
    public async Task Refused_writes_have_an_outcome_over_HTTP_and_reads_have_none(string accept)
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        Uri ann = (await site.MemberAsync("ann")).Address, bank = site.Bank.Address;
        string token = File.ReadAllText(site.PathOf("clients/ann/token")).Trim();
        string admin = Pin.RightOf(AdminCredential.Find(site.Folder)!)!;

        foreach ((Uri server, string path, string secret, string? body) in new[]
        {
            (ann, "/transfers", token, """{"to":"nobody","amount":"1"}"""), (ann, "/transfers", token, "{"),
            (ann, "/transfers", "wrong", "{}"), (ann, "/transfers/1", token, null),
            (bank, "/admin/deposit", admin, """{"account":"nobody","amount":"1"}"""),
            (bank, "/admin/deposit", admin, "{"), (bank, "/admin/deposit", "wrong", "{}"),
            (bank, "/accounts/9", admin, null),
        })
        {
            using HttpClient http = new(new DirectHandler(server)) { BaseAddress = server };
            http.DefaultRequestHeaders.Authorization = new("Bearer", secret);
            http.DefaultRequestHeaders.Accept.ParseAdd(accept);
            using StringContent content = new($"{body}", Encoding.UTF8, "application/json");
            using HttpResponseMessage reply =
                await (body is null ? http.GetAsync(path) : http.PostAsync(path, content));
            JsonNode problem = JsonNode.Parse(await reply.Content.ReadAsStringAsync())!;
            $"{problem["type"]}".Should().StartWith(ProblemTypes.Prefix);
            ((string?)problem["outcome"]).Should().Be(body is null ? null : "not-applied", $"{path} {secret}");
        }
    }

    [Fact]
    public async Task A_list_that_was_booked_before_is_applied_like_a_single_order()
    {
        await using Club club = await Club.StartAsync("ann", "bob");
        string list = club.Site.PathOf("list.csv");
        File.WriteAllText(list, "to,amount,key\nbob,2,may\n");
        for (int run = 0; run < 2; run++)
        {
            AdminConsole console = AdminConsole.None;
            CommandRunner runner = new(club["ann"].Running.Application, null) { Attempt = new() };
            await runner.RunAsync(new PayList(list, DryRun: false), default);
            await club.Site.AdminAsync(console, "deposit", list);
            (runner.Attempt.Outcome, console.Attempt.Outcome).Should().Be((WriteOutcome.Applied, WriteOutcome.Applied));
        }

        (await club.Site.BalancesAsync()).Should().Be("ann 8.00, bob 14.00");
    }

    [Theory]
    [InlineData("--urgent")]
    [InlineData("--dry-run")]
    [InlineData("rent --key k")]
    public void The_advised_form_of_a_memo_is_only_text(string memo) =>
        CommandParser.Parse($"t bob 1 --memo=\"{memo}\"").Single().Command.Should()
            .BeEquivalentTo(new { DryRun = false, Order = new { Memo = memo, Key = (string?)null } });

    [Fact]
    public async Task An_import_whose_invitations_cannot_be_written_is_applied()
    {
        await using Site site = await Site.StartAsync();
        File.WriteAllText(site.PathOf("members.csv"), "name,balance\nann,5\n");
        Directory.CreateDirectory(site.PathOf("bank/invitations/ann.txt"));
        AdminConsole console = AdminConsole.None;

        await Assert.ThrowsAsync<ApiException>(() => site.AdminAsync(console, "import", site.PathOf("members.csv")));

        (console.Attempt.Outcome, await site.BalancesAsync()).Should().Be((WriteOutcome.Applied, "ann 5.00"));
    }

    [Fact]
    public async Task A_rotation_keeps_its_key_if_a_proxy_forwards_it_and_then_refuses()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await Site.QuitAsync(await site.MemberAsync("ann"));
        await using CutProxy proxy = new(site.Bank.Address.Port);
        proxy.Edit = text => text.Replace("204 No Content\r\n", "429 Busy\r\nContent-Length: 0\r\n");
        WriteAttempt attempt = new();

        await Assert.ThrowsAsync<ApiException>(
            () => KeyReplacement.RunAsync(site.Data, "ann", new Uri($"http://{proxy.EndPoint}"), attempt, default));

        attempt.Outcome.Should().Be(WriteOutcome.Unknown);
        await (await site.MemberAsync("ann")).ScriptAsync("withdraw 1");
    }

    [Fact]
    public async Task A_write_without_a_body_is_sent_once_if_the_connection_closes()
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        Uri address = new($"http://{server.LocalEndpoint}");
        Task sending = Rest.Connect<IBankAdmin>(address, AdminJson.Default).ReinviteAsync("ann", default);
        using (Socket connection = await server.AcceptSocketAsync())
        {
            await connection.ReceiveAsync(new byte[4_096]);
            server.Stop();
        }

        // A second request would find nobody listening, and so seem never to have been sent.
        WriteAttempt.OutcomeOf(await Assert.ThrowsAsync<HttpRequestException>(() => sending))
            .Should().Be(WriteOutcome.Unknown);
    }

    [Fact]
    public async Task A_dropped_write_is_unknown_even_if_the_port_also_speaks_TLS()
    {
        await using Site site = await Site.StartAsync();
        IBankAdmin bank =
            Rest.Connect<IBankAdmin>(new($"http://{site.Invitation!.Authority}"), AdminJson.Default);

        Exception error = await Assert.ThrowsAsync<HttpRequestException>(() => bank.EvictAsync("ann", default));

        error.Message.Should().Contain("requires https");
        WriteAttempt.OutcomeOf(error).Should().Be(WriteOutcome.Unknown);
    }

    [Fact]
    public async Task A_payment_is_unknown_if_a_redirect_after_it_leads_to_an_error()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        ClientHost ann = await site.MemberAsync("ann");
        await using CutProxy proxy = new(ann.Address.Port);
        using Payments.IAccountApi api =
            Payments.PaymentApi.ConnectAccount($"http://{proxy.EndPoint}", site.PathOf("clients/ann"));

        foreach (string target in new[] { "/missing", $"http://127.0.0.1:{Ports.Free()}/" })
        {
            proxy.Edit = text => text.Replace("200 OK\r\n", $"303 See Other\r\nLocation: {target}\r\n");
            Exception error = await Assert.ThrowsAnyAsync<Exception>(() => api.WithdrawAsync(new("1"), null));
            Payments.PaymentApi.OutcomeOf(error).Should().Be(Payments.WriteOutcome.Unknown);
        }

        (await site.BalancesAsync()).Should().Be("ann 8.00");
    }

    [Theory]
    [InlineData("rent", true)]
    [InlineData("", false)]
    public async Task Canceling_a_key_offline_warns_that_it_may_have_been_paid(string key, bool warns)
    {
        await using Club club = await Club.StartAsync("bob", "ann");
        await StoreOfflineAsync(club, key);

        string said = await club["ann"].ScriptAsync("cancel");

        said.Should().Contain("CANCELLED");

        // The copy is stale, or partial if the bank stopped before ann had the view without bob.
        said.Contains("warning:").Should().Be(warns, said);
    }

    [Fact]
    public async Task A_one_shot_cancel_catches_up_before_it_answers()
    {
        await using Club club = await Club.StartAsync("bob", "ann");
        await StoreOfflineAsync(club, "rent");
        await club["ann"].DisposeAsync();
        await club.Site.StartBankAsync();
        ClientHost ann = await club.Site.ClientAsync("ann");
        using StringWriter output = new();
        Script script = new(new StringReader("cancel rent"), output, output, new ScriptOptions(false, false));

        // This clock never ends the wait for the bank.
        await new LocalTarget(ann.Session, script, new StoppedClock()).RunScriptAsync(default)
            .WaitAsync(SmallNetwork.Patience);

        output.ToString().Should().Contain("it settled in block");
    }

    private static async Task StoreOfflineAsync(Club club, string key)
    {
        await Site.QuitAsync(club["bob"]);
        await club.Site.StopBankAsync();
        await SmallNetwork.UntilAsync(club["ann"], _ => !club["ann"].Session.BankReachable);
        await club["ann"].Session.SubmitAsync(1, new Money(3_00), "", key);
    }

    private sealed class StoppedClock : TimeProvider
    {
        public override long GetTimestamp() => 0;
    }
}
