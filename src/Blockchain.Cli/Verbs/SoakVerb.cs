using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using Blockchain.Core;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Open.Core;
using Blockchain.Open.Simulator;
using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Soak;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Cli.Verbs;

/// <summary>
/// <c>blockchain soak</c>: simulated worlds, each from one seed. What it prints on standard output is the same whenever
/// it is run; times go to standard error.
/// </summary>
internal static class SoakVerb
{
    private const long ProgressEveryMs = 5_000;

    private static readonly Setting<(ulong First, ulong Last)> Seeds = new(
        "--seeds", "Simulation seeds: one number, or first..last.", "SEEDS", "1..1000", ParseSeeds);

    private static readonly Setting<int> Clients = new(
        "--clients", "Initial number of clients, 1 to 16.", "N", "3", ParseClients);

    private static readonly Setting<Fault> FaultList = new(
        "--faults",
        "Faults to inject: all, none, or any of "
            + $"{string.Join(',', Faults.Each.Select(fault => fault.Word()))}.", "LIST",
        "all", ParseFaults);

    private static readonly Setting<string> Without = new(
        "--without",
        "Protocol rules to disable, to show that the checks then fail: "
            + $"{string.Join(", ", RuleWords.Each(ProtocolRules.All))}; with --network open "
            + $"{string.Join(", ", RuleWords.Each(OpenRules.All))}.",
        "RULES",
        string.Empty,
        text => text);

    private static readonly Setting<bool> IsOpen = new(
        "--network", "Network to simulate: bank, or open (--clients sets the number of nodes).", "NETWORK", "bank",
        ParseNetwork);

    private static readonly Setting<string?> Trace = new(
        "--trace", "Write every step to this file: as text, or for the web UI if it ends in .jsonl.",
        "FILE", null, text => text);

    private static readonly Setting<string?> Play = new(
        "--play",
        $"Run a scenario file, or a lesson: {string.Join(", ", Lesson.All.Select(lesson => lesson.Name))}.",
        "FILE", null, text => text);

    private static readonly Option<bool> Shortest = new("--shortest")
    {
        Description = "Search all seeds for the shortest run that violates an invariant.",
    };

    /// <summary>Makes the verb.</summary>
    public static Command Create() => Verb.Create(
        "soak",
        "Runs deterministic simulations with fault injection, checking every invariant after every step.",
        "blockchain soak --seeds 1..1000\nblockchain soak --seeds 17 --faults loss,crash --trace steps.txt\n"
        + "blockchain soak --without fence,dedup\nblockchain soak --network open --clients 5\n"
        + "blockchain soak --shortest --without fifo\nblockchain soak --play overtaken",
        [
            IsOpen.Option, Seeds.Option, Clients.Option, FaultList.Option, Without.Option, Trace.Option, Play.Option,
            Shortest,
        ],
        context => Task.FromResult(Run(context)));

    private static int Run(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        (ulong first, ulong last) = settings.Read(Seeds);
        bool isOpen = settings.Read(IsOpen);
        string without = settings.Read(Without) ?? string.Empty;
        SoakOptions options = new()
        {
            First = first,
            Last = last,
            Clients = settings.Read(Clients),
            Faults = settings.Read(FaultList),
            Rules = isOpen ? ProtocolRules.All : ParseWithout(settings, without, ProtocolRules.All),
        };
        OpenRules openRules = isOpen ? ParseWithout(settings, without, OpenRules.All) : OpenRules.All;
        string? file = settings.Read(Trace);
        string? script = settings.Read(Play);
        bool isShortest = settings.Read(Shortest);
        CheckTogether(settings, options, isOpen, script is not null || isShortest);
        settings.ThrowIfFaulty();
        if (script is not null)
        {
            return SoakRecordings.Play(script, file, context.Stopping);
        }

        if (isShortest)
        {
            Progress progress = new(options.Count, Stopwatch.StartNew());
            return SoakRecordings.ShowShortest(options, file, progress.Tell, context.Stopping);
        }

        return isOpen
            ? RunOpen(options, openRules, file, context.Stopping)
            : RunBank(options, file, context.Stopping);
    }

    private static void CheckTogether(SettingsReader settings, SoakOptions options, bool isOpen, bool isRecording)
    {
        bool isWorldGiven = settings.IsGiven(Seeds) || settings.IsGiven(Clients) || settings.IsGiven(FaultList)
            || settings.IsGiven(Without) || settings.Read(Shortest);
        if (settings.IsGiven(Play) && isWorldGiven)
        {
            settings.Fault(
                "--play: the scenario defines the run; omit --seeds, --clients, --faults, --without and --shortest");
        }

        if (isOpen && isRecording)
        {
            settings.Fault(
                "--network open: --play and --shortest support only the bank ledger");
        }

        if (SoakRecordings.IsSteps(settings.Read(Trace)) && !isRecording && (isOpen || options.Count > 1))
        {
            settings.Fault(
                "--trace: a .jsonl file holds one run of the bank ledger; select it with --seeds, or use another "
                    + "extension for a text trace");
        }
    }

    private static int RunBank(SoakOptions options, string? file, CancellationToken cancel)
    {
        Stopwatch watch = Stopwatch.StartNew();
        SoakReport report = file is null
            ? SoakRunner.Run(options, new Progress(options.Count, watch).Tell, cancel)
            : SoakRecordings.IsSteps(file) ? WriteSteps(options, file, cancel) : RunTraced(options, file, cancel);
        Console.Out.Write(Invocation.Here(report.ToString()));
        if (report.Failure is null)
        {
            double seconds = watch.Elapsed.TotalSeconds;
            Console.Error.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"soak: {options.Count} seeds in {seconds:0.0} s, {options.Count / seconds:0} seeds/s"));
        }

        return report.Failure is null ? ExitCode.Done : ExitCode.Integrity;
    }

    private static int RunOpen(SoakOptions options, OpenRules rules, string? file, CancellationToken cancel)
    {
        OpenSoakOptions open = new()
        {
            First = options.First,
            Last = options.Last,
            Nodes = options.Clients,
            Faults = options.Faults,
            Rules = rules,
        };
        using StreamWriter? trace = file is null ? null : new StreamWriter(file);
        Progress progress = new(options.Count, Stopwatch.StartNew());
        OpenSoakReport report = OpenSoak.Run(
            open, trace is null ? null : line => trace.Write($"{line}\n"), progress.Tell, cancel);
        Console.Out.Write(Invocation.Here(report.ToString()));
        return report.Failure is null && report.Hollow.Count == 0 ? ExitCode.Done : ExitCode.Integrity;
    }

    private static SoakReport RunTraced(SoakOptions options, string file, CancellationToken cancel)
    {
        using StreamWriter trace = new(file);
        return SoakRunner.RunTraced(options, trace, cancel);
    }

    private static SoakReport WriteSteps(SoakOptions options, string file, CancellationToken cancel) =>
        SoakRecordings.Write(
            file,
            $"soak --seeds {options.First} {options.Words}",
            tell => SoakRunner.RunWatched(options, tell, cancel));

    private static (ulong First, ulong Last) ParseSeeds(string text) =>
        SoakOptions.TryParseSeeds(text, out ulong first, out ulong last)
            ? (first, last)
            : throw new FormatException(SoakOptions.SeedsRule);

    private static int ParseClients(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int clients)
            && clients is >= 1 and <= SoakOptions.MaxClients
            ? clients
            : throw new FormatException($"expected 1 to {SoakOptions.MaxClients} clients");

    private static Fault ParseFaults(string text) => Faults.TryParse(text, out Fault faults, out string unknown)
        ? faults
        : throw new FormatException(
            $"'{unknown}' is not a known fault; the faults are "
                + $"{string.Join(", ", Faults.Each.Select(fault => fault.Word()))}, all and none");

    private static T ParseWithout<T>(SettingsReader settings, string text, T all)
        where T : struct, Enum
    {
        if (!RuleWords.TryParseWithout(text, all, out T rules))
        {
            settings.Fault($"--without: the rules of this network are {string.Join(", ", RuleWords.Each(all))}");
        }

        return rules;
    }

    private static bool ParseNetwork(string text) => text switch
    {
        "bank" => false,
        "open" => true,
        _ => throw new FormatException("expected bank or open"),
    };

    /// <summary>Says on standard error how far a long run is.</summary>
    private sealed class Progress(ulong seeds, Stopwatch watch)
    {
        private long _nextMs = ProgressEveryMs;

        public void Tell(long done)
        {
            long now = watch.ElapsedMilliseconds;
            long next = Interlocked.Read(ref _nextMs);
            if (now >= next && Interlocked.CompareExchange(ref _nextMs, now + ProgressEveryMs, next) == next)
            {
                Console.Error.WriteLine(string.Create(
                    CultureInfo.InvariantCulture, $"soak: {done} of {seeds} seeds, {done * 1_000.0 / now:0} seeds/s"));
            }
        }
    }
}
