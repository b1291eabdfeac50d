using System.Net.ServerSentEvents;
using Blockchain.Client.Hosting;
using Blockchain.Core.Protocol;

namespace Blockchain.Tests.Client;

public sealed class SentAheadEventTests
{
    [Fact]
    public async Task The_event_stream_has_a_marked_entered_and_left_before_each_released()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost alice = await network.MemberAsync("alice");
        using HttpClient http = new();
        await using Stream stream = await http.GetStreamAsync(new Uri(alice.Address, "/events"));

        alice.Session.Events.Publish(new ClientEvent.Entered(new(5, 1)));
        alice.Session.Events.Publish(new ClientEvent.Left(new(5, 1)));
        alice.Session.Events.Publish(new ClientEvent.Released(new(7, 1)));
        alice.Session.Events.Complete();

        List<string> events = await SseParser.Create(stream).EnumerateAsync()
            .Select(item => $"{item.EventType} {item.Data}").Where(line => line.Contains("\"client\"")).ToListAsync();
        events.Should().Equal(
            """entered {"clock":5,"client":1}""",
            """left {"clock":5,"client":1}""",
            """entered {"clock":7,"client":1,"sentAhead":true}""",
            """left {"clock":7,"client":1,"sentAhead":true}""",
            """released {"clock":7,"client":1}""");
    }
}
