using System.Text.Json.Nodes;

namespace Blockchain.Tests.Scenarios.Input;

public sealed class OrderRejectionTests : IAsyncLifetime
{
    private readonly HostedPayer _alice = new();

    public async ValueTask InitializeAsync() => await _alice.StartAsync();

    public async ValueTask DisposeAsync() => await _alice.DisposeAsync();

    [Fact]
    public async Task Scripts_and_HTTP_get_the_same_fact_and_advice()
    {
        const string NoEve = "there is no account named eve.";
        foreach ((string command, string route, string body, string summary, string? advice) in new[]
        {
            ("t eve 1", "/transfers", """{"to":"eve","amount":"1"}""", NoEve, "list-accounts"),
            ("collect eve 1", "/collections", """{"payer":"eve","amount":"1"}""", NoEve, "list-accounts"),
            ("refund 99", "/refunds", """{"original":99}""", "99 is not a settled transfer.", "list-transfers"),
            ("refund 1", "/refunds", """{"original":1}""", "1 is not a settled transfer.", "withdraw"),
            ("allow 2 1", "/allowances", """{"collector":2,"amount":"1"}""", "an account cannot name itself.", null),
        })
        {
            (int status, JsonNode problem) = await _alice.PostAsync(route, body, key: "k");
            (int exit, string output) = await _alice.RunAsync(command, json: true);

            (status, exit).Should().Be((422, 1), command);
            foreach (JsonNode each in new[] { problem, JsonNode.Parse(output)! })
            {
                ((string?)each["summary"], (string?)each["advice"]).Should().Be((summary, advice));
                ((string?)each["detail"]).Should().Match(advice is null ? summary : $"{summary} *'*");
            }
        }
    }

    [Fact]
    public async Task A_malformed_order_is_refused_without_the_bank()
    {
        await _alice.StopBankAsync();
        foreach ((string route, string body) in new[]
        {
            ("/withdrawals", "{}"), ("/withdrawals", """{"amount":"0"}"""),
            ("/withdrawals", """{"amount":"1","key":" "}"""), ("/withdrawals", """{"amount":"1","to":"bob"}"""),
            ("/refunds", """{"original":"x"}"""), ("/refunds", """{"original":1,"amount":""}"""),
            ("/refunds", """{"original":1,"amuont":"1"}"""), ("/collections", """{"payer":0,"amount":"1"}"""),
            ("/allowances", """{"collector":1,"amount":"1","memo":"x"}"""),
        })
        {
            (int status, JsonNode problem) = await _alice.PostAsync(route, body);
            $"{status} {problem["detail"]}".Should().StartWith("400", body).And.NotContain("key is required");
        }
    }
}
