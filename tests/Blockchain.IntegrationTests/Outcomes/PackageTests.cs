using System.Net;
using Blockchain.IntegrationTests.Support;
using Blockchain.Payments;
using Blockchain.Records;
using Blockchain.Tests;
using Microsoft.Extensions.DependencyInjection;
using Polly.CircuitBreaker;
using Polly.Timeout;
using Refit;

namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>The two packages inside a program that has its own HTTP clients, handlers and threads.</summary>
public sealed class PackageTests
{
    private const string Unused = "http://127.0.0.1:1";

    [Theory]
    [InlineData("src/Blockchain.Payments/README.md")]
    [InlineData("src/Open/Blockchain.Records/README.md")]
    public void The_tested_registration_is_the_one_in_the_readme(string readme)
    {
        string shown = Unindented(readme).Split("## Dependency injection")[1].Split("```csharp")[1].Split("```")[0];

        Unindented("tests/Blockchain.IntegrationTests/Outcomes/Registrations.cs").Should().Contain(shown);

        static string Unindented(string path) =>
            string.Join('\n', File.ReadLines(Repository.PathOf(path)).Select(line => line.Trim()));
    }

    [Fact]
    public async Task A_registered_client_has_the_token_the_pinned_key_and_keys_of_any_text()
    {
        await using Server bank = new();
        await bank.StartAsync("bank");
        await bank.RunAsync($"client --name bob --bank {bank.Url} -c balance");
        await bank.StartClientAsync("--tls");
        string address = bank.ClientUrl.Replace("http:", "https:");
        await using ServiceProvider own = Registrations.OfPayments(address, bank.ClientFolder);
        await using ServiceProvider other = Registrations.OfPayments(address, bank.Data.Sub("clients", "bob"));

        Payment paid = await own.GetRequiredService<IPaymentApi>().PayAsync(new("bob", "1"), "März");
        Exception wrongKey = await Assert.ThrowsAsync<ApiRequestException>(
            () => other.GetRequiredService<IPaymentApi>().PayAsync(new("bob", "1"), null));

        (paid.Status, paid.Key).Should().Be(("SUCCESS", "März"));
        PaymentApi.OutcomeOf(wrongKey).Should().Be(Payments.WriteOutcome.NotApplied);
    }

    [Fact]
    public async Task The_standard_resilience_handler_repeats_no_write()
    {
        await using Server bank = new(), node = new();
        await Task.WhenAll(bank.StartAsync("bank"), node.StartNodeAsync());
        await bank.StartClientAsync();
        ServiceCollection services = new();
        services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
        services.AddRefitGeneratedClient<IAccountApi>(PaymentApi.CreateSettings(bank.ClientUrl, bank.ClientFolder))
            .ConfigureHttpClient(http => http.BaseAddress = new Uri(bank.ClientUrl))
            .AddHttpMessageHandler(() => new FirstResponseLost());
        services.AddRefitGeneratedClient<IRecordApi>(RecordBook.CreateSettings(node.Url))
            .ConfigureHttpClient(http => http.BaseAddress = new Uri(node.Url))
            .AddHttpMessageHandler(() => new FirstResponseLost());
        await using ServiceProvider provider = services.BuildServiceProvider();
        IRecordApi records = provider.GetRequiredService<IRecordApi>();

        Payment paid = await provider.GetRequiredService<IAccountApi>().WithdrawAsync(new("1"), null);
        await records.AddAsync(new("lamp"));
        await new RecordBook(records).AddAsync("later");

        (paid.Status, paid.Replayed).Should().Be(("SUCCESS", true));
        (await records.GetAsync(0)).Records.Select(each => $"{each.Data}").Should().BeEquivalentTo("lamp", "later");
    }

    [Fact]
    public async Task Neither_package_needs_the_thread_of_its_caller()
    {
        await using Server bank = new(), node = new();
        await Task.WhenAll(bank.StartAsync("bank"), node.StartNodeAsync());
        await bank.StartClientAsync();
        using IAccountApi alice = PaymentApi.ConnectAccount(bank.ClientUrl, bank.ClientFolder);
        using RecordBook book = RecordBook.Open(node.Url, (_, _) => null);

        await Task.Run(() =>
        {
            SynchronizationContext.SetSynchronizationContext(new BlockedContext());
            return Task.WhenAll(alice.WithdrawAsync(new("1"), null), book.AddAsync("lamp"));
        }).WaitAsync(ProcessRunner.Patience);
    }

    [Theory]
    [InlineData(409, """{"type":"urn:blockchain:problem:refused"}""", "NotApplied")]
    [InlineData(503, """{"type":"urn:blockchain:problem:unavailable"}""", "Unknown")]
    [InlineData(503, """{"type":"urn:blockchain:problem:unavailable","outcome":"applied"}""", "Applied")]
    [InlineData(400, """{"type":"about:blank"}""", "Unknown")]
    [InlineData(400, """{"type":7}""", "Unknown")]
    [InlineData(400, "[]", "Unknown")]
    [InlineData(400, "", "Unknown")]
    public async Task Only_our_own_problem_decides_an_outcome(int status, string body, string expected)
    {
        using HttpResponseMessage response = new((HttpStatusCode)status) { Content = new StringContent(body) };

        ApiException error = await ApiException.Create(new(), HttpMethod.Post, response, new RefitSettings());

        PaymentApi.OutcomeOf(error).ToString().Should().Be(expected);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_record_book_on_any_client_returns_the_failure_of_a_handler(bool hasOurSettings)
    {
        RefitSettings ours = RecordBook.CreateSettings(Unused);
        RefitSettings settings = hasOurSettings ? ours : new(ours.ContentSerializer);
        (Exception Error, AddResult OfWrite)[] failures =
        [
            (new HttpRequestException(HttpRequestError.ConnectionError), AddResult.Retry),
            (new TaskCanceledException(null, new TimeoutException()), AddResult.Unknown),
            (new TimeoutRejectedException(), AddResult.Unknown),
            (new BrokenCircuitException(), AddResult.Unknown),
        ];
        foreach ((Exception error, AddResult ofWrite) in failures)
        {
            using IRecordApi api = RestService.ForGenerated<IRecordApi>(
                new HttpClient(new FailingHandler(error)) { BaseAddress = new(Unused) }, settings);

            // With a rule, the first request is a read.
            (await new RecordBook(api, (_, _) => null).AddAsync("lamp")).Result.Should().Be(AddResult.Retry);
            (await new RecordBook(api).AddAsync("lamp")).Result.Should().Be(ofWrite);
            await Assert.ThrowsAnyAsync<OperationCanceledException>(
                () => new RecordBook(api).AddAsync("lamp", new(canceled: true)));
        }
    }

    private sealed class FailingHandler(Exception error) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return Task.FromException<HttpResponseMessage>(error);
        }
    }

    private sealed class FirstResponseLost : DelegatingHandler
    {
        private int _responses;

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            HttpResponseMessage response = await base.SendAsync(request, cancellationToken);
            return Interlocked.Increment(ref _responses) > 1 ? response : throw new HttpRequestException("lost");
        }
    }

    private sealed class BlockedContext : SynchronizationContext
    {
        public override void Post(SendOrPostCallback callback, object? state)
        {
            // The thread that would run it is waiting for the call to end.
        }
    }
}
