using Blockchain.Core.Bytes;

namespace Blockchain.Lab.Programs;

/// <summary>Finds out why a node has responded in two ways to the same inputs since "init".</summary>
internal static class Discrepancy
{
    // Enough for a rare random choice to show.
    private const int Inputs = 2_000;

    // Longer than the coarsest clock that a node is likely to read.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>Gives two new processes the same inputs. If they agree, earlier schedules made the difference.
    /// </summary>
    /// <param name="life">The first of the two responses.</param>
    /// <param name="line">The second.</param>
    public static ProgramFaultException Explain(Life life, string line, Func<INode> start)
    {
        List<string> first = Transcript(life.Way(), start);
        Thread.Sleep(Pause);
        bool isDeterministic = first.SequenceEqual(Transcript(life.Way(), start));
        string evidence = life.Answer.Fault is { } fault
            ? $"In the search, {fault}\nA new process responded to the same inputs with\n    {Characters.Plain(line)}\n"
            : $"To\n    {life.Input}\nit first responded\n    {Characters.Plain(life.Answer.Line)}\n"
                + $"and then, after the same inputs since init,\n    {Characters.Plain(line)}\n";
        string text = isDeterministic
            ? $"client {life.Client} does not reset its state on init: its responses depend on earlier schedules.\n"
                + $"{evidence}One process runs many schedules. On init, reset every variable, including global, "
                + "static and class variables."
            : $"client {life.Client} is not deterministic: the same inputs gave different responses.\n"
                + $"{evidence}Do not use random numbers, UUIDs, the time or threads: number your messages with a "
                + "counter. Sort sets and maps before iterating, because their order can vary between runs.";
        return new ProgramFaultException(text) { IsWhole = true };
    }

    private static List<string> Transcript(IReadOnlyList<Life> way, Func<INode> start)
    {
        List<string> meanings = [];
        using INode node = start();
        try
        {
            while (meanings.Count < Inputs)
            {
                meanings.AddRange(way.Zip(
                    node.Ask([.. way.Select(one => one.Input)]),
                    (one, line) => Answer.Read(line, one.Input, one.Client, one.Count).Meaning));
            }
        }
        catch (ProgramFaultException)
        {
            // State that is left over may crash it. The transcripts then end at the same place.
        }

        return meanings;
    }
}
