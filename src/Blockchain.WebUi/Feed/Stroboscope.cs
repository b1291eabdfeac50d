using Blockchain.Hosting.Http;

namespace Blockchain.WebUi.Feed;

/// <summary>
/// Lets a ledger through as it is while people can follow it. Of a busier one it shows a short whole piece every two
/// seconds and leaves out the rest, so that neither the page nor its reader drowns. What is left out is said, and how
/// each process stands at the end of it.
/// </summary>
/// <param name="show">Takes the lines that are shown.</param>
internal sealed class Stroboscope(Action<string> show)
{
    /// <summary>Length of a period: one piece is shown in each.</summary>
    public const int PeriodMs = 2_000;

    /// <summary>Steps of a period of which none is left out: 200 a second.</summary>
    public const int CalmSteps = 400;

    /// <summary>Steps of a piece, about.</summary>
    public const int PieceSteps = 300;

    /// <summary>Lines of a period that come in later than this are shown in the next one.</summary>
    private const int LatenessMs = 500;

    private readonly Lock _gate = new();
    private Period? _last;
    private Period? _now;

    /// <summary>Takes a line.</summary>
    /// <param name="timeMs">When it happened, by the clock of this machine.</param>
    public void Add(StepLine line, double timeMs)
    {
        lock (_gate)
        {
            if (line.Event != "step")
            {
                show(line.Text);
                return;
            }

            Period period = Find((long)(timeMs / PeriodMs));
            if (period.Admits(line, timeMs))
            {
                show(line.Text);
            }
        }
    }

    /// <summary>Says what was left out of periods that are over.</summary>
    /// <param name="nowMs">The present, by the clock of this machine.</param>
    public void Conclude(double nowMs)
    {
        lock (_gate)
        {
            foreach (Period period in new[] { _last, _now }.OfType<Period>())
            {
                if (nowMs > period.EndMs + LatenessMs)
                {
                    period.Conclude(show);
                }
            }
        }
    }

    private Period Find(long number)
    {
        if (_now is null || number > _now.Number)
        {
            _last?.Conclude(show);
            _last = _now;
            _now = new Period(number, _last?.Number == number - 1 ? _last.Steps : 0);
        }

        return number < _now.Number && _last is { IsConcluded: false } ? _last : _now;
    }

    /// <summary>Two seconds of a ledger.</summary>
    private sealed class Period(long number, int stepsBefore)
    {
        private readonly Dictionary<int, string> _latestLeftOut = [];
        private double _pieceMs = stepsBefore > CalmSteps ? PeriodMs * (double)PieceSteps / stepsBefore : PeriodMs;
        private int _shown;
        private int _turns;
        private int _shownTurns;

        public long Number => number;

        public int Steps { get; private set; }

        public bool IsConcluded { get; private set; }

        public double EndMs => (number + 1) * (double)PeriodMs;

        private double BeginMs => number * (double)PeriodMs;

        public bool Admits(StepLine line, double timeMs)
        {
            Steps++;
            _turns += line.IsEntry ? 1 : 0;
            if (_shown == CalmSteps && _pieceMs > timeMs - BeginMs)
            {
                // Nobody knew that it would become so busy.
                _pieceMs = timeMs - BeginMs;
            }

            if (timeMs - BeginMs < _pieceMs || line.IsView)
            {
                _shown++;
                _shownTurns += line.IsEntry ? 1 : 0;
                return true;
            }

            _latestLeftOut[line.Process] = line.Text;
            return false;
        }

        public void Conclude(Action<string> show)
        {
            if (!IsConcluded && _latestLeftOut.Count > 0)
            {
                show(EventJson.Write(
                    ("event", "cut"), ("t", BeginMs + _pieceMs), ("to", EndMs), ("turns", _turns),
                    ("shown", _shownTurns)));
                _latestLeftOut.Values.ToList().ForEach(show);
            }

            IsConcluded = true;
        }
    }
}
