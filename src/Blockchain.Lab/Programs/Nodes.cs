namespace Blockchain.Lab.Programs;

/// <summary>
/// The nodes of all clients. What one has answered is remembered, so that many schedules with the same beginning cost
/// little; and it is asked again now and then, so that a node that is no state machine is found out.
/// </summary>
internal sealed class Nodes(Func<INode> start) : IDisposable
{
    private const int MaxParsedLength = 1 << 21;
    private const int MaxKeptLives = 20_000;

    private readonly Dictionary<(string Line, int Client, int Count), Answer> _parsed = [];
    private readonly Dictionary<int, (INode Node, Life? At)> _running = [];
    private readonly Dictionary<string, Life> _births = [];
    private readonly OutputHabits _habits = new();
    private int _lives;
    private int _forgottenLives;
    private int _parsedLength;

    /// <summary>Whether the program has written debug output to standard output.</summary>
    public bool HasPrinted { get; private set; }

    /// <summary>Tells a new process what is known about the program's output.</summary>
    public INode Adopt(INode node)
    {
        (node as NodeProcess)?.Habits = _habits;
        return node;
    }

    /// <summary>A client that has just begun.</summary>
    /// <param name="fields">Further fields of "init", each after a comma.</param>
    public Life Begin(int client, int count, string? fields = null)
    {
        string all = string.Join(',', Enumerable.Range(1, count));
        string input = $$"""{"type":"init","me":{{client}},"all":[{{all}}]{{fields}}}""";
        return _births.TryGetValue(input, out Life? life)
            ? life
            : _births[input] = Ask(null, input, client, count);
    }

    /// <summary>Gives a client a line.</summary>
    public Life Step(Life life, string input) =>
        life.After(input) ?? life.Remember(Ask(life, input, life.Client, life.Count));

    /// <summary>Gives a client the same line several times in one round trip, and remembers the answers.</summary>
    public void Prefetch(Life life, string input, int times)
    {
        for (; times > 0 && life.After(input) is { } next; times--)
        {
            life = next;
        }

        if (times > 1 && life.Answer.Fault is null)
        {
            // A fault is not remembered here: Step finds the line that caused it.
            Ask(life, input, life.Client, life.Count, times);
        }
    }

    /// <summary>Forgets all answers once they take much memory. Until then, later schedules reuse them.</summary>
    public void Trim()
    {
        if (_lives - _forgottenLives > MaxKeptLives)
        {
            _births.Clear();
            _forgottenLives = _lives;
        }
    }

    /// <summary>Forgets all answers and ends all processes.</summary>
    public void Restart()
    {
        _births.Clear();
        Dispose();
    }

    /// <summary>Asks a new program the same from the beginning.</summary>
    /// <exception cref="ProgramFaultException">It answers something else, or says more than it is asked.</exception>
    public void Confirm(Life life)
    {
        if (life.Answer.Fault is not null)
        {
            ConfirmExit(life);
            return;
        }

        using INode node = Adopt(start());
        Compare(life.Way(), node.Ask([.. life.Way().Select(one => one.Input)]), node);
        if (node.End() is not null)
        {
            throw TwoResponses();
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach ((INode node, _) in _running.Values)
        {
            node.Dispose();
        }

        _running.Clear();
    }

    // State from an earlier schedule can crash a node in one that is harmless by itself.
    private void ConfirmExit(Life life)
    {
        if (!life.Answer.Fault!.StartsWith("the program exited", StringComparison.Ordinal))
        {
            return;
        }

        using INode node = Adopt(start());
        string line;
        try
        {
            line = node.Ask([.. life.Way().Select(one => one.Input)])[^1];
        }
        catch (ProgramFaultException)
        {
            return;
        }

        throw Differs(life, line);
    }

    /// <returns>The state after the first of these inputs, which leads on to the others.</returns>
    private Life Ask(Life? life, string input, int client, int count, int times = 1)
    {
        (INode node, Life? at) = _running.TryGetValue(client, out (INode, Life?) one) ? one : (Adopt(start()), null);
        NodeProcess? process = node as NodeProcess;
        process?.IsReplaceable = true;
        _running[client] = (node, at);
        IReadOnlyList<Life> way = life is null || at == life ? [] : life.Way();
        string[] inputs = new string[way.Count + times];
        for (int index = 0; index < inputs.Length; index++)
        {
            inputs[index] = index < way.Count ? way[index].Input : input;
        }

        Answer[] answers = new Answer[times];
        try
        {
            IReadOnlyList<string> lines = node.Ask(inputs);
            Compare(way, lines, node);
            for (int index = 0; index < times; index++)
            {
                // An idle timer repeats its response thousands of times.
                string line = lines[way.Count + index];
                answers[index] = index > 0 && line == lines[way.Count + index - 1]
                    ? answers[index - 1]
                    : Parse(line, input, client, count);
            }
        }
        catch (ProgramFaultException fault) when (life is not null && !fault.IsWhole)
        {
            // The way here is worth showing. Another program takes its place.
            node.Dispose();
            _running.Remove(client);
            Answer answer = new([], false, null, null, string.Empty, fault.Message) { FinalStderr = fault.Stderr };
            return new Life(life, input, answer, client, count, ++_lives);
        }

        Life? first = null;
        for (int index = 0; index < times; index++)
        {
            Answer answer = Noted(answers[index], process?.Printed[way.Count + index]);
            Life next = new(life, input, answer, client, count, ++_lives);
            life?.Remember(next);
            (first, life) = (first ?? next, next);
        }

        _running[client] = (node, life);
        if (process is { IsInputClosed: true })
        {
            node.Dispose();
            _running.Remove(client);
        }

        return first!;
    }

    // Most responses recur, above all those to ticks.
    private Answer Parse(string line, string input, int client, int count)
    {
        if (_parsedLength > MaxParsedLength)
        {
            _parsed.Clear();
            _parsedLength = 0;
        }

        if (!_parsed.TryGetValue((line, client, count), out Answer? answer))
        {
            answer = Answer.Read(line, input, client, count);
            _parsed.Add((line, client, count), answer);
            _parsedLength += line.Length;
        }

        return answer;
    }

    private Answer Noted(Answer answer, string[]? printed)
    {
        if (printed is not [_, ..])
        {
            return answer;
        }

        HasPrinted = true;
        return answer with { Note = string.Join('\n', [.. printed, answer.Note]).TrimEnd('\n') };
    }

    private static ProgramFaultException TwoResponses() => new(
        "the program printed two responses to one input.\n"
        + $"Look for a leftover print of a response or of an empty dictionary.\n{Answer.LookalikeHint}")
    {
        IsWhole = true,
    };

    private ProgramFaultException Differs(Life life, string line) =>
        Discrepancy.Explain(life, line, _running.GetValueOrDefault(life.Client).At, () => Adopt(start()));

    private void Compare(IReadOnlyList<Life> way, IReadOnlyList<string> lines, INode node)
    {
        for (int index = 0; index < way.Count; index++)
        {
            (Life one, string line) = (way[index], lines[index]);
            if (line != one.Answer.Line
                && Answer.Read(line, one.Input, one.Client, one.Count).Meaning != one.Answer.Meaning)
            {
                // An extra response shifts all later ones, and leaves the last unread.
                if (_running.Values.Select(running => running.Node).Prepend(node).Distinct()
                    .Any(running => running.End() is not null))
                {
                    throw TwoResponses();
                }

                throw Differs(one, line);
            }
        }
    }
}
