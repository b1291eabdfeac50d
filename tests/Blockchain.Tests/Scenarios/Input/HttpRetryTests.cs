using System.Text.Json.Nodes;
using Blockchain.Payments;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>Where the HTTP API meets the conventions of the Idempotency-Key header.</summary>
public sealed class HttpRetryTests : IAsyncLifetime
{
    private const string Transfer = """{"to":"bob","amount":"1","key":"k"}""";
    private readonly HostedPayer _alice = new();

    public async ValueTask InitializeAsync() => await _alice.StartAsync();

    public async ValueTask DisposeAsync() => await _alice.DisposeAsync();

    [Fact]
    public async Task A_cancellation_is_a_conflict_unless_the_caller_prefers_a_result()
    {
        await _alice.RunAsync("withdraw 1");
        await _alice.StopBankAsync();
        foreach ((string route, string body) in new[]
        {
            ("/transfers", Transfer), ("/withdrawals", """{"amount":"1","key":"k"}"""),
            ("/batches", $$"""{"transfers":[{{Transfer}}]}"""),
        })
        {
            (int status, JsonNode problem, _) = await CancelAsync(route, body, null);
            (status, (string?)problem["type"])
                .Should().Match<(int Status, string? Type)>(it => it.Status == 409 && it.Type!.EndsWith("cancelled"));

            (status, JsonNode result, string id) = await CancelAsync(route, body, "wait=30, cancelled=200");
            (status, (string?)result["status"]).Should().Be((200, "CANCELLED"), route);
            ((string?)(result["transfers"]?[0] ?? result)["id"]).Should().Be(id);
        }
    }

    [Fact]
    public async Task The_library_finds_a_payment_by_the_key_that_it_was_paid_with()
    {
        // The recorded keys are those of 0.4.0, so a retry that began there is not paid again.
        foreach ((string key, string recorded) in new[]
        {
            (" a ", "a"), ("\"b\"", "b"), ("c\r\n1\n", "c1"), ("\t\"d \\\"e\\\\\" ", "d \"e\\"), ("\"f", "\"f"),
        })
        {
            Payment paid = await _alice.Api.PayAsync(new PaymentRequest("bob", "1"), key);

            paid.Key.Should().Be(recorded);
            (await _alice.Api.GetByKeyAsync(key)).Should().Be(paid);
        }

        Payment exact = await _alice.Api.PayAsync(new PaymentRequest("bob", "2") { Key = " a " }, null);
        (await _alice.Api.GetByKeyAsync(" a ")).Should().Be(exact);
        (await Assert.ThrowsAnyAsync<Refit.ApiException>(() => _alice.Api.GetByKeyAsync(" z ")))
            .StatusCode.Should().Be(System.Net.HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_key_header_with_parameters_is_refused()
    {
        const string Body = """{"to":"bob","amount":"1"}""";
        foreach ((string key, int status) in new[]
        {
            ("\"k1\"", 200), ("\"k1\";a=1", 400), ("\"k1\" ; a=\"b\"", 400), ("\"k1;a=1\"", 200), ("k2;a=1", 200),
        })
        {
            (await _alice.PostAsync("/transfers", Body, key: key)).Status.Should().Be(status, key);
        }

        (await _alice.RecordedAsync()).Should().Equal("k1 SUCCESS", "k1;a=1 SUCCESS", "k2;a=1 SUCCESS");
    }

    private async Task<(int Status, JsonNode Body, string Id)> CancelAsync(string route, string body, string? prefer)
    {
        Task<(int Status, JsonNode Body)> posting = _alice.PostAsync(route, body, prefer);
        await _alice.PendingAsync(1);
        string id = (await _alice.Api.GetByKeyAsync("k")).Id;
        await _alice.Api.CancelAsync(id);
        (int status, JsonNode answer) = await posting;
        return (status, answer, id);
    }
}
