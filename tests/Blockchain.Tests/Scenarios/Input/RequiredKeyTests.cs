using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Core.Ledger;
using Blockchain.Payments;
using Refit;
using Outcomes = Blockchain.Payments.WriteOutcome;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>No request moves money without an idempotency key, and the package supplies one.</summary>
public sealed class RequiredKeyTests : IAsyncLifetime
{
    private readonly HostedPayer _alice = new();

    private string Folder => Path.Combine(_alice.Network.DataDirectory, "clients", "alice");

    public async ValueTask InitializeAsync() => await _alice.StartAsync();

    public async ValueTask DisposeAsync() => await _alice.DisposeAsync();

    [Fact]
    public async Task An_order_without_a_key_is_refused_and_following_the_advice_pays_once()
    {
        const string Transfer = """{"to":"bob","amount":"1"}""";
        (string, string)[] orders =
        [
            ("/transfers", Transfer), ("/transfers", """{"to":"bob","amount":"1","key":null,"dryRun":false}"""),
            ("/withdrawals", """{"amount":"1"}"""), ("/refunds", """{"original":1}"""),
            ("/collections", """{"payer":"bob","amount":"1"}"""),
        ];
        foreach ((string route, string body) in orders)
        {
            (int status, JsonNode problem) = await _alice.PostAsync(route, body);

            $"{status} {problem["outcome"]} {problem["detail"]}".Should()
                .Match("400 not-applied *'key' or the header Idempotency-Key*", route);
        }

        $"{(await _alice.PostAsync("/transfers?dryRun=true", Transfer)).Body["status"]}".Should().Be("READY");
        await _alice.PostAsync("/transfers", Transfer, key: "k");
        await _alice.PostAsync("/transfers", Transfer, key: "k");
        (await _alice.RecordedAsync()).Should().Equal("k SUCCESS");
    }

    [Theory]
    [InlineData("", ""","validateOnly":true""", "the member 'validateOnly'")]
    [InlineData("?validateOnly=true", "", "the query parameter 'validateOnly'")]
    public async Task A_transfer_with_an_unknown_field_is_refused(string query, string member, string source)
    {
        (int status, JsonNode problem) =
            await _alice.PostAsync($"/transfers{query}", $$"""{"to":"bob","amount":"1","key":"k"{{member}}}""");

        $"{status} {problem["detail"]}".Should().Be($"400 {source} is unknown.");
        (await _alice.RecordedAsync()).Should().BeEmpty();
    }

    [Fact]
    public async Task Each_call_of_the_package_pays_once_although_a_handler_repeats_it()
    {
        using IAccountApi api = Repeating(static () => Task.CompletedTask);
        PaymentRequest order = new("bob", "1");

        Payment[] paid =
        [
            await api.PayAsync(order, null), await api.PayAsync(order, null), await api.WithdrawAsync(new("1"), null),
            await api.PayAsync(order, "header"), await api.PayAsync(order with { Key = "body" }, null),
        ];

        paid.Should().OnlyContain(each => each.Replayed);
        paid.Select(each => CallKey.IsUnnamed(each.Key) ? "" : each.Key).Should().Equal("", "", "", "header", "body");
        (await _alice.RecordedAsync()).Should().Equal(paid.Select(each => $"{each.Key} SUCCESS"));
    }

    [Fact]
    public async Task The_refusal_of_a_repeated_request_does_not_deny_its_first_attempt()
    {
        using IAccountApi api = Repeating(() => _alice.Host.DisposeAsync().AsTask());

        Exception? error = await Record.ExceptionAsync(() => api.PayAsync(new("bob", "1"), null));

        error!.InnerException.Should().Match<HttpRequestException>(
            cause => cause.HttpRequestError == HttpRequestError.ConnectionError);
        PaymentApi.OutcomeOf(error).Should().Be(Outcomes.Unknown);
    }

    [Fact]
    public async Task No_exception_of_the_package_has_the_token()
    {
        Func<Task> pay = () => _alice.Api.PayAsync(new("nobody", "1"), "k");
        Refit.ApiException refused = await Assert.ThrowsAnyAsync<Refit.ApiException>(pay);
        await _alice.Host.DisposeAsync();
        ApiRequestException unanswered = await Assert.ThrowsAsync<ApiRequestException>(pay);

        refused.StatusCode.Should().Be(HttpStatusCode.UnprocessableEntity, "the token was sent");
        $"{refused.RequestMessage} {unanswered.RequestMessage}".Should()
            .NotContain(File.ReadAllLines(Path.Combine(Folder, "token"))[0]);
    }

    private IAccountApi Repeating(Func<Task> between)
    {
        RefitSettings settings = PaymentApi.CreateSettings($"{_alice.Host.Address}", Folder);
        CopyingRetry retry = new(between) { InnerHandler = settings.HttpMessageHandlerFactory!() };
        HttpClient http = new(retry) { BaseAddress = _alice.Host.Address };
        return RestService.ForGenerated<IAccountApi>(http, settings);
    }

    /// <summary>Sends a copy of each request first, and loses its response.</summary>
    private sealed class CopyingRetry(Func<Task> between) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            HttpRequestMessage copy = new(request.Method, request.RequestUri) { Content = request.Content };
            request.Headers.ToList().ForEach(header => copy.Headers.Add(header.Key, header.Value));
            (await base.SendAsync(copy, cancellationToken)).Dispose();
            await between();
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
