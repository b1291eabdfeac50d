using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>Judges a program: first in every schedule of a small world, then in the worlds of many seeds.</summary>
/// <param name="progress">Told how many seeds are done.</param>
public sealed class Exam(Func<INode> start, ulong first, ulong last, Action<ulong>? progress, CancellationToken cancel)
{
    /// <summary>Judges it at a level.</summary>
    public Verdict Judge(Level level)
    {
        using LevelRun run = new(start, level, new GradingOptions { FirstSeed = first, LastSeed = last }, cancel)
        {
            OnSeed = progress,
        };
        return run.Run();
    }
}
