using System.CommandLine;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Joining;

/// <summary><c>scripts/bench --join</c>: what it costs to open ledgers of single payments, far from the bank.</summary>
/// <param name="Release">The baseline; null for none.</param>
internal sealed record JoinCommand(int[] Lengths, string[] Chosen, bool SkipsNothing, int Rounds, Checkout? Release)
{
    public const string Terminal = "terminal";
    public const string Report = "report";
    public const string Tab = "tab";
    public const string PlainTab = "plain";

    private const int DefaultRounds = 3;
    private const int MaxBlocksWithoutWebCrypto = 50_000;

    private static readonly string[] AllParts = [Terminal, Report, Tab, PlainTab];

    private static readonly Setting<int[]> Sizes = new(
        "--join", "Measure new clients at 100 ms, on ledgers of single payments with these numbers of blocks, beside "
            + "the last release. A figure above its limit fails the run.",
        "LIST", null, text => BenchCommand.ParseNumbers(text, 1_000, 1_000_000));

    private static readonly Setting<string[]> Parts = new(
        "--parts", "With --join: what to measure. 'plain' is a tab over plain HTTP.", "LIST",
        string.Join(',', AllParts), ParseParts);

    private static readonly Option<bool> Slow = new("--slow")
    {
        Description = $"With --join: also measure tabs without WebCrypto above {MaxBlocksWithoutWebCrypto} blocks.",
    };

    public static IEnumerable<Option> Options => [Sizes.Option, Parts.Option, Slow];

    /// <param name="rounds">The setting for the number of return visits.</param>
    /// <param name="peers">The setting that turns the baseline off.</param>
    /// <returns>Null without <c>--join</c>.</returns>
    public static JoinCommand? Read(SettingsReader settings, Setting<int> rounds, Setting<string?> peers)
    {
        if (!settings.IsGiven(Sizes))
        {
            if (settings.IsGiven(Parts) || settings.Read(Slow))
            {
                settings.Fault("--parts and --slow: need --join");
            }

            return null;
        }

        if (settings.IsGiven(peers) ? settings.Read(peers) == "postgres" : Checkout.Release is null)
        {
            settings.Fault("--join: needs --peers none, or scripts/bench, which builds the last release");
        }

        return new(
            [.. (settings.Read(Sizes) ?? []).Distinct().Order()], settings.Read(Parts) ?? [], settings.Read(Slow),
            settings.IsGiven(rounds) ? settings.Read(rounds) : DefaultRounds,
            settings.IsGiven(peers) ? null : Checkout.Release);
    }

    /// <returns>Failed if a part fails or a target is missed.</returns>
    public async Task<int> RunAsync(string data, bool asJson, CancellationToken cancel)
    {
        // The processes are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", data);
        Contender own = new(Checkout.Own, Environment.GetEnvironmentVariable(Contender.SiteVariable));
        Contender[] contenders = Release is null
            ? [own]
            : [own, new(Release, Environment.GetEnvironmentVariable("BLOCKCHAIN_RELEASE_SITE"), IsRelease: true)];
        JoinFigures figures = new();
        foreach (int blocks in Lengths)
        {
            JoinRun run = new(JoinLedger.Create(data, blocks), figures, Rounds, cancel);
            foreach (string part in AllParts.Intersect(Chosen).Where(part => IsMeasured(part, blocks)))
            {
                await run.MeasureAsync(part, contenders);
            }
        }

        JoinTargets.Check(figures, Lengths);
        Console.Out.WriteLine(figures.Format(asJson));
        return figures.Targets.AreMet ? ExitCode.Done : ExitCode.Failed;
    }

    private static string[] ParseParts(string text) =>
        text.Split(',', StringSplitOptions.TrimEntries) is var parts && parts.All(AllParts.Contains)
            ? parts
            : throw new FormatException($"it is one or more of {string.Join(", ", AllParts)}, separated by commas");

    private bool IsMeasured(string part, int blocks) =>
        part != PlainTab || SkipsNothing || blocks <= MaxBlocksWithoutWebCrypto;
}
