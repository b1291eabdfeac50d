using System.Text;
using Blockchain.Lab.Pictures;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>A failing schedule and how it was found.</summary>
/// <param name="Title">Introduces the diagram, such as "Shortest schedule found".</param>
internal sealed record Counterexample(Trial Trial, string Title, ulong? Seed = null)
{
    /// <summary>Why reliable links have dropped messages.</summary>
    public static readonly string DroppedCopies = $"the links carried only {Trial.CopiesPerLink} copies of a message "
        + "at a time, because the node floods them with retransmissions";

    /// <summary>Whether it is worth looking for a shorter schedule.</summary>
    public bool CanShrink { get; init; }

    /// <summary>The most serious violated rule.</summary>
    public Rule Rule => Trial.Breaches.Keys.First();

    /// <summary>Explains it.</summary>
    public Verdict ToVerdict()
    {
        Breach[] breaches = [.. Trial.Breaches.Values];
        string[] lines = breaches[0].Text.Split('\n', 2);
        StringBuilder text = new();
        text.Append(lines.Length > 1 ? $"{lines[1]}\n" : null);
        text.Append(breaches[0].Hint is { } hint ? $"{hint}\n" : null);
        foreach (Breach other in breaches[1..])
        {
            string? why = other.Hint is null || other.Hint == breaches[0].Hint ? null : $" {other.Hint}";
            text.Append($"Before that: {other.Text}{why}\n");
        }

        text.Append(Trial.HasDroppedCopies ? $"In this schedule, {DroppedCopies}.\n" : null);
        if (!Trial.IsOver)
        {
            string promise = Rule == Rule.Order ? "promise timestamp order" : "use Lamport clocks";
            text.Append($"If your algorithm does not {promise}, run it with --check safety,liveness.\n");
        }

        string cause = text.ToString();
        string? seed = Seed is null ? null : $" (from seed {Seed})";
        string steps = Trial.Steps.Count == 1 ? "1 step" : $"{Trial.Steps.Count} steps";
        bool isExcerpt = Excerpt.Of(Trial) is not null;
        text.Append(Trial.Steps.Count == 0 ? "\nThis happens in the initial state.\n"
            : isExcerpt ? $"\nThe schedule begins{seed}:\n\n{Diagram.Of(Trial)}"
            : $"\n{Title}{seed}, {steps}:\n\n{Diagram.Of(Trial)}");
        return new Verdict(Trial.Level, lines[0])
        {
            Broken = Rule,
            Explanation = text.ToString(),
            Cause = cause,
            Seed = Seed,
            SeedText = seed,
            Schedule = Trial,
        };
    }
}
