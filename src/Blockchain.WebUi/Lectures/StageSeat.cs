using System.Text.Json;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;

namespace Blockchain.WebUi.Lectures;

/// <summary>
/// Turns one phone's reports into lines of the trace. It is not thread-safe.
/// <para>A phone timestamps its steps with a lower bound on the bank's time. Each is then moved after the phone's
/// previous step, and after the bank relayed what it received. It is still no later than it really was, so every
/// message is sent before the bank relays it, and arrives afterward.</para>
/// </summary>
/// <param name="sinceMs">When the student came on the stage.</param>
/// <param name="show">Takes the lines.</param>
internal sealed class StageSeat(int id, long sinceMs, Action<string> show)
{
    /// <summary>The lease, after which the bank also gives up on a member.</summary>
    public const int AsleepAfterMs = 3_000;

    /// <summary>The bank's steps come over another connection, so a report can overtake them.</summary>
    public const int RelayTimeoutMs = 2_000;

    private const double TickMs = 0.01;
    private const int MaxRelays = 1_024;

    private readonly OrderedDictionary<StepMessage, (double TimeMs, bool HasArrived)> _relays = [];

    // A null step stands for steps that are missing or invalid.
    private readonly Queue<(ReportedStep? Step, long ReceivedMs)> _waiting = [];
    private (long First, long Next)? _lastBatch;
    private (int Epoch, double TimeMs) _view;
    private double _timeMs = sinceMs;
    private long _seenMs = sinceMs;

    // Null while its steps are unknown.
    private long? _clock;

    public bool IsAsleep { get; private set; }

    /// <summary>Whether the phone is still expected to report a message that was relayed since then.</summary>
    public bool AwaitsMessagesFrom(long timeMs) => _clock is not null && !IsAsleep && _relays.Any(
        each => !each.Value.HasArrived && each.Value.TimeMs >= timeMs && !(each.Key.E < _view.Epoch));

    /// <summary>The line with which a recording that starts now introduces this seat.</summary>
    public string Introduce(long nowMs) => Line(_clock is null ? "off" : "on", nowMs);

    public void Observe(RelayStep step, double timeMs)
    {
        if (Array.FindLast(step.Tell, told => told.K == "view") is { Epoch: { } epoch })
        {
            _view = (epoch, timeMs);
        }

        foreach (StepMessage message in step.Out.Where(each => each.To == id))
        {
            if (_relays.TryAdd(message, (timeMs, false)) && _relays.Count > MaxRelays)
            {
                _relays.RemoveAt(0);
            }
        }
    }

    /// <summary>A phone cannot poll a bank that is down, so that time does not count as sleep.</summary>
    public void ExcuseUntil(long nowMs) => _seenMs = IsAsleep ? _seenMs : nowMs;

    public void Update(SeatReport report, long nowMs)
    {
        _seenMs = Math.Max(_seenMs, nowMs - report.SilentMs ?? 0);
        foreach (StepBatch batch in report.Batches.Where(batch => batch.First != _lastBatch?.First))
        {
            if (batch.First != _lastBatch?.Next)
            {
                _waiting.Enqueue((null, nowMs));
            }

            _lastBatch = (batch.First, unchecked(batch.First + batch.Lines.Length));
            Array.ForEach(batch.Lines, line => _waiting.Enqueue((ReportedStep.Read(line, id), nowMs)));
        }

        while (_waiting.TryPeek(out (ReportedStep? Step, long ReceivedMs) next))
        {
            bool isConfirmed = next.Step?.In is not { } received || _relays.ContainsKey(received);
            if (!isConfirmed && nowMs - next.ReceivedMs < RelayTimeoutMs)
            {
                break;
            }

            _waiting.Dequeue();
            Show(isConfirmed ? next.Step : null, next.ReceivedMs);
        }

        SetAsleep(nowMs - _seenMs > AsleepAfterMs, Math.Max(_seenMs, _timeMs));
    }

    public void Leave(long nowMs)
    {
        SetAsleep(false, nowMs);
        show(Line("off", nowMs));
    }

    private void Show(ReportedStep? step, long receivedMs)
    {
        if (step is not null)
        {
            _timeMs = Math.Max(Math.Min(step.T, receivedMs), CauseMs(step) + TickMs);

            // A hidden page stops polling, although its client may still run.
            _seenMs = Math.Max(_seenMs, (long)_timeMs);
            show(JsonSerializer.Serialize(step with { T = _timeMs }, StepJson.Default.ReportedStep));
        }
        else if (_clock is not null)
        {
            show(Line("off", _timeMs));
        }

        _clock = step?.C;
    }

    /// <summary>The time of the latest event that is known to precede a step. Notes its message as received.</summary>
    private double CauseMs(ReportedStep step)
    {
        double causeMs = Math.Max(_timeMs, step.E == _view.Epoch ? _view.TimeMs : 0);
        if (step.In is not { } received)
        {
            return causeMs;
        }

        _relays[received] = _relays[received] with { HasArrived = true };
        return Math.Max(causeMs, _relays[received].TimeMs);
    }

    private void SetAsleep(bool isAsleep, double timeMs)
    {
        if (isAsleep != IsAsleep)
        {
            IsAsleep = isAsleep;
            show(Line(isAsleep ? "asleep" : "awake", timeMs));
        }
    }

    private string Line(string state, double timeMs) =>
        EventJson.Write(("event", "stage"), ("t", Math.Ceiling(timeMs)), ("p", id), ("state", state), ("c", _clock));
}
