using Blockchain.WebUi.Feed;

namespace Blockchain.WebTests.Feed;

public sealed class StroboscopeTests
{
    private readonly List<string> _shown = [];
    private readonly Stroboscope _stroboscope;

    public StroboscopeTests() => _stroboscope = new Stroboscope(_shown.Add);

    [Fact]
    public void A_ledger_that_people_can_follow_is_shown_whole()
    {
        Tell(from: 0, steps: Stroboscope.CalmSteps);
        Tell(from: Stroboscope.PeriodMs, steps: Stroboscope.CalmSteps);
        _stroboscope.Conclude(10 * Stroboscope.PeriodMs);

        _shown.Should().HaveCount(2 * Stroboscope.CalmSteps);
    }

    [Fact]
    public void Of_a_busy_ledger_a_piece_is_shown_and_how_much_that_is_is_said()
    {
        Tell(from: 0, steps: 6_000);
        Tell(from: Stroboscope.PeriodMs, steps: 6_000);
        _shown.Clear();
        Tell(from: 2 * Stroboscope.PeriodMs, steps: 6_000);
        _stroboscope.Conclude(10 * Stroboscope.PeriodMs);

        string cut = _shown.Last(line => line.Contains("\"cut\"", StringComparison.Ordinal));
        cut.Should().Be("""{"event":"cut","t":4100,"to":6000,"turns":600,"shown":30}""");
        int piece = _shown.Count(line => TimeOf(line) is >= 4_000 and < 4_100);
        piece.Should().Be(Stroboscope.PieceSteps);
        _shown[^1].Should().Contain("\"t\":5999", "how a process stands at the end is shown, too");
        _shown.Count.Should().BeLessThan(Stroboscope.PieceSteps + 10);
    }

    [Fact]
    public void A_new_view_is_never_left_out()
    {
        Tell(from: 0, steps: 6_000);
        _shown.Clear();

        const string View = """{"event":"step","t":1999,"p":0,"tell":[{"k":"view","epoch":7}]}""";
        _stroboscope.Add(StepLine.Read("step", System.Text.Encoding.UTF8.GetBytes(View)), 1_999);

        _shown.Should().Equal(View);
    }

    /// <summary>So many steps in one period; every tenth enters the critical section.</summary>
    private void Tell(int from, int steps)
    {
        for (int i = 0; i < steps; i++)
        {
            int time = from + (int)((long)i * Stroboscope.PeriodMs / steps);
            string told = i % 10 == 0 ? """{"k":"entered"}""" : string.Empty;
            string line = $$"""{"event":"step","t":{{time}},"p":1,"tell":[{{told}}]}""";
            _stroboscope.Add(StepLine.Read("step", System.Text.Encoding.UTF8.GetBytes(line)), time);
        }
    }

    private static double TimeOf(string line) =>
        StepLine.Read("step", System.Text.Encoding.UTF8.GetBytes(line)).TimeMs;
}
