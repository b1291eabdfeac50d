using System.CommandLine;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Schedules;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Cli.Verbs;

/// <summary>The options shared by <c>lab</c> and <c>lab grade</c>.</summary>
internal sealed class LabSettings(string defaultLevel)
{
    private static readonly string LevelNames = $"{string.Join(", ", Level.All.Select(level => level.Name))}, or all "
        + $"for these five; {string.Join(", ", Level.Known.Except(Level.All).Select(level => level.Name))}";

    private readonly Setting<IReadOnlyList<Level>> _levels = new(
        "--level", $"Levels to check, separated by commas: {LevelNames}.", "LEVEL", defaultLevel, ParseLevels);

    private readonly Setting<Checks> _checks = new(
        "--check", "Properties to check. Use safety,liveness for algorithms without timestamp order.", "PROPERTIES",
        CheckNames.Format(Checks.All), CheckNames.Parse);

    private readonly Setting<int> _clients = new(
        "--clients", $"Use exactly this many clients, 2 to {GradingOptions.MaxClients}. By default, 2 to 5 are tried.",
        "N", null, Texts.Number(2, GradingOptions.MaxClients));

    private readonly Setting<(ulong First, ulong Last)> _seeds = new(
        "--seeds", "Seeds of the random schedules that follow the exhaustive search.", "SEEDS", "1..1000", ParseSeeds);

    private readonly Setting<TimeSpan> _timeout = new(
        "--patience", "Timeout for one response, including startup.", "DURATION", "10s", Texts.PositiveDuration);

    private readonly Setting<TimeSpan> _timeLimit = new(
        "--time-limit", "Time limit for each level. By default, 3m per 1,000 seeds.", "DURATION", null,
        Texts.PositiveDuration);

    /// <summary>The options to add to a command.</summary>
    public IEnumerable<Symbol> Symbols =>
        [_levels.Option, _checks.Option, _clients.Option, _seeds.Option, _timeout.Option, _timeLimit.Option];

    /// <summary>Prints a progress line.</summary>
    public static void Report(string progress) => Console.Error.WriteLine($"lab: {progress}");

    /// <summary>Reads an output path, and rejects an unusable one before the search begins.</summary>
    public static string? ReadOutput(SettingsReader settings, Setting<string> setting)
    {
        string? file = settings.Read(setting);
        if (Directory.Exists(file))
        {
            settings.Fault($"cannot write {file}: it is a folder.");
        }
        else if (file is not null && !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(file))))
        {
            settings.Fault($"cannot write {file}: its folder does not exist.");
        }

        return file;
    }

    /// <summary>Reads what to check and how.</summary>
    public (Level[] Levels, GradingOptions Options) Read(SettingsReader settings, SavedSchedule? replay = null)
    {
        IReadOnlyList<Level> levels = settings.Read(_levels) ?? [];
        Checks checks = settings.Read(_checks);
        if (replay is not null)
        {
            if (settings.IsGiven(_clients) || settings.IsGiven(_seeds)
                || (settings.IsGiven(_levels) && levels.All(level => level.Name != replay.Level.Name)))
            {
                settings.Fault("--replay takes its schedule from the file. Omit --level, --clients and --seeds.");
            }

            levels = [replay.Level];
            checks = settings.IsGiven(_checks) ? checks : replay.Level.Checks;
        }

        (ulong first, ulong last) = settings.Read(_seeds);
        GradingOptions options = new()
        {
            FirstSeed = first,
            LastSeed = last,
            Clients = settings.IsGiven(_clients) ? settings.Read(_clients) : null,
            ResponseTimeout = settings.Read(_timeout),
            TimeLimit = settings.IsGiven(_timeLimit) ? settings.Read(_timeLimit) : null,
            Replay = replay,
        };
        return ([.. levels.Select(level => level with { Checks = checks })], options);
    }

    private static IReadOnlyList<Level> ParseLevels(string text)
    {
        string[] names = text.ToLowerInvariant().Split(',', StringSplitOptions.TrimEntries);
        return names.All(name => name == "all" || Level.Known.Any(level => level.Name == name))
            ? [.. Level.Known.Where(level =>
                names.Contains(level.Name) || (names.Contains("all") && Level.All.Contains(level)))]
            : throw new FormatException($"the levels are {LevelNames}");
    }

    private static (ulong First, ulong Last) ParseSeeds(string text) =>
        SoakOptions.TryParseSeeds(text, out ulong first, out ulong last)
            ? (first, last)
            : throw new FormatException(SoakOptions.SeedsRule);
}
