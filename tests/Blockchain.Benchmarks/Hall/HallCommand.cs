using System.Net;
using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Hall;

/// <summary><c>scripts/bench --hall</c>: a lecture for each of several class sizes.</summary>
internal sealed record HallCommand(int[] Counts, string? Pictures)
{
    public static readonly Setting<int[]> Sizes = new(
        "--hall", "Give a lecture to these numbers of phones at 50 ms, three of them Chromium tabs. All join and race.",
        "LIST", null, text => BenchCommand.ParseNumbers(text, 10, 1_000));

    public static readonly Setting<string> Screenshots = new(
        "--screenshots", "With --hall: save pictures of the projector in this directory.", "DIR", null, Texts.Path);

    /// <returns>Null without <c>--hall</c>.</returns>
    public static HallCommand? Read(SettingsReader settings)
    {
        if (settings.IsGiven(Screenshots) && !settings.IsGiven(Sizes))
        {
            settings.Fault("--screenshots: needs --hall");
        }

        string? pictures = settings.Read(Screenshots);
        return settings.Read(Sizes) is { } sizes ? new([.. sizes.Distinct().Order()], pictures) : null;
    }

    /// <returns>Failed if the bank's memory grows faster than the class, or a vote costs too much.</returns>
    public async Task<int> RunAsync(string data, bool asJson, CancellationToken cancel)
    {
        Browsers.FindChromium("--hall");
        using IPlaywright playwright = await Playwright.CreateAsync();

        // The processes are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", data);

        // A tab's transport cannot set handler options, so it would follow the environment's proxy.
        HttpClient.DefaultProxy = new WebProxy();
        PlatformEcdsa.Substitute = static () => new SharedEcdsa();
        List<HallResult> results = [];
        foreach (int students in Counts)
        {
            await using HallRun run = new(playwright, students, Path.Combine(data, $"{students}"), Pictures);
            results.Add(await run.RunAsync(cancel));
        }

        foreach (string line in asJson ? results.Select(ToJson) : Tabulate(results))
        {
            Console.Out.WriteLine(line);
        }

        // In a small class, the stage's own polls and heartbeats would dominate.
        if (results.Exists(each => each is { Students: >= 300, AskingRatio: > 1.3 }))
        {
            throw new CliException(ExitCode.Failed, "a stage and a question added over 30% to the idle traffic.");
        }

        return results.TrueForAll(each => each.GrowthPerStudent <= results[0].GrowthPerStudent)
            ? ExitCode.Done
            : throw new CliException(ExitCode.Failed, "the bank's memory grew faster than the class.");
    }

    private static string ToJson(HallResult result) => JsonSerializer.Serialize(
        result.Figures.Select(each => (each.Key, each.Value)).Prepend(("students", result.Students)).ToDictionary());

    private static IEnumerable<string> Tabulate(List<HallResult> results)
    {
        TextTable table = new(["Students", .. results.Select(each => $">{each.Students}")]);
        foreach (var row in results.SelectMany(each => each.Figures).GroupBy(each => each.Title, each => each.Value))
        {
            table.Add([row.Key, .. row.Select(ClassCommand.Format)]);
        }

        return table.Lines();
    }
}
