using System.Text;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Pictures;

/// <summary>A schedule as text: a column for each client, time goes down.</summary>
internal static class Diagram
{
    private const int Gap = 2;
    private const int MostSteps = 60;
    private const int MostNote = 48;

    /// <summary>Draws it; of a long one the beginning.</summary>
    public static string Of(Trial trial)
    {
        Excerpt? excerpt = Excerpt.Of(trial);
        IEnumerable<Step> shown = trial.Steps.Take(excerpt?.Length ?? MostSteps);
        (int Client, string[] Lines)[] steps = [.. shown.Select(step => (step.Client, Describe(step).ToArray()))];
        int[] widths =
        [
            .. Enumerable.Range(1, trial.Count).Select(client => Gap + steps.Where(step => step.Client == client)
                .SelectMany(step => step.Lines).Append($"client {client}").Max(line => line.Length)),
        ];
        StringBuilder text = new();
        Add("step", client => $"client {client}");
        foreach (((int client, string[] lines), int number) in steps.Select((step, place) => (step, place + 1)))
        {
            for (int i = 0; i < lines.Length; i++)
            {
                Add(i == 0 ? $"{number,4}" : string.Empty, column => column == client ? lines[i] : "  |");
            }
        }

        if (steps.Length < trial.Steps.Count)
        {
            text.Append($"  … {excerpt?.Sequel ?? "and so on"}\n");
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

    private static IEnumerable<string> Describe(Step step)
    {
        yield return step.What;
        foreach (IGrouping<string, Sent> same in step.Out.GroupBy(one => one.Name))
        {
            IEnumerable<string> recipients = same.Select(one => one.IsSurplus ? $"{one.To} (lost)" : $"{one.To}");
            yield return $"  sends {same.Key} to {string.Join(", ", recipients)}";
        }

        if (step.IsEntry)
        {
            yield return "  ENTERS";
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
