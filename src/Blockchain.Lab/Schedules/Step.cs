using Blockchain.Core.Ledger;
using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>What happened at a client at once.</summary>
/// <param name="What">In words.</param>
internal sealed record Step(int Client, EventKind Kind, string What)
{
    private const int LinesAtEachEnd = 3;

    /// <summary>The message that came in.</summary>
    public Sent? Got { get; init; }

    /// <summary>The messages that went out.</summary>
    public IReadOnlyList<Sent> Out { get; init; } = [];

    /// <summary>What the program wants to see in the diagram.</summary>
    public string? Note =>
        Output(life => life.Answer.Note?.Split('\n') ?? []) is [_, ..] lines ? string.Join('\n', lines) : null;

    /// <summary>What the program wrote to standard error.</summary>
    public IReadOnlyList<string> Stderr => Output(life => life.Stderr);

    /// <summary>What it recorded and reported for a snapshot, in words.</summary>
    public IReadOnlyList<string> Snapshot { get; init; } = [];

    /// <summary>Whether it entered in this step.</summary>
    public bool IsEntry { get; init; }

    /// <summary>Whether it is inside after it.</summary>
    public bool IsInside { get; init; }

    /// <summary>The clock before and after, as far as one can tell from outside.</summary>
    public long ClockBefore { get; init; }

    public long Clock { get; init; }

    /// <summary>Its open request, or the one that it has just given back.</summary>
    public Token? Token { get; init; }

    /// <summary>The node's state after each input: several for a run of ticks, and none for a loss.</summary>
    public IReadOnlyList<Life> Lives { get; init; } = [];

    /// <summary>Whether time passed with no visible effect.</summary>
    public bool IsIdle => Kind == EventKind.Tick && Out.Count == 0 && !IsEntry;

    /// <summary>Whether it is waiting for the lock or holding it after the step.</summary>
    public bool HasRequest { get; init; }

    private IReadOnlyList<string> Output(Func<Life, IReadOnlyList<string>> linesOf)
    {
        if (Lives is [var only])
        {
            return linesOf(only);
        }

        string[] lines = [.. Lives.SelectMany(linesOf).Distinct()];
        return lines.Length > 2 * LinesAtEachEnd
            ? [.. lines[..LinesAtEachEnd], "…", .. lines[^LinesAtEachEnd..]]
            : lines;
    }
}
