namespace Blockchain.Lab.Programs;

/// <summary>All that a node was given since it began, in order. It is a state machine, so this is its
/// state.</summary>
/// <param name="before">The same without the last line; null after the first.</param>
/// <param name="number">Tells lives apart.</param>
internal sealed class Life(Life? before, string input, Answer answer, int client, int count, int number)
{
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

    /// <summary>What came next, by the line that was given.</summary>
    public Dictionary<string, Life> Next { get; } = [];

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
