namespace Blockchain.Lab.Programs;

/// <summary>All that a node was given since it began, in order. It is a state machine, so this is its
/// state.</summary>
/// <param name="before">The same without the last line; null after the first.</param>
/// <param name="number">Tells lives apart.</param>
internal sealed class Life(Life? before, string input, Answer answer, int client, int count, int number)
{
    // The successors form a list, because there are a million lives, and nearly all have only one.
    private Life? _latestNext;
    private Life? _earlierSibling;

    /// <summary>The last line that it was given.</summary>
    public string Input => input;

    /// <summary>What it answered to it.</summary>
    public Answer Answer => answer;

    /// <summary>Which client it is.</summary>
    public int Client => client;

    /// <summary>Of how many.</summary>
    public int Count => count;

    /// <summary>Tells lives apart.</summary>
    public int Number => number;

    /// <summary>What the node wrote to standard error for this input. Captured only for a counterexample.</summary>
    public IReadOnlyList<string> Stderr { get; set; } = [];

    /// <summary>What came next when this line was given; null if it has not been.</summary>
    public Life? After(string line)
    {
        Life? next = _latestNext;
        while (next is not null && next.Input != line)
        {
            next = next._earlierSibling;
        }

        return next;
    }

    /// <summary>Keeps a successor for <see cref="After"/>, and returns it.</summary>
    public Life Remember(Life next)
    {
        if (next != _latestNext)
        {
            (next._earlierSibling, _latestNext) = (_latestNext, next);
        }

        return next;
    }

    /// <summary>Where the remembered schedules that lead through here end.</summary>
    public IEnumerable<Life> Ends()
    {
        Stack<Life> open = new([this]);
        while (open.TryPop(out Life? one))
        {
            for (Life? next = one._latestNext; next is not null; next = next._earlierSibling)
            {
                open.Push(next);
            }

            if (one._latestNext is null)
            {
                yield return one;
            }
        }
    }

    /// <summary>From the beginning to here.</summary>
    public IReadOnlyList<Life> Way()
    {
        List<Life> way = [];
        for (Life? one = this; one is not null; one = one.Before)
        {
            way.Add(one);
        }

        way.Reverse();
        return way;
    }

    private Life? Before => before;
}
