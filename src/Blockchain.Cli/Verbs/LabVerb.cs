using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain lab</c>: judges a program that a student wrote. What it prints on standard output is the same
/// whenever the same program is judged.</summary>
internal static class LabVerb
{
    private static readonly LabSettings Search = new("exclusion");

    private static readonly Setting<string> Node = new(
        "--node", "The command that starts your node.", "COMMAND", null, Texts.Text);

    private static readonly Setting<string> Trace = new(
        "--trace", "Save the first counterexample (.jsonl) for --replay and 'ui --open'.", "FILE", null, Texts.Path);

    private static readonly Setting<string> Html = new(
        "--html", "Save the first counterexample, or else a run that passed, as a page that plays offline.", "FILE",
        null, Texts.Path);

    private static readonly Setting<SavedSchedule> Replay = new(
        "--replay", "Run only the schedule that --trace saved in this file.", "FILE", null,
        text => LabFiles.ReadSchedule(Texts.Path(text)));

    private static readonly Setting<string> JUnit = new(
        "--junit", "Write the results as JUnit XML.", "FILE", null, Texts.Path);

    private static readonly Setting<string> Gradescope = new(
        "--gradescope", "Write Gradescope's results.json, with points and without seeds.", "FILE", null, Texts.Path);

    private static readonly Option<bool> AcceptTimeouts = new("--accept-timeouts")
    {
        Description = "With --gradescope, give 0 points for a level that times out or is killed, instead of no file.",
    };

    private static readonly Option<bool> Json = new("--json")
    {
        Description = "Print one JSON object per level.",
    };

    /// <summary>Makes the verb.</summary>
    public static Command Create()
    {
        Command lab = Verb.Create(
            "lab",
            "Checks your own mutual exclusion or snapshot algorithm, in any language, and shows a counterexample.",
            "blockchain lab new python my-node\nblockchain lab --node \"python3 node.py\"\n"
                + "blockchain lab --node \"python3 node.py\" --level all --junit lab.xml",
            [
                Node.Option, .. Search.Symbols, Trace.Option, Html.Option, Replay.Option, Json, JUnit.Option,
                Gradescope.Option, AcceptTimeouts,
            ],
            context => Task.FromResult(Run(context)));
        lab.Subcommands.Add(LabNewVerb.Create());
        lab.Subcommands.Add(LabGradeVerb.Create());
        return lab;
    }

    private static int Run(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        string? command = settings.Read(Node);
        (Level[] levels, GradingOptions options) = Search.Read(settings, settings.Read(Replay));
        if (!settings.IsGiven(Node))
        {
            string example = Toolchain.Local.Localize("python3 node.py");
            settings.Fault($"--node is missing. Give the command that starts your node: --node \"{example}\"");
        }

        string? trace = LabSettings.ReadOutput(settings, Trace);
        string? html = LabSettings.ReadOutput(settings, Html);
        string? junit = LabSettings.ReadOutput(settings, JUnit);
        string? gradescope = LabSettings.ReadOutput(settings, Gradescope);
        (bool isJson, bool acceptsTimeouts) = (settings.Read(Json), settings.Read(AcceptTimeouts));
        settings.ThrowIfFaulty();
        Grader grader = new(options with { HasExample = html is not null }, LabSettings.Report, context.Stopping);
        List<Verdict> verdicts = [];
        // Side by side, since the lab and a program wait for each other most of the time.
        foreach (Verdict verdict in SideBySide.Run(
            levels.Length, index => grader.Grade(command!, levels[index]), context.Stopping))
        {
            // One mistake often breaks several levels: only the first is explained.
            bool isFirst = verdicts.TrueForAll(one => one.Broken is null);
            verdicts.Add(verdict);
            Console.Out.Write(isJson ? $"{Grades.Json(verdict)}\n" : Grades.Text(verdict, isFirst));
        }

        AdviseOnPython(command!, verdicts);
        Write(junit, Grades.JUnit(verdicts));
        if (gradescope is not null && !acceptsTimeouts && verdicts.Find(one => one.IsCutShort) is { } unknown)
        {
            // The format cannot say that a score is unknown, and an earlier file would stand for this run.
            File.Delete(gradescope);
            LabSettings.Report($"NOT GRADED: {unknown.Level.Name} was cut short, so {gradescope} was not written. "
                + ClassGrader.Advice);
        }
        else
        {
            Write(gradescope, Grades.Gradescope(verdicts));
        }

        Console.Out.Write(Draw(verdicts, trace, html) is { } next && !isJson ? next : null);
        return verdicts.Min(verdict => verdict.Broken) switch
        {
            null => ExitCode.Done,
            Rule.Program => ExitCode.Usage,
            Rule.Timeout => ExitCode.Unreachable,
            _ => ExitCode.Failed,
        };
    }

    /// <summary>Writes the trace and the page.</summary>
    /// <returns>What to do with them, if anything.</returns>
    private static string? Draw(List<Verdict> verdicts, string? trace, string? html)
    {
        if (verdicts.Find(verdict => verdict.Steps > 0) is { } failed)
        {
            Write(trace, LabFiles.Trace(failed));
            Write(html, LabFiles.Html(failed));
            return NextSteps(trace, html);
        }

        Verdict? shown = verdicts.Find(verdict => verdict.Broken is not (null or Rule.Timeout))
            ?? verdicts.Find(verdict => verdict.Film.Count > 0);
        if (shown is not null)
        {
            Write(html, shown.Broken is null ? LabFiles.ExampleHtml(shown) : LabFiles.Html(shown));
        }

        if (((shown is null ? html : null) ?? trace) is { } unused)
        {
            LabSettings.Report($"there is no counterexample, so {unused} was not written");
        }

        return shown is { Broken: null } ? $"To view a run that passed in a browser: open {html}\n" : null;
    }

    // Python 2 and the Microsoft Store's placeholder do start, and then look like a node that crashed.
    private static void AdviseOnPython(string command, List<Verdict> verdicts)
    {
        if (verdicts.Exists(verdict => verdict.Broken == Rule.Program)
            && Toolchain.Local.PythonAdvice(command) is { } advice)
        {
            LabSettings.Report(advice);
        }
    }

    private static string NextSteps(string? trace, string? html)
    {
        trace = trace is null ? null : ShellText.Quote(trace, OperatingSystem.IsWindows());
        string view = (html, trace) switch
        {
            (not null, _) => $"open {html}",
            (_, not null) => $"{Invocation.Command()} ui --open {trace}",
            _ => "add --html failure.html",
        };
        string rerun = trace is null ? "save it with --trace failure.jsonl" : $"add --replay {trace}";
        return $"To view this schedule in a browser: {view}\nTo rerun it after a fix: {rerun}\n";
    }

    private static void Write(string? file, string text)
    {
        if (file is not null)
        {
            File.WriteAllText(file, text);
        }
    }
}
