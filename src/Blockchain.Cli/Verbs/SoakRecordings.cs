using System.Diagnostics.CodeAnalysis;
using Blockchain.Cli.Demo;
using Blockchain.Core.Tracing;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Simulator;
using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Recordings;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Cli.Verbs;

/// <summary>What <c>blockchain soak</c> does with single worlds that people want to see: it shows each step.</summary>
internal static class SoakRecordings
{
    /// <summary>Whether a file is to have steps as JSON, and not as text.</summary>
    public static bool IsSteps([NotNullWhen(true)] string? file) =>
        file?.EndsWith(".jsonl", StringComparison.OrdinalIgnoreCase) == true;

    /// <summary>Plays a lesson or the script in a file.</summary>
    /// <exception cref="CliException">The file cannot be read, or is no script.</exception>
    public static int Play(string name, string? trace, CancellationToken cancel)
    {
        Lesson? lesson = Lesson.All.FirstOrDefault(lesson => lesson.Name == name);
        Script script = lesson?.Script ?? ReadFile(name);
        if (script.Question.Length > 0)
        {
            Console.Out.WriteLine(script.Question);
        }

        string address = lesson is null ? name : $"worlds?lesson={name}";
        return script.IsOpen
            ? ShowOpen(script, trace, address, cancel)
            : Show(Recorder.Play(script, cancel), $"soak --play {name}", trace, address);
    }

    /// <summary>Shows the world that breaks after the fewest steps.</summary>
    public static int ShowShortest(
        SoakOptions options, string? trace, Action<long> progress, CancellationToken cancel)
    {
        Recording? recording = Recorder.FindShortest(options, progress, cancel);
        cancel.ThrowIfCancellationRequested();
        if (recording is null)
        {
            Console.Out.WriteLine($"no world of the seeds {options.First}..{options.Last} breaks an invariant");
            return ExitCode.Done;
        }

        string command = $"soak --seeds {recording.Seed} {options.Words}";
        Console.Out.WriteLine(Invocation.Here(command));
        return Show(recording, command, trace, options.AddressOf(recording.Seed));
    }

    /// <summary>Writes events for a picture.</summary>
    public static void Write(string file, string command, IEnumerable<TraceEvent> events) =>
        Write(file, command, tell =>
        {
            events.ToList().ForEach(tell);
            return true;
        });

    /// <summary>Writes events for a picture while they happen.</summary>
    public static T Write<T>(string file, string command, Func<Action<TraceEvent>, T> run)
    {
        using StreamWriter writer = new(file) { NewLine = "\n" };
        writer.WriteLine(TraceJson.Header(command));
        return run(happened => writer.WriteLine(TraceJson.Write(happened)));
    }

    private static int Show(Recording recording, string command, string? trace, string address)
    {
        foreach (TraceEvent happened in recording.Events)
        {
            Console.Out.WriteParagraph(StepText.Of(happened), indent: 22);
        }

        Console.Out.WriteLine($"messages: {StepText.CountMessages(recording.Events)}");

        if (IsSteps(trace))
        {
            Write(trace, command, recording.Events);
        }
        else if (trace is not null)
        {
            File.WriteAllLines(trace, recording.Events.Select(StepText.Of));
        }

        Console.Out.WriteLine(Invocation.Here($"view it with: blockchain ui --open '{address}'"));
        return recording.Violation is null ? ExitCode.Done : ExitCode.Integrity;
    }

    private static int ShowOpen(Script script, string? trace, string address, CancellationToken cancel)
    {
        if (IsSteps(trace))
        {
            throw new CliException(
                ExitCode.Usage,
                "--trace: .jsonl traces are for the bank ledger only; use another extension for a text trace");
        }

        string[] lines =
        [
            .. OpenFilm.Play(script, out string? violation, cancel).Where(happened => happened.Text.Length > 0)
                .Select(happened => happened.ToString()),
        ];
        Array.ForEach(lines, Console.Out.WriteLine);
        if (trace is not null)
        {
            File.WriteAllLines(trace, lines);
        }

        Console.Out.WriteLine(Invocation.Here($"view it with: blockchain ui --open '{address}'"));
        return violation is null ? ExitCode.Done : ExitCode.Integrity;
    }

    /// <summary>The text of a scenario file.</summary>
    /// <exception cref="CliException">It is too long, or not text.</exception>
    public static string ReadScenario(string file)
    {
        const int MaxLength = 1 << 18;
        try
        {
            return UserText.ReadAll(file, MaxLength);
        }
        catch (FormatException fault)
        {
            throw new CliException(ExitCode.Usage, $"{file} is not a scenario: {fault.Message}.", fault);
        }
    }

    private static Script ReadFile(string file)
    {
        try
        {
            return Script.Read(ReadScenario(file));
        }
        catch (FormatException fault)
        {
            throw new CliException(ExitCode.Usage, $"{file}, {fault.Message}");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            string lessons = string.Join(", ", Lesson.All.Select(lesson => lesson.Name));
            throw new CliException(
                ExitCode.Usage, $"--play '{file}': {fault.Message} Specify an existing file, or a lesson: {lessons}.");
        }
    }
}
