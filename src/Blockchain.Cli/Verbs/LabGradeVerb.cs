using System.Collections.Concurrent;
using System.CommandLine;
using System.Text;
using Blockchain.Commands;
using Blockchain.Commands.Settings;
using Blockchain.Host;
using Blockchain.Host.Terminal;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Schedules;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain lab grade</c>: grades a folder of submissions.</summary>
internal static class LabGradeVerb
{
    private static readonly LabSettings Search = new("all");

    private static readonly Argument<string> Folder = new("DIR")
    {
        Description = "A folder with one subfolder, .py file or .js file per student.",
    };

    private static readonly Setting<string> Node = new(
        "--node", "The command to run in each subfolder. By default, that of its starter template.", "COMMAND", null,
        Texts.Text);

    private static readonly Setting<string> Build = new(
        "--build", "The build command to run first in each subfolder.", "COMMAND", null, Texts.Text);

    private static readonly Setting<string> Csv = new(
        "--csv", "Write points and totals to this file.", "FILE", "grades.csv", Texts.Path);

    private static readonly Setting<string> Reports = new(
        "--reports", "Write feedback for each student to this folder, without seeds.", "DIR", null, Texts.Path);

    /// <summary>Creates the command.</summary>
    public static Command Create() => Verb.Create(
        "lab grade",
        "Grades a folder of submissions, prints a table and writes a CSV file.",
        "blockchain lab grade class --seeds 70001..71000 --reports feedback",
        [Folder, Node.Option, Build.Option, .. Search.Symbols, Csv.Option, Reports.Option],
        context => Task.FromResult(Run(context)));

    private static int Run(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        string folder = context.Parsed.GetValue(Folder)!;
        (Level[] levels, GradingOptions options) = Search.Read(settings);
        string csv = LabSettings.ReadOutput(settings, Csv)!;
        (string? node, string? build) = (settings.Read(Node), settings.Read(Build));
        string? reports = settings.Read(Reports);
        settings.ThrowIfFaulty();
        if (!Directory.Exists(folder)
            || Submission.FindAll(folder, node, build, [csv, reports ?? csv]) is not { Count: > 0 } submissions)
        {
            throw new CliException(ExitCode.Usage, $"{folder} is not a folder with submissions in it.");
        }

        DirectoryInfo? feedback = reports is null ? null : Directory.CreateDirectory(reports);

        // The byte order mark makes Excel read names as UTF-8.
        using Gradebook gradebook = new(new StreamWriter(csv, append: false, Encoding.UTF8), levels);
        TextTable table = new(["submission", .. levels.Select(level => $">{level.Name}"), ">total"]);
        Grader grader = new(options, LabSettings.Report, context.Stopping);
        int done = 0;
        foreach ((string name, IReadOnlyList<Verdict> verdicts) in Partitioner
            .Create(submissions, EnumerablePartitionerOptions.NoBuffering).AsParallel().AsOrdered()
            .WithCancellation(context.Stopping).WithMergeOptions(ParallelMergeOptions.NotBuffered)
            .Select(submission => (submission.Name, grader.Grade(submission, levels))))
        {
            gradebook.Add(name, verdicts);
            table.Add([name, .. verdicts.Select(Cell), $"{verdicts.Sum(verdict => verdict.Score)}"]);
            if (feedback is not null)
            {
                WriteFeedback(feedback.CreateSubdirectory(name).FullName, verdicts);
            }

            LabSettings.Report($"graded {name} ({++done} of {submissions.Count})");
        }

        Console.Out.WriteLine(string.Join('\n', table.Lines()));
        Console.Out.WriteLine($"\nTotals are out of {levels.Sum(level => level.Points)}. See {csv} for the reasons.");
        return ExitCode.Done;
    }

    private static string Cell(Verdict verdict) => verdict.Broken is null ? $"{verdict.Score}" : verdict.GradeStatus;

    private static void WriteFeedback(string folder, IReadOnlyList<Verdict> verdicts)
    {
        Verdict? failure = verdicts.FirstOrDefault(verdict => verdict.Steps > 0);
        Replace("lab.txt", string.Concat(verdicts.Select(one => Grades.Text(one.WithoutSeeds(), isExplained: true))));
        Replace("results.json", Grades.Gradescope(verdicts));
        Replace("failure.html", failure is null ? null : LabFiles.Html(failure));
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
