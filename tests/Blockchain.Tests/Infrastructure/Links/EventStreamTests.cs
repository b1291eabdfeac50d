using System.Net;
using System.Net.ServerSentEvents;
using System.Threading.Channels;
using Blockchain.Client.Hosting;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>A stream that outlasts the shutdown timeout is aborted, which makes reading it throw.</summary>
public sealed class EventStreamTests
{
    [Slow]
    [Theory]
    [InlineData("client", "/steps")]
    [InlineData("client", "/events")]
    [InlineData("client", "/transfers/stream")]
    [InlineData("bank", "/steps")]
    [InlineData("bank", "/events")]
    public async Task A_stream_ends_cleanly_when_its_process_stops(string process, string route)
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost client = await network.MemberAsync("alice");
        string token = await File.ReadAllTextAsync(Path.Combine(network.DataDirectory, "clients", "alice", "token"));
        using HttpClient http = new() { BaseAddress = process == "bank" ? network.Bank.Address : client.Address };
        http.DefaultRequestHeaders.Authorization = new("Bearer", token.Trim());
        await using Stream stream = await http.GetStreamAsync(route);

        await (process == "bank" ? network.StopBankAsync() : client.LeaveAsync());

        await stream.Awaiting(body => body.CopyToAsync(Stream.Null)).Should().NotThrowAsync();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(32 << 20)]
    public async Task A_server_stops_although_the_source_stays_open_and_the_subscriber_does_not_read(int bytes)
    {
        Channel<SseItem<string>> source = Channel.CreateUnbounded<SseItem<string>>();
        source.Writer.TryWrite(new SseItem<string>(new string('x', bytes)));
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(
            new IPEndPoint(IPAddress.Loopback, 0), WireJson.Default, Timeout.InfiniteTimeSpan);
        builder.Logging.ClearProviders();
        await using WebApplication app = builder.Build();
        app.MapGet("/", () => EventStream.Of(source.Reader.ReadAllAsync()));
        await app.StartAsync();
        using HttpClient http = new();
        await using Stream stream = await http.GetStreamAsync(app.Urls.Single());

        await app.Awaiting(server => server.StopAsync()).Should().CompleteWithinAsync(SmallNetwork.Patience);
    }

    [Fact]
    public async Task An_idle_stream_sends_comments_and_still_delivers_its_events()
    {
        Channel<SseItem<string>> source = Channel.CreateUnbounded<SseItem<string>>();
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(
            new IPEndPoint(IPAddress.Loopback, 0), WireJson.Default, Timeout.InfiniteTimeSpan);
        builder.Logging.ClearProviders();
        await using WebApplication app = builder.Build();
        app.MapGet("/", () => EventStream.Of(source.Reader.ReadAllAsync(), TimeSpan.FromMilliseconds(10)));
        await app.StartAsync();
        using HttpClient http = new() { Timeout = SmallNetwork.Patience };
        using StreamReader stream = new(await http.GetStreamAsync(app.Urls.Single()));

        (await stream.ReadLineAsync()).Should().Be(": keep-alive");
        source.Writer.TryWrite(new SseItem<string>("paid"));
        source.Writer.Complete();

        (await stream.ReadToEndAsync()).Replace(": keep-alive\n\n", null).Should().Be("\ndata: paid\n\n");
    }

    [Fact]
    public void Every_endpoint_streams_through_EventStream() =>
        Repository.Files("src", "*.cs")
            .Where(path => File.ReadAllText(Repository.PathOf(path)).Contains("Results.ServerSentEvents("))
            .Select(Path.GetFileName).Should().Equal("EventStream.cs");
}
