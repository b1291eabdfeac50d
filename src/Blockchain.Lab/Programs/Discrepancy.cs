using Blockchain.Core.Bytes;

namespace Blockchain.Lab.Programs;

/// <summary>Finds out why a node has responded in two ways to the same inputs since "init".</summary>
internal static class Discrepancy
{
    // Enough for a rare random choice to show.
    private const int Inputs = 2_000;

    private const string ResetAdvice =
        "One process runs many schedules. On init, reset every variable, including global, static and class variables.";

    private const string ChanceAdvice = "Do not use random numbers, UUIDs, the time or threads: number your messages "
        + "with a counter. Sort sets and maps before iterating, because their order can vary between runs.";

    /// <summary>Looks for the cause in the two schedules at hand, and then in the client's others.</summary>
    /// <param name="life">The first of the two responses.</param>
    /// <param name="line">The second.</param>
    /// <param name="earlier">Another schedule of the same client, which may have left state behind.</param>
    public static ProgramFaultException Explain(Life life, string line, Life? earlier, Func<INode> start)
    {
        Life[] way = [.. life.Way(), .. earlier?.Way() ?? []];
        IEnumerable<Life> others = way[0].Ends().Where(end => end.Answer.Fault is null).SelectMany(end => end.Way());
        (string cause, string advice) = Diagnose(way, start) ?? Diagnose([.. way, .. others.Take(Inputs)], start)
            ?? ("is not deterministic, or does not reset its state on init", $"{ChanceAdvice}\n{ResetAdvice}");
        string evidence = life.Answer.Fault is { } fault
            ? $"In the search, {fault}\nA new process responded to the same inputs with"
            : $"To\n    {life.Input}\nit first responded\n    {Characters.Plain(life.Answer.Line)}\n"
                + "and then, after the same inputs since init,";
        return new ProgramFaultException(
            $"client {life.Client} {cause}.\n{evidence}\n    {Characters.Plain(line)}\n{advice}")
        {
            IsWhole = true,
        };
    }

    /// <summary>Lets two new processes repeat the same schedules. Chance makes the processes differ, and state that is
    /// left over makes the repetitions differ.</summary>
    private static (string Cause, string Advice)? Diagnose(Life[] way, Func<INode> start)
    {
        List<string?> rounds = Repeat(way, start);
        return !rounds.SequenceEqual(Repeat(way, start))
                ? ("is not deterministic: the same inputs gave different responses", ChanceAdvice)
            : rounds.Distinct().Count() > 1 || rounds.Contains(null)
                ? ("does not reset its state on init: its responses depend on earlier schedules", ResetAdvice)
            : null;
    }

    /// <returns>The responses of each repetition, and null for one in which the program failed.</returns>
    private static List<string?> Repeat(Life[] way, Func<INode> start)
    {
        List<string?> rounds = [];
        using INode node = start();
        try
        {
            while (rounds.Count < Math.Max(2, Inputs / way.Length))
            {
                rounds.Add(string.Join('\n', way.Zip(
                    node.Ask([.. way.Select(one => one.Input)]),
                    (one, line) => Answer.Read(line, one.Input, one.Client, one.Count).Meaning)));
            }
        }
        catch (ProgramFaultException)
        {
            rounds.Add(null);
        }

        return rounds;
    }
}
