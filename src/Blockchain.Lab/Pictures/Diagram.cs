using System.Text;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Pictures;

/// <summary>A schedule as text: a column for each client, time goes down.</summary>
internal static class Diagram
{
    private const int Gap = 2;
    private const int MostSteps = 60;
    private const int FirstSteps = 15;
    private const int MostUnfolded = 20;
    private const int MostNote = 48;

    /// <summary>Draws it: of a long one the beginning and the end, and of one that repeats the beginning.</summary>
    public static string Of(Trial trial)
    {
        Excerpt? excerpt = Excerpt.Of(trial);
        int length = Math.Min(trial.Steps.Count, excerpt?.Length ?? int.MaxValue);
        int[] unfolded =
        [
            .. Enumerable.Range(1, length).Where(number =>
                length <= MostUnfolded || number == length || !IsBareAcknowledgment(trial.Steps[number - 1])),
        ];
        bool hasGap = excerpt is null && unfolded.Length > MostSteps;
        Cut? cut = trial.Cuts is [var only] ? only : null;
        HashSet<Sent> crossing = [.. cut?.Crossing ?? []];
        (int Number, int Client, string[] Lines)[] steps =
        [
            .. from number in hasGap ? [.. unfolded[..FirstSteps], .. unfolded[^(MostSteps - FirstSteps)..]] : unfolded
               let step = trial.Steps[number - 1]
               select (number, step.Client, Describe(step, crossing).ToArray()),
        ];
        int[] widths =
        [
            .. Enumerable.Range(1, trial.Count).Select(client => Gap + steps.Where(step => step.Client == client)
                .SelectMany(step => step.Lines).Append($"client {client}").Max(line => line.Length)),
        ];
        StringBuilder text = new();
        Add("step", client => $"client {client}");
        foreach ((int place, (int number, int client, string[] lines)) in steps.Index())
        {
            if (hasGap && place == FirstSteps)
            {
                text.Append($"     … the steps between {steps[place - 1].Number} and {number} are left out; ")
                    .Append("--html shows them\n");
            }

            for (int i = 0; i < lines.Length; i++)
            {
                Add(i == 0 ? $"{number,4}" : string.Empty, column =>
                    column == client ? lines[i] : cut?.IsAfter(column, number) == true ? "  :" : "  |");
            }
        }

        text.Append(Legend(trial, cut));
        if (unfolded.Length < length)
        {
            text.Append($"       not shown: steps that only receive an acknowledgment ({length - unfolded.Length})\n");
        }

        if (length < trial.Steps.Count)
        {
            text.Append($"  … {excerpt!.Sequel}\n");
            return text.ToString();
        }

        foreach (Sent one in trial.OnTheWay.Take(MostSteps))
        {
            text.Append($"       still in flight: {one.Name} from {one.From} to {one.To}, sent in step {one.Step}\n");
        }

        return text.ToString();

        void Add(string head, Func<int, string> cell)
        {
            string line = string.Concat(widths.Select((width, place) => cell(place + 1).PadRight(width)));
            text.Append($"  {head,4} {line}".TrimEnd()).Append('\n');
        }
    }

    private static string Legend(Trial trial, Cut? cut) =>
        (cut is { Records.Count: > 0 } ? $"       | is before the cut of snapshot {cut.Id}, and : is after it\n" : null)
        + (trial.Level.IsDirected ? $"       links: {trial.Branches!.Links}\n" : null);

    // With a clock or another name, it may be a reply that the algorithm needs.
    private static bool IsBareAcknowledgment(Step step) =>
        step is { Got.Message: { Clock: null } got, Out: [], IsEntry: false }
        && got.Kind.StartsWith("ack", StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<string> Describe(Step step, HashSet<Sent> crossing)
    {
        bool crosses = step.Out.Append(step.Got).OfType<Sent>().Any(crossing.Contains);
        yield return crosses ? $"{step.What} (crosses the cut)" : step.What;
        foreach (IGrouping<string, Sent> same in step.Out.Where(one => one.Amount is null).GroupBy(one => one.Name))
        {
            IEnumerable<string> recipients = same.Select(one => one.IsSurplus ? $"{one.To} (lost)" : $"{one.To}");
            yield return $"  sends {same.Key} to {string.Join(", ", recipients)}";
        }

        if (step.IsEntry)
        {
            yield return "  ENTERS";
        }

        foreach (string line in step.Snapshot)
        {
            yield return $"  {line}";
        }

        IEnumerable<string> note = step.Note?.Split('\n').SelectMany(text => Wrap("note: ", text)) ?? [];
        foreach (string line in note.Concat(step.Stderr.SelectMany(text => Wrap("stderr: ", text))))
        {
            yield return line;
        }
    }

    private static IEnumerable<string> Wrap(string label, string text)
    {
        const int MaxLines = 8;
        return text.EnumerateRunes().Chunk(MostNote).Take(MaxLines + 1).Select((part, line) =>
            $"  {(line == 0 ? label : new string(' ', label.Length))}{(line < MaxLines ? string.Concat(part) : "…")}");
    }
}
