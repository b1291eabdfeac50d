using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Tracing;
using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Recordings;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Simulator;

/// <summary>What a lesson tells its readers is what happens in its world.</summary>
public sealed class LessonTests
{
    /// <summary>Those in which the question is what goes wrong.</summary>
    private static readonly string[] Broken = ["overtaken", "two-histories"];

    /// <summary>The lessons with a bank. Those without one are tested with the open network.</summary>
    public static TheoryData<string> Names =>
        new(Lesson.All.Where(lesson => !lesson.Script.IsOpen).Select(lesson => lesson.Name));

    [Fact]
    public void There_are_sixteen_lessons_with_all_their_words()
    {
        Lesson.All.Should().HaveCount(16).And.AllSatisfy(lesson =>
        {
            Script script = lesson.Script;
            new[] { script.Title, script.Question, script.LookAt, script.Answer, script.Try }
                .Should().NotContain(string.Empty, lesson.Name);
            script.Guesses.Should().HaveCount(3, lesson.Name);
        });
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_lesson_breaks_an_invariant_only_when_it_is_about_that(string name)
    {
        Script script = Find(name);

        Recording recording = Recorder.Play(script);

        (recording.Violation is null).Should().Be(!Broken.Contains(name), recording.Violation);
        recording.Events[^1].Should().BeOfType<TraceEvent.Verdict>().Which.Violation.Should().Be(recording.Violation);
        recording.Events.Should().OnlyContain(happened => happened.TimeMs >= 0, "the clients join before");
    }

    [Fact]
    public void Of_two_requests_with_one_clock_the_smaller_number_is_first_in_every_queue()
    {
        Recording recording = Recorder.Play(Find("tie"));

        Orders(recording).Should().Equal(new Token(8, 2), new Token(8, 3));
        recording.Events.OfType<ClientStep>().Where(step => step.Queue.Count == 2).Select(step => step.Process)
            .Distinct().Should().BeEquivalentTo([1, 2, 3]);
        recording.Events.OfType<ClientStep>().Where(step => step.Queue.Count == 2)
            .Should().OnlyContain(step => step.Queue[0].Token == new Token(8, 2));
    }

    [Fact]
    public void Who_asked_first_by_the_wall_clock_may_be_served_second() =>
        Orders(Recorder.Play(Find("asked-first"))).Should().Equal(new Token(8, 2), new Token(11, 1));

    [Fact]
    public void Without_order_on_the_links_two_are_inside()
    {
        Recording broken = Recorder.Play(Find("overtaken"));
        Recording whole = Recorder.Play(Find("overtaken") with { Rules = ProtocolRules.All });

        broken.Violation.Should().Be("exclusion: (8,2) enters view 7 while (8,1) is inside");
        whole.Violation.Should().BeNull();
        Orders(whole).Should().Equal(new Token(8, 1), new Token(8, 2));
    }

    [Fact]
    public void Who_knows_of_no_older_request_waits_for_a_later_word_from_everybody()
    {
        Recording recording = Recorder.Play(Find("waiting"));

        ClientStep[] own =
            [.. recording.Events.OfType<ClientStep>().Where(step => step is { Process: 3, TimeMs: < 150 })];
        own.Should().OnlyContain(step => step.Queue.All(entry => entry.Token == new Token(8, 3)));
        own.SelectMany(step => step.Told).Should().NotContain(told => told is ClientEvent.Entered);
        Orders(recording).Should().Equal(new Token(8, 2), new Token(8, 3));
        Recorder.Play(Find("waiting") with { Rules = ProtocolRules.All & ~ProtocolRules.Heard })
            .Violation.Should().Contain("while (8,2) is inside", "nobody waits for a later word then");
    }

    [Fact]
    public void Vector_clocks_tell_that_neither_request_knew_of_the_other()
    {
        ClientStep[] steps = [.. Recorder.Play(Find("vectors")).Events.OfType<ClientStep>()];

        VectorOf(steps, "REQUEST", 1).Should().Equal(4, 0, 0);
        VectorOf(steps, "REQUEST", 2).Should().Equal(0, 1, 0);
        steps.Last(step => step.Out.Any(message => message is { Name: "REPLY", From: 3, To: 2 }))
            .Vector.Should().Equal(4, 1, 2);
    }

    [Fact]
    public void Two_who_ask_at_once_spare_two_replies() =>
        StepText.CountMessages(Recorder.Play(Find("spared")).Events)
            .Should().Be("4 REQUEST, 2 REPLY, 2 APPLY, 2 RECEIPT, 4 RELEASE");

    [Theory]
    [InlineData(
        "copy", "asks the bank: 15.00. Its own copy says 10.00.", "asks the bank: 15.00. Its own copy says 15.00.")]
    [InlineData(
        "changed", "checks the copy of client 2: all 12 blocks are good.",
        "changes block 10 in the copy that it shows to others: 5.00 becomes 5.01.",
        "checks the copy of client 2: block 10 is bad, its stored hash is * but its content hashes to *.")]
    public void What_a_client_finds_out_is_told(string name, params string[] texts)
    {
        string[] told = [.. Recorder.Play(Find(name)).Events.OfType<TraceEvent.Noted>().Select(noted => noted.Text)];

        told.Should().HaveCount(texts.Length);
        told.Zip(texts).Should().AllSatisfy(pair => pair.First.Should().Match(pair.Second));
    }

    [Fact]
    public void A_bank_that_signs_two_histories_is_found_out_by_those_who_compare_them()
    {
        Recording recording = Recorder.Play(Find("two-histories"));

        Told<BankEvent.Ordered>(recording).Select(ordered => ordered.FirstIndex).Should().Equal(10, 10);
        recording.Violation.Should().Be("alarm: client 3 (client-3): the bank has signed another ledger for client 1");
    }

    [Fact]
    public void Who_is_cut_off_is_taken_out_and_pays_when_it_is_back()
    {
        Recording recording = Recorder.Play(Script.Read(
            "end 6s\nat 0ms 3 is cut off\nat 50ms 3 pays 1 5.00\nat 60ms 1 pays 2 5.00\nat 3s 3 is back"));

        recording.Violation.Should().BeNull();
        Told<BankEvent.ViewMade>(recording)[0].View.Members.Select(member => member.Id).Should().Equal(1, 2);
        Orders(recording).Select(token => token.Client).Should().Equal(1, 3);
    }

    [Theory]
    [InlineData("unanswered", 1)]
    [InlineData("forgotten", 2)]
    public void What_the_bank_or_its_answer_lost_is_asked_for_again_and_paid_once(string name, int orders)
    {
        Recording recording = Recorder.Play(Find(name));

        Orders(recording).Should().HaveCount(orders);
        recording.Events.OfType<ClientStep>().Where(step => step.Process == 1).SelectMany(step => step.Told)
            .OfType<ClientEvent.Settled>().Should().ContainSingle();
    }

    [Fact]
    public void When_the_holder_dies_a_view_without_it_goes_on_and_its_payment_comes_later_and_once()
    {
        Recording recording = Recorder.Play(Find("killed"));

        recording.Events.OfType<TraceEvent.Stopped>().Should().ContainSingle(stopped => stopped.Process == 1);
        Told<BankEvent.ViewMade>(recording)[0].View.Members.Select(member => member.Id).Should().Equal(2, 3);
        Orders(recording).Select(token => token.Client).Should().Equal(2, 1);
    }

    [Fact]
    public void Who_slept_inside_is_refused_by_the_fence_and_pays_later()
    {
        Recording recording = Recorder.Play(Find("asleep"));

        // It asks again while it has no answer, so it may be refused twice.
        recording.Events.OfType<BankStep>().SelectMany(step => step.Out).Where(message => message.Name == "REFUSED")
            .Should().NotBeEmpty().And.AllBeEquivalentTo(
                new { To = 1, Token = new Token(8, 1), Reason = Refusal.Epoch });
        Orders(recording).Select(token => token.Client).Should().Equal(2, 1);
    }

    private static IReadOnlyList<int> VectorOf(ClientStep[] steps, string message, int client) =>
        steps.First(step => step.Process == client && step.Out.Any(sent => sent.Name == message)).Vector;

    private static Script Find(string name) => Lesson.All.Single(lesson => lesson.Name == name).Script;

    private static IEnumerable<Token> Orders(Recording recording) =>
        Told<BankEvent.Ordered>(recording).Select(ordered => ordered.Token);

    private static T[] Told<T>(Recording recording) =>
        [.. recording.Events.OfType<BankStep>().SelectMany(step => step.Told).OfType<T>()];
}
