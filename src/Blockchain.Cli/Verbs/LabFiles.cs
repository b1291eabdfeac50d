using System.Net;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Schedules;
using Blockchain.WebUi.Export;

namespace Blockchain.Cli.Verbs;

/// <summary>A schedule of the lab as a trace file or a playable page.</summary>
internal static class LabFiles
{
    private const int MaxHeaderLength = 16 << 20;

    /// <summary>The trace that <c>ui --open</c> and <c>lab --replay</c> read.</summary>
    public static string Trace(Verdict failure) => string.Concat(Lines(failure).Select(line => line + "\n"));

    /// <summary>The playable page, headed by the explanation, or by the traceback if the program broke the interface.
    /// A program that failed before its first step gets only that text.</summary>
    public static string Html(Verdict failure)
    {
        string text = WebUtility.HtmlEncode(failure.FaultDetails ?? $"{failure.Summary}\n{failure.Cause}".TrimEnd());
        string fault = $"<section id=\"fault\" class=\"card\"><pre><samp>{text}</samp></pre></section>";
        return failure.Steps == 0
            ? $"<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>Lab failure</title>{fault}</html>\n"
            : StandalonePage.OfTrace($"Counterexample: {failure.Level.Name}", Lines(failure))
                .Replace("<main>", $"{fault}<main>", StringComparison.Ordinal);
    }

    /// <summary>The playable page of a run that passed.</summary>
    public static string ExampleHtml(Verdict pass) => StandalonePage.OfTrace($"Passed: {pass.Level.Name}", Lines(pass));

    /// <summary>Reads the schedule in a trace file.</summary>
    /// <exception cref="FormatException">The file is unreadable or has no schedule.</exception>
    public static SavedSchedule ReadSchedule(string path)
    {
        try
        {
            using StreamReader file = UserText.Open(path);
            return SavedSchedule.FromHeader(
                UserText.Lines(file, MaxHeaderLength).FirstOrDefault(line => !string.IsNullOrWhiteSpace(line))
                    ?? throw new FormatException("it is empty"));
        }
        catch (Exception fault) when (fault is FormatException or IOException or UnauthorizedAccessException)
        {
            throw new FormatException($"{fault.Message.TrimEnd('.')}. Use a file written by 'lab --trace'.", fault);
        }
    }

    private static IEnumerable<string> Lines(Verdict verdict) => verdict.Film.Select(TraceJson.Write)
        .Prepend(verdict.AddToHeader(TraceJson.Header($"lab --level {verdict.Level.Name}")));
}
