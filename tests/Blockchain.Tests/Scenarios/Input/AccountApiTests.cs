using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Blockchain.Client.Hosting;
using Blockchain.Core.Protocol;
using Blockchain.Payments;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Input;

public sealed class AccountApiTests : IAsyncLifetime
{
    private SmallNetwork _network = null!;
    private ClientHost _alice = null!;
    private ClientHost _bob = null!;

    private string Folder => Path.Combine(_network.DataDirectory, "clients", "alice");

    public async ValueTask InitializeAsync()
    {
        _network = await SmallNetwork.StartAsync();
        _bob = await _network.MemberAsync("bob");
        _alice = await _network.MemberAsync("alice");
    }

    public async ValueTask DisposeAsync() => await _network.DisposeAsync();

    [Fact]
    public async Task Every_way_to_send_a_key_pays_once_and_marks_the_replay()
    {
        (await PostAsync(Sample("key-in-body.json"))).Body["replayed"].Should().BeNull();

        foreach ((string members, string header) in new[]
        {
            (""","key":"invoice-18" """, "Accept:*/*"), (""","idempotency_key":"invoice-18" """, "Accept:*/*"),
            ("", "X-Idempotency-Key:invoice-18"), (""","KEY":"invoice-18","from":2""", "Idempotency-Key:invoice-18"),
        })
        {
            ((bool?)(await PostAsync(Body(members), header)).Body["replayed"]).Should().BeTrue(members + header);
        }

        using IAccountApi api = Connect();
        Payment first = await api.PayAsync(new PaymentRequest("bob", "1"), "März/1 &+");
        (await api.GetByKeyAsync("März/1 &+")).Should().Be(first);
        (await api.GetBalanceAsync()).Should().Be(new AccountBalance(2, "alice", "8.90"));
    }

    [Fact]
    public async Task Malformed_requests_and_dry_runs_pay_nothing()
    {
        (await PostAsync(Body(""), "Idempotency-Key:")).Status.Should().Be(400);
        (await PostAsync(Body(""","key":"a" """), "Idempotency-Key:b")).Status.Should().Be(400);
        foreach (string body in new[]
        {
            Body(""","key":"" """), Body(""","key":7"""), Body(""","Amount":"2" """), Body(""","dryRun":"yes" """),
            Body(""","memo":"\ud800" """), "[]", Sample("unknown-members.json"), Sample("amount-number.json"),
        })
        {
            (int status, JsonNode problem) = await PostAsync(body);
            $"{status} {problem["detail"]}".Should().StartWith("400", body).And.NotContain("key is required");
        }

        JsonNode preview = (await PostAsync(Body(""","dryRun":true"""))).Body;

        ((string?)preview["status"]).Should().Be("READY");
        using IAccountApi api = Connect();
        (await api.GetHistoryAsync()).Transfers.Should().BeEmpty();
    }

    [Fact]
    public async Task History_pages_and_the_stream_resumes_without_gaps_after_downtime()
    {
        long seen = (await SmallNetwork.PayAsync(_alice, 1, 1, "first")).Index;
        await _alice.LeaveAsync();
        await _alice.DisposeAsync();
        await SmallNetwork.PayAsync(_bob, 2, 1, "while down");
        await SmallNetwork.PayAsync(_bob, 2, 99_00, "bounced");
        _alice = await _network.MemberAsync("alice");
        using IAccountApi api = Connect();
        using CancellationTokenSource timeout = new(SmallNetwork.Patience);

        await using IAsyncEnumerator<Payment> stream = api.StreamAsync(seen, timeout.Token).GetAsyncEnumerator();
        await stream.MoveNextAsync();
        stream.Current.Memo.Should().Be("while down");
        await SmallNetwork.PayAsync(_bob, 2, 1, "live");
        await stream.MoveNextAsync();
        stream.Current.Memo.Should().Be("live");

        PaymentPage page = await api.GetHistoryAsync(limit: 2);
        PaymentPage rest = await api.GetHistoryAsync(page.Next!.Value);
        page.Transfers.Concat(rest.Transfers).Select(each => each.Memo).Should().Equal("first", "while down", "live");
        rest.Next.Should().BeNull();

        using HttpClient http = Authorized();
        (await http.GetStringAsync("/statement?format=csv")).Should().Contain(",bob,0.01,10.01,live\n");
        (await http.GetStringAsync("/statement?tz=Asia/Tokyo")).Should().Contain("\"timeZone\":\"Asia/Tokyo\"");
        (await http.GetAsync("/statement?tz=Tokyo")).StatusCode.Should().Be(HttpStatusCode.BadRequest);
        (await http.GetAsync("/statement?since=2026-01")).StatusCode.Should().Be(HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task A_cancelled_transfer_stays_unpaid_after_a_restart_and_a_settled_one_cannot_be_cancelled()
    {
        using IAccountApi api = Connect();
        Payment paid = await api.PayAsync(new PaymentRequest("bob", "1"), null);
        await _network.StopBankAsync();
        await SmallNetwork.UntilAsync(_alice, _ => !_alice.Session.BankReachable);
        (int status, JsonNode pending) = await PostAsync(Body(""","key":"k" """), "Prefer:wait=0");
        string id = (string)pending["id"]!;
        (status, (string?)pending["waitingFor"]![0]).Should().Be((202, "the bank"));
        ((string?)(await PostAsync(Body(""","key":"k" """), "Prefer:wait=0")).Body["id"]).Should().Be(id);

        (await api.CancelAsync(id)).Status.Should().Be("CANCELLED");
        (await api.Awaiting(each => each.CancelAsync(paid.Id)).Should().ThrowAsync<Refit.ApiException>())
            .Which.StatusCode.Should().Be(HttpStatusCode.Conflict);

        await _alice.DisposeAsync();
        await _network.StartBankAsync();
        ClientEvent.Settled next = await SmallNetwork.PayAsync(await _network.MemberAsync("alice"), 1, 1_00);
        next.Balance.ToString().Should().Be("8.00");
    }

    [Fact]
    public async Task Owner_routes_need_the_token_and_OpenApi_says_so()
    {
        using HttpClient http = new() { BaseAddress = _alice.Address };
        JsonNode document = JsonNode.Parse(await http.GetStringAsync("/openapi/v1.json"))!;

        foreach (string route in new[] { "/balance", "/history", "/statement", "/transfers", "/transfers/stream" })
        {
            (await http.GetAsync(route)).StatusCode.Should().Be(HttpStatusCode.Unauthorized);
            document["paths"]![route]!["get"]!["security"]![0]!["clientToken"].Should().NotBeNull();
            document["paths"]![route]!["get"]!["operationId"].Should().NotBeNull();
        }

        (await http.PostAsync("/commands", null)).StatusCode.Should().Be(HttpStatusCode.Unauthorized);
        ((string?)document["components"]!["securitySchemes"]!["clientToken"]!["scheme"]).Should().Be("bearer");
        document["components"]!["schemas"]!["Payment"]!["properties"]!["reason"]!["enum"]!.ToJsonString()
            .Should().Contain("INSUFFICIENT_FUNDS");
    }

    [Fact]
    public async Task An_invalid_paging_parameter_is_refused_by_name()
    {
        using HttpClient http = Authorized();
        foreach (string query in "chain?from chain?limit history?from history?limit transfers/stream?from".Split(' '))
        {
            string name = query.Split('?')[1];
            foreach (string value in new[] { "", "x", "1.5", $"1&{name}=2" })
            {
                using HttpResponseMessage response =
                    await http.GetAsync($"{query}={value}", HttpCompletionOption.ResponseHeadersRead);

                response.StatusCode.Should().Be(HttpStatusCode.BadRequest, $"{query}={value}");
                ((string?)JsonNode.Parse(await response.Content.ReadAsStringAsync())!["detail"])
                    .Should().StartWith($"'{name}' must be a whole number");
            }
        }
    }

    [Fact]
    public async Task The_first_scrape_includes_what_happened_before_it()
    {
        await PostAsync(Body(""), "Idempotency-Key:a");
        await PostAsync(Body(""), "Idempotency-Key:b");
        using HttpClient http = Authorized();

        (await http.GetStringAsync("/metrics")).Should().MatchRegex(@"blockchain_transfers_settled_total\S* 2\s")
            .And.MatchRegex(@"blockchain_sections_total\S* 2\s");
    }

    private static string Sample(string name) => File.ReadAllText(InMemoryPayer.Fixture(name));

    private static string Body(string members) => $$"""{"to":"bob","amount":"0.10"{{members}}}""";

    private HttpClient Authorized() => new()
    {
        BaseAddress = _alice.Address,
        DefaultRequestHeaders = { Authorization = new("Bearer", File.ReadAllLines(Path.Combine(Folder, "token"))[0]) },
    };

    private IAccountApi Connect() => PaymentApi.ConnectAccount(_alice.Address.ToString(), Folder);

    private async Task<(int Status, JsonNode Body)> PostAsync(string body, string header = "Accept:*/*")
    {
        using HttpClient http = Authorized();
        http.DefaultRequestHeaders.Add(header.Split(':')[0], header.Split(':')[1]);
        using HttpResponseMessage response =
            await http.PostAsync("/transfers", new StringContent(body, Encoding.UTF8, "application/json"));
        return ((int)response.StatusCode, JsonNode.Parse(await response.Content.ReadAsStringAsync())!);
    }
}
