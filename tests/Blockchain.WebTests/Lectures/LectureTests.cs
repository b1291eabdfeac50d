using System.Net;
using Blockchain.Infrastructure.Http;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Feed;
using Blockchain.WebUi.Lectures;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.WebTests.Lectures;

public sealed class LectureTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly Lecture _lecture;

    public LectureTests()
    {
        _lecture = new Lecture(size: 300, _ => { }, _clock);
        _lecture.Update(Roster(blocks: 10, asleep: 8));
    }

    private RaceDto Result => _lecture.Describe(canRestart: false).Race!;

    [Fact]
    public void The_stage_has_a_few_phones_that_keep_their_seats_while_they_sleep()
    {
        _lecture.Invoking(each => each.SetOnStage(8, true)).Should().Throw<FormatException>().WithMessage("*asleep");
        foreach (int id in (int[])[1, 2, 3, 4, 5, 5])
        {
            _lecture.SetOnStage(id, isOnStage: true);
        }

        _lecture.Invoking(each => each.SetOnStage(6, true)).Should().Throw<FormatException>().WithMessage("*holds 5*");
        _lecture.SetOnStage(1, isOnStage: false);
        _lecture.Update(Roster(blocks: 10, asleep: 3));
        _lecture.Plan().Stage.Should().Equal(2, 3, 4, 5);
        _lecture.NeedsBuiltInClients.Should().BeFalse();

        _lecture.Update(Roster(blocks: 10, asleep: [1, 2, 3, 4, 5]));
        _lecture.DrawStage();
        _lecture.Plan().Stage.Should().BeEquivalentTo([6, 7, 8]);
        _lecture.ClearStage();
        _lecture.NeedsBuiltInClients.Should().BeTrue();
    }

    [Fact]
    public void A_race_of_the_stage_needs_the_bank_and_leaves_out_those_who_sleep()
    {
        _lecture.SetOnStage(1, isOnStage: true);
        _lecture.SetOnStage(2, isOnStage: true);
        _lecture.OnBankUnreachable();
        _lecture.Invoking(each => each.StartRace(false)).Should().Throw<FormatException>().WithMessage("the bank*");
        _lecture.Update(Roster(blocks: 10, asleep: [1, 2]));
        _lecture.Invoking(each => each.StartRace(false)).Should().Throw<FormatException>().WithMessage("*asleep");

        _lecture.Update(Roster(blocks: 10, asleep: 1));
        _lecture.StartRace(isForEveryone: false);

        Result.Entrants.Should().Equal(2);
    }

    [Fact]
    public void A_removed_student_leaves_the_stage()
    {
        _lecture.SetOnStage(1, isOnStage: true);

        _lecture.Update(new ClassRoster(IsOpen: true, 10, [new Student(1, "s1", false, IsRemoved: true, 0)]));

        _lecture.Plan().Stage.Should().BeEmpty();
    }

    [Fact]
    public async Task A_web_UI_that_cannot_listen_leaves_no_lecture_running()
    {
        await using Site other = await Site.StartAsync(new UiOptions());
        StoppedClients clients = new();
        UiOptions options = new()
        {
            Listen = new IPEndPoint(IPAddress.Loopback, new Uri(other.Origin).Port),
            Bank = new Uri(other.Origin),
            Node = new Uri(other.Origin),
            Lecture = new LectureOptions(300, () => null, clients),
        };

        await Assert.ThrowsAsync<ListenFaultException>(() => UiHost.StartAsync(options, null, default));

        // A lecture that starts later has its turn twice before this ends.
        StoppedClients later = new();
        await using Site running = await Site.StartAsync(options with { Lecture = new(300, () => null, later) });
        await later.Switches.WaitAsync();
        int before = clients.Switches.CurrentCount;
        await later.Switches.WaitAsync();
        await later.Switches.WaitAsync();
        clients.Switches.CurrentCount.Should().Be(before);
    }

    [Fact]
    public void A_race_of_everyone_suspends_the_stage_and_the_built_in_clients_until_it_is_dismissed()
    {
        _lecture.StartRace(isForEveryone: true);
        _lecture.NeedsBuiltInClients.Should().BeFalse();
        _lecture.SetOnStage(1, isOnStage: true);

        _lecture.Plan().Stage.Should().BeEmpty();
        _lecture.Invoking(each => each.StartRace(false)).Should().Throw<FormatException>().WithMessage("dismiss*");
        _lecture.DismissRace();
        _lecture.Plan().Stage.Should().Equal(1);
    }

    [Fact]
    public void Each_entrant_finishes_once_in_the_order_of_the_ledger()
    {
        _lecture.SetOnStage(1, isOnStage: true);
        _lecture.SetOnStage(2, isOnStage: true);
        _lecture.StartRace(isForEveryone: false);
        string key = RaceEntry.KeyOf(Result.StartMs);

        Read(Entry(10, 1, "other"), Entry(11, 3, key), Entry(12, 2, key) with { Memo = "race, tapped at -1 ms" });
        Read(Entry(13, 2, key), Entry(14, 1, key) with { Status = "ABORT" });

        Result.Finishers.Should().Equal(new Finisher(2, 7, 4, 12, null, true), new Finisher(1, 7, 4, 14, 412, false));
        _lecture.Update(Roster(blocks: 15)).Should().BeNull("every block has been read");
    }

    [Fact]
    public void The_stage_learns_its_places_only_at_the_reveal()
    {
        _lecture.SetOnStage(1, isOnStage: true);
        _lecture.StartRace(isForEveryone: false);
        Read(Entry(10, 1, RaceEntry.KeyOf(Result.StartMs)));
        _lecture.Plan().Race!.Finishers.Should().BeEmpty();

        _lecture.RevealRace();

        _lecture.Plan().Race!.Finishers.Should().Equal(1);
    }

    [Fact]
    public void The_diagram_ends_soon_after_the_leaders_and_the_order_goes_on()
    {
        _lecture.Record(new StepLine("view", "the view", 0, 0));
        _lecture.StartRace(isForEveryone: true);
        string key = RaceEntry.KeyOf(Result.StartMs);
        Read([.. Enumerable.Range(1, 5).Select(id => Entry(9 + id, 7 - id, key))]);
        _lecture.Record(new StepLine("step", "a release", 0, 0));

        _clock.Advance(TimeSpan.FromSeconds(1));
        _lecture.Record(new StepLine("step", "the next round", 0, 0));
        Read(Entry(15, 1, key));

        _lecture.RaceSteps().Should().Equal("the view", "a release");
        Result.Should().BeEquivalentTo(new { IsRunning = false, Lanes = (int[])[6, 5, 4, 3, 2] });
        _lecture.Plan().Race!.Finishers.Should().Equal(6, 5, 4, 3, 2, 1);
    }

    [Fact]
    public async Task Students_cannot_call_the_controls()
    {
        await using Site site = await Site.StartAsync(new UiOptions
        {
            Classroom = new IPEndPoint(IPAddress.Loopback, 0),
            Lecture = new LectureOptions(300, () => null, Own: null),
        });
        string[] controls =
        [
            "stage/add/1", "stage/drop/1", "stage/random", "stage/clear", "delays/clear", "race/stage",
            "race/everyone", "race/dismiss", "remove/1", "lock", "unlock", "new", "vote/show", "vote/close",
            "vote/again", "vote/withdraw", "race/reveal",
        ];

        foreach (string control in controls)
        {
            string remote = site.Classroom!.GetLeftPart(UriPartial.Authority);
            (await site.PostAsync($"/api/class/{control}", """{"text":"","choices":[]}""", key: "wrong"))
                .StatusCode.Should().Be(HttpStatusCode.Forbidden, control);
            (await site.PostAsync($"{site.Classroom}api/class/{control}", "{}", remote)).StatusCode
                .Should().Be(HttpStatusCode.NotFound, control);
        }

        (await site.PostAsync("/api/class/delays/clear", "{}")).StatusCode.Should().Be(HttpStatusCode.OK);
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"choices":["a","b"]}""")]
    [InlineData("""{"text":null,"choices":["a","b"]}""")]
    [InlineData("""{"text":"?"}""")]
    public async Task A_question_that_lacks_a_field_is_a_bad_request(string json)
    {
        await using Site site = await Site.StartAsync(new UiOptions { Lecture = new(300, () => null, Own: null) });

        (await site.PostAsync("/api/class/vote/show", json)).StatusCode.Should().Be(HttpStatusCode.BadRequest);
    }

    private static ClassRoster Roster(long blocks, params int[] asleep) => new(
        IsOpen: true, blocks,
        [.. Enumerable.Range(1, 8).Select(id => new Student(id, $"s{id}", !asleep.Contains(id), false, 0))]);

    private static BlockDto Entry(long index, int client, string key) => new()
    {
        Index = index,
        Kind = "TRANSFER",
        Epoch = 4,
        Clock = 7,
        Client = client,
        Seq = 0,
        Status = "SUCCESS",
        PaymentKey = key,
        Memo = RaceEntry.MemoOf(412),
        Timestamp = "",
        PreviousHash = "",
        Hash = "",
        Settled = true,
    };

    private void Read(params BlockDto[] blocks)
    {
        (Race race, long from) = _lecture.Update(Roster(blocks[^1].Index + 1))!.Value;
        from.Should().Be(blocks[0].Index);
        _lecture.Read(race, blocks);
        _lecture.Update(Roster(blocks[^1].Index + 1));
    }

    private sealed class StoppedClients : ILectureProcesses
    {
        public SemaphoreSlim Switches { get; } = new(0);

        public IEnumerable<string> Names => [];

        public Task SwitchClientsAsync(Func<bool> areWanted, CancellationToken cancel) =>
            Task.FromResult(Switches.Release());

        public Task<string> StartOverAsync(Action stopped, CancellationToken cancel) =>
            throw new NotSupportedException();
    }
}
