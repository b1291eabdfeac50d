using System.CommandLine;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;
using Blockchain.Lab.Submissions;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain lab grade</c>: grades a class's submissions.</summary>
internal static class LabGradeVerb
{
    private static readonly LabSettings Search = new("all");

    private static readonly Argument<string> Download = new("DIR")
    {
        Description = "A folder or zip file from Canvas or Moodle, or with one repository or other entry per student.",
    };

    private static readonly Setting<string> Node = new(
        "--node", "The command to run in each student's folder. By default, the program is detected.", "COMMAND", null,
        Texts.Text);

    private static readonly Setting<string> Build = new(
        "--build", "The build command to run first in each student's folder.", "COMMAND", null, Texts.Text);

    private static readonly Setting<string> Csv = new(
        "--csv", "Write points and totals to this file. An earlier one is kept under a numbered name.", "FILE",
        "grades.csv", Texts.Path);

    private static readonly Setting<string> Reports = new(
        "--reports", "Write feedback for each student to this folder, without seeds.", "DIR", null, Texts.Path);

    private static readonly Option<bool> DryRun = new("--dry-run")
    {
        Description = "List each student's program and commands, and check their tools. Grade nothing.",
    };

    private static readonly Setting<string> WritePlan = new(
        "--write-plan", "With --dry-run: write the table to a new CSV file, to correct and pass to --plan.", "FILE",
        null, Texts.Path);

    private static readonly Setting<string> Plan = new(
        "--plan", "Take names, IDs, programs and commands from a file that --write-plan wrote.", "FILE", null,
        Texts.Path);

    private static readonly Setting<string> Export = new(
        "--gradebook", "Also fill in a copy of this Canvas gradebook or Moodle grading worksheet, to import.", "FILE",
        null, Texts.Path);

    private static readonly Setting<string> Column = new(
        "--grade-column", "The column of --gradebook to fill in.", "HEADING", null, Texts.Text);

    private static readonly Option<bool> AcceptTimeouts = new("--accept-timeouts")
    {
        Description = "Give 0 points for a level or build that times out or is killed twice, instead of no grade.",
    };

    /// <summary>Creates the command.</summary>
    public static Command Create() => Verb.Create(
        "lab grade",
        "Grades a class's submissions, prints a table and writes a CSV file.",
        "blockchain lab grade submissions.zip --dry-run\n"
            + "blockchain lab grade submissions.zip --dry-run --write-plan plan.csv\n"
            + "blockchain lab grade submissions.zip --plan plan.csv\n"
            + "blockchain lab grade submissions.zip --seeds 70001..71000 --reports feedback",
        [
            Download, Node.Option, Build.Option, .. Search.Symbols, Csv.Option, Reports.Option, DryRun,
            WritePlan.Option, Plan.Option, Export.Option, Column.Option, AcceptTimeouts,
        ],
        context => Task.FromResult(Run(context)));

    private static int Run(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        string path = context.Parsed.GetValue(Download)!;
        (Level[] levels, GradingOptions options) = Search.Read(settings);
        string csv = LabSettings.ReadOutput(settings, Csv)!;
        (string? node, string? build) = (settings.Read(Node), settings.Read(Build));
        string? reports = settings.Read(Reports);
        (bool isDryRun, bool acceptsTimeouts) = (settings.Read(DryRun), settings.Read(AcceptTimeouts));
        (string? plan, string? newPlan) = ReadPlanPaths(settings, isDryRun);
        (string? export, string? column) = (settings.Read(Export), settings.Read(Column));
        if (column is not null && export is null)
        {
            settings.Fault("--grade-column requires --gradebook.");
        }

        settings.ThrowIfFaulty();
        string[] outputs = export is null ? [csv] : [csv, ImportPath(csv)];
        RefuseOverwriting([plan, export], outputs);
        using ClassDownload download = Open(path, node, build, csv, [.. outputs, reports, export]);
        Submission[] all = plan is null ? Survey(download, context.Stopping) : Follow(plan, download, context.Stopping);
        string? obstacles = Obstacles(all);
        if (isDryRun)
        {
            List(all, download);
            if (newPlan is not null)
            {
                LabPlanFile.Write(newPlan, all);
                Console.Out.WriteLine($"The plan is in {newPlan}. Correct it, and pass it back with --plan.");
            }
        }

        ExportedGradebook? sheet = export is null ? null : ReadExport(export, column, all, levels);
        if (!isDryRun && all.Any(one => one.Obstacle is null))
        {
            if (obstacles is not null)
            {
                LabSettings.Report($"{obstacles} Grading the others.");
            }

            using ClassGrader grader = new(
                new Grader(options, LabSettings.Report, context.Stopping), acceptsTimeouts, LabSettings.Report);
            obstacles = Obstacles(Grade(download, grader, levels, csv, reports, sheet, context.Stopping));
        }

        return obstacles is null ? ExitCode.Done : throw new CliException(ExitCode.Failed, obstacles);
    }

    private static (string? Plan, string? NewPlan) ReadPlanPaths(SettingsReader settings, bool isDryRun)
    {
        (string? plan, string? newPlan) = (settings.Read(Plan), LabSettings.ReadOutput(settings, WritePlan));
        if (newPlan is not null && (!isDryRun || plan is not null))
        {
            settings.Fault("--write-plan needs --dry-run, and cannot take --plan.");
        }
        else if (File.Exists(newPlan))
        {
            settings.Fault($"cannot write {newPlan}: it exists, and may hold corrections. Name another file.");
        }
        else if (plan is not null && (settings.IsGiven(Node) || settings.IsGiven(Build)))
        {
            settings.Fault("--plan takes the commands from its columns node and build. Omit --node and --build.");
        }

        return (plan, newPlan);
    }

    private static string ImportPath(string csv) => $"{Path.ChangeExtension(csv, null)}-import.csv";

    private static void RefuseOverwriting(string?[] inputs, string[] outputs)
    {
        if (inputs.OfType<string>().IntersectBy(
            outputs.Select(Path.GetFullPath), Path.GetFullPath, StringComparer.OrdinalIgnoreCase).FirstOrDefault()
            is { } file)
        {
            throw new CliException(ExitCode.Usage, $"the grades would overwrite {file}. Name another file with --csv.");
        }
    }

    private static ExportedGradebook ReadExport(string path, string? column, Submission[] all, Level[] levels)
    {
        try
        {
            ExportedGradebook sheet =
                new(ListText.Decode(ListFile.Read(path)), column, all, levels.Sum(level => level.Points));
            Console.Out.WriteLine($"{string.Join('\n', sheet.Describe().Select(line => Characters.Plain(line)))}\n");
            return sheet;
        }
        catch (InvalidDataException fault)
        {
            throw new CliException(ExitCode.Usage, $"cannot use {path}: {Characters.Plain(fault.Message)}");
        }
    }

    /// <summary>Surveys the download as a plan corrects it.</summary>
    private static Submission[] Follow(string plan, ClassDownload download, CancellationToken cancel)
    {
        try
        {
            Dictionary<string, PlanRow> rows = LabPlanFile.Read(plan, download.Labels);
            download.Follow(rows);
            Submission[] all = Survey(download, cancel);

            // A mistyped program must not cost the student any points.
            return Array.Find(all, one => one.Problem is not null && rows[one.Name].Program is not null) is { } wrong
                ? throw new InvalidDataException($"line {rows[wrong.Name].Line}: {wrong.Problem}")
                : all;
        }
        catch (InvalidDataException fault)
        {
            throw new CliException(ExitCode.Usage, $"cannot use {plan}: {Characters.Plain(fault.Message)}");
        }
    }

    /// <summary>Finds every student's commands and checks the tools that they need.</summary>
    private static Submission[] Survey(ClassDownload download, CancellationToken cancel)
    {
        Submission[] all = [.. Enumerable.Range(0, download.Count).Select(i => download.Use(i, WithTools, cancel))];
        cancel.ThrowIfCancellationRequested(); // Ctrl-C also stops a tool, which then seems to be broken.
        return all;
    }

    // A version manager may select other tools in the course's folder, where some scripts run in place.
    private static Submission WithTools(Submission submission) =>
        submission.On(submission.RunsInPlace ? Toolchain.In(submission.Folder) : Toolchain.Local);

    private static bool WouldRun(Submission submission) => submission is { Problem: null, Obstacle: null };

    private static string? Obstacles(Submission[] all)
    {
        string[] reasons = [.. all.Select(one => one.Obstacle).OfType<string>()];
        return reasons.Length == 0
            ? null
            : $"{reasons.Length} of {all.Length} submissions cannot be graded: "
                + $"{string.Join("; ", reasons.Distinct())}.";
    }

    private static ClassDownload Open(string path, string? node, string? build, string csv, string?[] ownFiles)
    {
        string problem = "it is not a folder or zip file with submissions in it.";
        try
        {
            if (File.Exists(path) && Path.GetFullPath(path) == Path.GetFullPath(csv))
            {
                problem = "--csv would overwrite it.";
            }
            else if (Path.Exists(path))
            {
                ClassDownload download = new(path, node, build, [.. ownFiles.OfType<string>()]);
                if (download.Count > 0)
                {
                    return download;
                }

                download.Dispose();
            }
        }
        catch (InvalidDataException fault)
        {
            problem = Characters.Plain(fault.Message);
        }

        throw new CliException(ExitCode.Usage, $"cannot grade {path}: {problem}");
    }

    private static void List(Submission[] all, ClassDownload download)
    {
        TextTable table = new("name", "id", "program", "command");
        foreach (Submission one in all)
        {
            table.Add(one.Student, one.Id, one.MainFile, one.Summary);
        }

        Print(table, all.Select(one => Details(one, [])), download);
        Console.Out.WriteLine($"\n{all.Count(WouldRun)} of {all.Length} submissions would run. Nothing was graded.");
    }

    /// <returns>The submissions, with the obstacles that grading met.</returns>
    private static Submission[] Grade(
        ClassDownload download, ClassGrader grader, Level[] levels, string csv, string? reports,
        ExportedGradebook? sheet, CancellationToken cancel)
    {
        DirectoryInfo? feedback = reports is null ? null : Directory.CreateDirectory(reports);
        using Gradebook gradebook = new(LabGradeFile.Create(csv), levels);
        TextTable table = new(["submission", .. levels.Select(level => $">{level.Name}"), ">total"]);
        List<string> details = [];
        List<Submission> all = [];
        bool hasFailures = false;
        foreach ((Submission submission, IReadOnlyList<Verdict> verdicts) in SideBySide.Run(
            download.Count, index => download.Use(index, one => grader.Grade(WithTools(one), levels), cancel), cancel))
        {
            details.Add(Details(submission, verdicts));
            all.Add(submission);
            gradebook.Add(submission, verdicts);
            if (submission.Obstacle is not null)
            {
                table.Add([submission.Name, .. levels.Select(_ => "-"), "NOT GRADED"]);
                continue;
            }

            sheet?.Add(submission, verdicts.Sum(verdict => verdict.Score));
            table.Add([submission.Name, .. verdicts.Select(Cell), $"{verdicts.Sum(verdict => verdict.Score)}"]);
            hasFailures |= verdicts.Any(verdict => verdict.Broken is not null);
            if (feedback is not null)
            {
                WriteFeedback(feedback.CreateSubdirectory(submission.Name).FullName, submission, verdicts);
            }

            LabSettings.Report($"graded {submission.Name} ({details.Count} of {download.Count})");
        }

        Print(table, details, download);
        string pointer = hasFailures ? $"See {csv} for the reasons." : $"The grades are in {csv}.";
        Console.Out.WriteLine($"\nTotals are out of {levels.Sum(level => level.Points)}. {pointer}");
        if (sheet?.Write(ImportPath(csv)) is { } count)
        {
            Console.Out.WriteLine($"Import {ImportPath(csv)}, with grades for {count} of {details.Count} submissions.");
        }

        return [.. all];
    }

    private static void Print(TextTable table, IEnumerable<string> details, ClassDownload download)
    {
        Console.Out.WriteLine(string.Join('\n', table.Lines()));
        Console.Out.Write(string.Concat(details));
        if (download.Skipped.Count > 0)
        {
            Console.Out.WriteLine($"\nSkipped documents: {string.Join(", ", download.Skipped)}");
        }

        if (download.SkippedByPlan is [_, ..] skipped)
        {
            Console.Out.WriteLine($"\nSkipped by the plan: {string.Join(", ", skipped)}");
        }
    }

    private static string Details(Submission submission, IReadOnlyList<Verdict> verdicts) =>
        string.Concat(Reasons.Of(verdicts).Select(reason => reason.Replace("\n", "\n    "))
            .Append(Reasons.NotGraded(submission)).OfType<string>().Concat(Reasons.Unchecked(verdicts))
            .Concat(submission.NoteLines).Select(text => $"  {text}\n")) is { Length: > 0 } lines
            ? $"\n{submission.Name}\n{lines}"
            : string.Empty;

    private static string Cell(Verdict verdict) => verdict.Broken is null ? $"{verdict.Score}" : verdict.GradeStatus;

    private static void WriteFeedback(string folder, Submission submission, IReadOnlyList<Verdict> verdicts)
    {
        Verdict? failure = verdicts.FirstOrDefault(verdict => verdict.Steps > 0);
        Verdict? shown = failure ?? verdicts.FirstOrDefault(verdict => verdict.Broken is not (null or Rule.Timeout));
        Replace("lab.txt", Grades.Feedback(verdicts) + string.Concat(submission.NoteLines.Select(note => $"{note}\n")));
        Replace("results.json", Grades.Gradescope(verdicts.Select(verdict => verdict with
        {
            Remark = string.Join('\n', submission.NoteLines.Prepend(verdict.Remark)).TrimStart('\n'),
        })));
        Replace("failure.html", shown is null ? null : LabFiles.Html(shown));
        Replace("failure.jsonl", failure is null ? null : LabFiles.Trace(failure));

        void Replace(string name, string? text)
        {
            File.Delete(Path.Combine(folder, name));
            if (text is not null)
            {
                File.WriteAllText(Path.Combine(folder, name), text);
            }
        }
    }
}
