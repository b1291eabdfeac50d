using System.Net;
using Blockchain.Hosting.Http;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>Whoever opens many connections loses them, and nobody else does.</summary>
public sealed class ConnectionRoomTests
{
    private readonly TaskCompletionSource _end = new();
    private ConnectionRoom _room = new(most: 3);

    [Fact]
    public void A_new_connection_takes_the_place_of_the_oldest_of_whoever_has_most()
    {
        Connection honest = Open("192.0.2.1");
        Connection first = Open("192.0.2.9");
        Connection second = Open("192.0.2.9");

        Open("192.0.2.2");

        first.IsAborted.Should().BeTrue();
        (honest.IsAborted, second.IsAborted).Should().Be((false, false));
    }

    [Fact]
    public void Addresses_of_one_IPv6_network_count_as_one()
    {
        Connection first = Open("2001:db8::1");
        Open("192.0.2.1");
        Open("2001:db8::ffff:2");

        Open("192.0.2.2");

        first.IsAborted.Should().BeTrue();
    }

    [Fact]
    public void A_connection_on_which_somebody_has_proven_who_it_is_stays()
    {
        Connection member = Open("192.0.2.9");
        ConnectionRoom.Keep(new DefaultHttpContext(member.Features));

        for (int i = 0; i < 10; i++)
        {
            Open("192.0.2.9");
        }

        member.IsAborted.Should().BeFalse();
    }

    [Fact]
    public async Task Connections_that_have_ended_take_no_room()
    {
        Connection first = Open("192.0.2.9");
        Connection second = Open("192.0.2.9");
        _end.SetResult();
        await Task.WhenAll(first.Served, second.Served);
        for (int i = 0; i < 3; i++)
        {
            Open("192.0.2.1", new TaskCompletionSource().Task).IsAborted.Should().BeFalse();
        }

        (first.IsAborted, second.IsAborted).Should().Be((false, false));
    }

    [Fact]
    public async Task The_connection_that_has_been_idle_longest_goes_before_an_older_request()
    {
        Connection busy = OpenBusy("192.0.2.9");
        Connection used = Open("192.0.2.9");
        Connection unused = Open("192.0.2.9");
        await ConnectionRoom.TrackRequestAsync(new DefaultHttpContext(used.Features), _ => Task.CompletedTask);

        Open("192.0.2.9");
        (busy.IsAborted, used.IsAborted, unused.IsAborted).Should().Be((false, false, true));
        Open("192.0.2.9");
        (busy.IsAborted, used.IsAborted).Should().Be((false, true));
    }

    [Fact]
    public void An_idle_connection_goes_before_the_downloads_of_another_browser()
    {
        Connection[] busy = [OpenBusy("192.0.2.1"), OpenBusy("192.0.2.1")];
        Connection idle = Open("192.0.2.2");

        Open("192.0.2.3");

        idle.IsAborted.Should().BeTrue();
        busy.Should().NotContain(each => each.IsAborted);
    }

    [Theory]
    [InlineData("192.0.2.1")]
    [InlineData("192.0.2.9")]
    public void Slow_requests_leave_a_newcomer_time_to_send_its_own(string address)
    {
        _room = new ConnectionRoom(most: 100);
        Connection[] slow = [.. Enumerable.Range(0, 100).Select(_ => OpenBusy("192.0.2.9"))];
        Connection newcomer = Open(address);

        for (int i = 0; i < 200; i++)
        {
            OpenBusy("192.0.2.9");
        }

        newcomer.IsAborted.Should().BeFalse();
        slow.Should().OnlyContain(each => each.IsAborted);
    }

    private Connection OpenBusy(string address)
    {
        Connection connection = Open(address);
        _ = ConnectionRoom.TrackRequestAsync(new DefaultHttpContext(connection.Features), _ => _end.Task);
        return connection;
    }

    private Connection Open(string address, Task? end = null)
    {
        Connection connection = new() { RemoteEndPoint = new IPEndPoint(IPAddress.Parse(address), 1) };
        connection.Served = _room.ServeAsync(connection, _ => end ?? _end.Task);
        return connection;
    }

    private sealed class Connection : DefaultConnectionContext
    {
        public bool IsAborted { get; private set; }

        public Task Served { get; set; } = Task.CompletedTask;

        public override void Abort(ConnectionAbortedException abortReason) => IsAborted = true;
    }
}
