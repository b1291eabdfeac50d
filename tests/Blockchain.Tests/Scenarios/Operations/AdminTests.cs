using System.Net;
using System.Reflection;
using System.Text.Json.Nodes;
using Blockchain.Bank.Contracts;
using Blockchain.Client.Hosting;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

[Slow]
public sealed class AdminTests
{
    [Fact]
    public async Task A_suspension_lasts_across_restarts_until_the_account_is_resumed()
    {
        await using Site site = await Site.StartAsync();
        ClientHost bob = await site.MemberAsync("bob");

        (await site.AdminAsync("suspend", "BOB")).Json.Should().Be(new AccountChangeDto(1, "bob", true));

        (await Site.EndOfAsync(bob)).Should().Be(new ClientEvent.JoinRefused(JoinRefusal.Suspended));
        await site.StopBankAsync();
        await site.StartBankAsync();
        (await site.RefusalOfAsync("bob")).Should().Be(JoinRefusal.Suspended);
        await site.AdminAsync("resume", "1");
        await site.MemberAsync("bob");
    }

    [Fact]
    public async Task The_opening_deposit_and_closed_admission_survive_a_restart_without_options()
    {
        await using Site site = await Site.StartAsync(options => options.Deposit = new Money(0));
        await site.AdminAsync("admission", "Closed");
        await site.StopBankAsync();
        await site.StartBankAsync();

        (await site.RefusalOfAsync("alcie")).Should().Be(JoinRefusal.AdmissionClosed);
        await site.AdminAsync("admission", "open");
        await site.MemberAsync("alcie");

        (await site.BalancesAsync()).Should().Be("alcie 0.00");
    }

    [Fact]
    public async Task Status_names_the_lock_holder_and_whom_a_transfer_waits_for()
    {
        await using Site site = await Site.StartAsync();
        ClientHost alice = await site.MemberAsync("alice", hold: TimeSpan.FromMinutes(1));
        ClientHost bob = await site.MemberAsync("bob");
        await SmallNetwork.UntilAsync(alice, process => process.View!.Members.Count == 2);
        await alice.Service.SubmitAsync(2, new Money(1), "");
        await SmallNetwork.UntilAsync(alice, process => process.InCriticalSection);
        await bob.Service.SubmitAsync(1, new Money(1), "");

        BankStatusDto status = await site.StatusAsync(each => each.Accounts[1].WaitingFor.Length > 0);

        status.LockHolder.Should().Be("alice");
        status.Accounts[1].WaitingFor.Should().Equal("alice");
        status.Accounts.Should().OnlyContain(one => one.Member && one.Version == ProgramVersion.Current.Release);
        await site.AdminAsync("suspend", "alice");
        await SmallNetwork.UntilAsync(bob, process => process.Pending.Count == 0);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Neither_an_invitation_nor_a_client_credential_opens_any_admin_route(bool tls)
    {
        await using Site site = await Site.StartAsync(options => options.Tls = tls);
        await site.MemberAsync("alice");
        using KeyPair key = KeyPair.Load(File.ReadAllText(site.PathOf("clients/alice/key.pem")));
        using HttpClient http = tls
            ? new(new DirectHandler(site.Invitation!, key))
            : new(new SocketsHttpHandler { UseProxy = false });
        http.DefaultRequestHeaders.Authorization =
            tls ? null : new("Bearer", File.ReadAllText(site.PathOf("clients/alice/token")).Trim());

        foreach (MethodInfo method in typeof(IBankAdmin).GetMethods())
        {
            Refit.HttpMethodAttribute route = method.GetCustomAttribute<Refit.HttpMethodAttribute>()!;
            using HttpRequestMessage request = new(
                route.Method, new Uri(site.Bank.Address, $"{route.Path}?account=alice&suspended=true&open=false"));
            (await http.SendAsync(request)).StatusCode.Should().Be(HttpStatusCode.Forbidden, route.Path);
        }

        site.Bank.Service.Policy.Should().BeEquivalentTo(BankPolicy.Default);
        BackupTests.ShouldBeOwnerOnly(site.PathOf("bank/admin.json"));
    }

    [Fact]
    public async Task A_missing_field_of_an_order_is_refused_by_name()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        using HttpClient http = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = site.Bank.Address };
        http.DefaultRequestHeaders.Authorization = new(
            "Bearer", (string?)JsonNode.Parse(File.ReadAllText(site.PathOf("bank/admin.json")))!["token"]);
        (string Route, string Body, string Field)[] requests =
        [
            ("deposit", """{"account":"bob"}""", "amount"), ("deposit", """{"amount":"1"}""", "account"),
            ("limit", """{"account":"bob"}""", "amount"), ("limit", "{}", "account"),
            ("close", """{"account":null}""", "account"),
        ];

        foreach ((string route, string body, string field) in requests)
        {
            using HttpResponseMessage response = await http.PostAsync(
                $"/admin/{route}", new StringContent(body, null, "application/json"));

            response.StatusCode.Should().Be(HttpStatusCode.BadRequest, $"{route} {body}");
            (await response.Content.ReadAsStringAsync()).Should().Contain($"'{field}' is required.");
        }
    }

    [Fact]
    public async Task Mistakes_get_distinct_errors()
    {
        await using Site site = await Site.StartAsync();

        (await Assert.ThrowsAsync<ApiException>(() => site.AdminAsync("suspend", "no/body&x")))
            .Type.Should().Be(ProblemTypes.NotFound);
        (await Assert.ThrowsAsync<CliException>(() => site.AdminAsync("admission", "shut")))
            .ExitCode.Should().Be(ExitCode.Usage);
        await site.StopBankAsync();
        (await Assert.ThrowsAsync<CliException>(() => site.AdminAsync("status")))
            .ExitCode.Should().Be(ExitCode.Unreachable);
    }
}
