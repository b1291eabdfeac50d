using System.Text.Json;
using Blockchain.Core;
using Blockchain.Core.Tracing;
using Blockchain.Infrastructure.Http;
using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Recordings;
using Blockchain.Simulator.Soak;
using Blockchain.Simulator.Worlds;
using Blockchain.Tests.Paper;

namespace Blockchain.Tests.Simulator;

/// <summary>What a picture of a world is drawn from.</summary>
public sealed class RecordingTests
{
    private const ProtocolRules WithoutOrder = ProtocolRules.All & ~ProtocolRules.Fifo;

    [Fact]
    public void The_lines_of_a_small_world_stay_as_their_readers_know_them()
    {
        Recording recording = Recorder.Play(Lesson.All[0].Script);

        Golden.Matches("steps-tie", Lines(recording.Events));
    }

    [Fact]
    public void The_same_seed_gives_the_same_lines()
    {
        SoakOptions options = new() { First = 11 };

        string first = Lines(Recorder.Record(options).Events);

        first.Should().NotBeEmpty();
        Lines(Recorder.Record(options).Events).Should().Be(first);
    }

    [Fact]
    public void Every_message_that_a_client_hears_was_sent_before()
    {
        HashSet<(string, int, int, int, long)> sent = [];
        int heard = 0;

        SoakRunner.RunWatched(new SoakOptions { First = 3, Faults = Fault.None }, happened =>
        {
            if (happened is ClientStep { In: { Seq: > 0 } message })
            {
                sent.Should().Contain((message.Name, message.Epoch, message.From, message.To, message.Seq));
                heard++;
            }

            sent.UnionWith((happened as ClientStep)?.Out.Select(
                message => (message.Name, message.Epoch, message.From, message.To, message.Seq)) ?? []);
        });

        heard.Should().BePositive();
    }

    [Slow]
    [Fact]
    public void A_long_world_is_kept_from_its_end_and_says_first_how_things_stand()
    {
        SoakOptions options = Enumerable.Range(1, 50)
            .Select(seed => new SoakOptions { First = (ulong)seed, Clients = 10, Faults = Fault.None }).First(IsLong);

        IReadOnlyList<TraceEvent> events = Recorder.Record(options).Events;

        events.Take(11).Should().AllBeOfType<TraceEvent.Started>().And.BeInAscendingOrder(one => one.TimeMs);
        events[11].Should().BeOfType<TraceEvent.Standing>().Which.Members.Should().Equal(Enumerable.Range(1, 10));
        events.Should().HaveCount(12 + Recorder.MostEvents);

        static bool IsLong(SoakOptions world)
        {
            int all = 0;
            SoakRunner.RunWatched(world, _ => all++);
            return all > 2 * Recorder.MostEvents;
        }
    }

    [Fact]
    public void The_shortest_counterexample_is_found_however_many_search_and_is_a_whole_one()
    {
        SoakOptions options = new() { Last = 8, Faults = Fault.Reorder, Rules = WithoutOrder };

        Recording? alone = Recorder.FindShortest(options with { Threads = 1 });
        Recording? together = Recorder.FindShortest(options with { Threads = 4 });

        alone.Should().NotBeNull();
        together!.Seed.Should().Be(alone!.Seed);
        alone.Violation.Should().NotBeNull();
        for (ulong seed = options.First; seed <= options.Last; seed++)
        {
            Recording other = Recorder.Record(options with { First = seed });
            (other.Violation is null || other.Events.Count >= alone.Events.Count).Should().BeTrue($"seed {seed}");
        }
    }

    [Fact]
    public void Nothing_is_found_where_nothing_breaks() =>
        Recorder.FindShortest(new SoakOptions { Last = 5 }).Should().BeNull();

    [Fact]
    public void A_failure_tells_the_address_of_its_picture()
    {
        SoakReport report = SoakRunner.Run(new SoakOptions { Last = 200, Rules = WithoutOrder });

        report.Failure.Should().NotBeNull();
        report.ToString().Should().EndWith(
            $"view it with: blockchain ui --open 'worlds?seed={report.Failure!.Seed}&clients=3&without=fifo'\n");
    }

    [Fact]
    public void A_file_begins_with_its_format_and_the_command_that_writes_it_again()
    {
        using JsonDocument header = JsonDocument.Parse(TraceJson.Header("soak --seeds 2"));

        header.RootElement.GetProperty("format").GetString().Should().Be("blockchain-steps");
        header.RootElement.GetProperty("version").GetInt32().Should().Be(1);
        header.RootElement.GetProperty("command").GetString().Should().Be("soak --seeds 2");
    }

    private static string Lines(IEnumerable<TraceEvent> events) =>
        string.Concat(events.Select(happened => $"{TraceJson.Write(happened)}\n"));
}
