using Blockchain.Infrastructure.Loop;

namespace Blockchain.Tests.Infrastructure.Links;

public sealed class BroadcastTests
{
    [Fact]
    public void One_who_listens_late_still_learns_what_ended_the_process_s_part_and_nothing_else_of_the_past()
    {
        Broadcast<string> events = new();
        events.Publish("before");
        events.Publish("the end", isEnd: true);
        events.Publish("after");

        using Broadcast<string>.Listener late = events.Follow();
        events.Complete();
        using Broadcast<string>.Listener later = events.Follow();

        foreach (Broadcast<string>.Listener listener in (Broadcast<string>.Listener[])[late, later])
        {
            listener.Reader.TryRead(out string? happened).Should().BeTrue();
            happened.Should().Be("the end");
            listener.Reader.TryRead(out _).Should().BeFalse();
        }
    }

    [Fact]
    public void Those_from_outside_are_refused_when_too_many_listen_and_parts_of_the_process_are_not()
    {
        Broadcast<string> events = new();
        for (int i = 0; i < Broadcast<string>.MaxListeners; i++)
        {
            events.Subscribe().Should().NotBeNull();
        }

        events.Subscribe().Should().BeNull();
        using Broadcast<string>.Listener part = events.Follow();
        events.Publish("news");
        part.Reader.TryRead(out string? happened).Should().BeTrue();
        happened.Should().Be("news");
    }
}
