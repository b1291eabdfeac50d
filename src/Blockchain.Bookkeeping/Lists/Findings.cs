namespace Blockchain.Bookkeeping.Lists;

/// <summary>Counts the errors or warnings about a list, and keeps the first 20.</summary>
public sealed class Findings
{
    private const int MaxKept = 20;
    private readonly List<string> _first = [];

    /// <summary>How many there are.</summary>
    public int Count { get; private set; }

    /// <summary>The kept messages, then how many were left out.</summary>
    public IReadOnlyList<string> Lines => Count > MaxKept ? [.. _first, $"and {Count - MaxKept} more"] : _first;

    public static Findings Of(IEnumerable<(int Line, string Text)> messages)
    {
        Findings findings = new();
        foreach ((int line, string text) in messages)
        {
            findings.Add(line, text);
        }

        return findings;
    }

    /// <summary>Adds a message, unless it is null.</summary>
    public void Add(int line, string? message)
    {
        if (message is not null && ++Count <= MaxKept)
        {
            _first.Add($"line {line}: {message}");
        }
    }
}
