using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;

namespace Blockchain.WebUi.Feed;

/// <summary>
/// The steps of all processes in the order in which they came in, numbered from 1. It keeps the latest, so that a page
/// that is loaded anew loses nothing, and makes nobody wait who adds.
/// </summary>
internal sealed class StepLog
{
    /// <summary>How many it keeps.</summary>
    public const int Capacity = 20_000;

    private readonly Lock _gate = new();
    private readonly Queue<string> _lines = new();
    private long _added;
    private TaskCompletionSource _more = NewSignal();

    /// <summary>The first line of a file with these steps.</summary>
    public string Header { get; set; } = TraceJson.Header("ui");

    /// <summary>Adds a line of JSON.</summary>
    public void Add(string line)
    {
        TaskCompletionSource more;
        lock (_gate)
        {
            _lines.Enqueue(line);
            _added++;
            if (_lines.Count > Capacity)
            {
                _lines.Dequeue();
            }

            more = _more;
            _more = NewSignal();
        }

        more.SetResult();
    }

    /// <summary>Drops the lines so far, and makes the pages do the same: another ledger follows.</summary>
    public void Restart()
    {
        lock (_gate)
        {
            _lines.Clear();
        }

        Add(EventJson.Write(("event", "begin")));
    }

    /// <summary>Everything kept that came after a line.</summary>
    /// <param name="number">Number of the line; 0 for everything.</param>
    public StepPage After(long number)
    {
        lock (_gate)
        {
            long dropped = _added - _lines.Count;
            long first = Math.Max(number, dropped);
            return new StepPage(first + 1, [.. _lines.Skip((int)(first - dropped))], _more.Task);
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}

/// <summary>Some lines of a <see cref="StepLog"/>.</summary>
/// <param name="First">Number of the first.</param>
/// <param name="Lines">The lines.</param>
/// <param name="More">Completes when there are more.</param>
internal sealed record StepPage(long First, IReadOnlyList<string> Lines, Task More);
