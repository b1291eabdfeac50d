using System.Net.ServerSentEvents;
using System.Text.Json;
using Blockchain.Client.Hosting;

namespace Blockchain.Tests.Client;

/// <summary>The picture of running processes: what <c>GET /steps</c> tells of a payment.</summary>
public sealed class StepStreamTests
{
    private static readonly TimeSpan Hold = TimeSpan.FromMilliseconds(400);

    [Fact]
    public async Task Bank_and_client_tell_each_step_of_a_payment_and_how_long_its_client_stays_inside()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost one = await network.ClientAsync(network.Options("one") with { Hold = Hold });
        await SmallNetwork.UntilAsync(one, process => process.Id == 1);
        await network.MemberAsync("two");
        await SmallNetwork.UntilAsync(one, process => process.View?.Members.Count == 2);
        using HttpClient http = new();
        await using Steps client = await Steps.FollowAsync(http, one.Address);
        await using Steps bank = await Steps.FollowAsync(http, network.Bank.Address);

        await SmallNetwork.PayAsync(one, 2, 1_00);

        JsonElement entered = await client.UntilToldAsync("entered");
        JsonElement left = await client.UntilToldAsync("left");
        JsonElement ordered = await bank.UntilToldAsync("ordered");
        client.First.GetProperty("name").GetString().Should().Be("one");
        bank.First.GetProperty("name").GetString().Should().Be("bank");
        entered.GetProperty("inside").GetBoolean().Should().BeTrue();
        ordered.GetProperty("in").GetProperty("m").GetString().Should().Be("APPLY");
        (left.GetProperty("t").GetDouble() - entered.GetProperty("t").GetDouble())
            .Should().BeGreaterThanOrEqualTo(Hold.TotalMilliseconds - 16, "timers follow the coarse system clock");
    }

    private sealed class Steps(Stream stream) : IAsyncDisposable
    {
        private readonly IAsyncEnumerator<SseItem<string>> _items =
            SseParser.Create(stream).EnumerateAsync().GetAsyncEnumerator();

        public JsonElement First { get; private set; }

        public static async Task<Steps> FollowAsync(HttpClient http, Uri process)
        {
            Steps steps = new(await http.GetStreamAsync(new Uri(process, "/steps")).WaitAsync(SmallNetwork.Patience));
            steps.First = await steps.ReadAsync();
            return steps;
        }

        /// <summary>The next step in which the process told this.</summary>
        public async Task<JsonElement> UntilToldAsync(string kind)
        {
            while (true)
            {
                JsonElement step = await ReadAsync();
                if (step.TryGetProperty("tell", out JsonElement told)
                    && told.EnumerateArray().Any(one => one.GetProperty("k").GetString() == kind))
                {
                    return step;
                }
            }
        }

        public ValueTask DisposeAsync() => stream.DisposeAsync();

        private async Task<JsonElement> ReadAsync()
        {
            (await _items.MoveNextAsync().AsTask().WaitAsync(SmallNetwork.Patience)).Should().BeTrue();
            using JsonDocument document = JsonDocument.Parse(_items.Current.Data);
            return document.RootElement.Clone();
        }
    }
}
