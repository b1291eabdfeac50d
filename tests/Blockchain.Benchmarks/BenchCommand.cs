using System.CommandLine;
using System.CommandLine.Help;
using Blockchain.Benchmarks.Backups;
using Blockchain.Benchmarks.Callers;
using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Distance;
using Blockchain.Benchmarks.Downloads;
using Blockchain.Benchmarks.Features;
using Blockchain.Benchmarks.Grading;
using Blockchain.Benchmarks.Groups;
using Blockchain.Benchmarks.Growth;
using Blockchain.Benchmarks.Hall;
using Blockchain.Benchmarks.Joining;
using Blockchain.Benchmarks.Mining;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Newcomers;
using Blockchain.Benchmarks.Peers;
using Blockchain.Benchmarks.Recovery;
using Blockchain.Benchmarks.Runs;
using Blockchain.Benchmarks.Signers;
using Blockchain.Benchmarks.Strangers;
using Blockchain.Benchmarks.Tabs;
using Blockchain.Benchmarks.Wallets;
using Blockchain.Core;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks;

/// <summary><c>scripts/bench</c>: what the network does beside what its disk would do alone.</summary>
internal static class BenchCommand
{
    private const int FewestClients = 2;
    private const int MostClients = 100;

    private static readonly Setting<int[]> Clients = new(
        "--clients", $"Numbers of clients, each {FewestClients} to {MostClients}.", "LIST", "3,5,10", ParseClients);

    private static readonly Setting<int[]> Callers = new(
        "--callers", "Compare these numbers of HTTP callers at three clients with as many at PostgreSQL, and at three "
            + "etcd nodes if etcd is installed. --seconds defaults to 1.",
        "LIST", null, text => ParseNumbers(text, 1, CallerLoad.MaxCallers));

    private static readonly Option<bool> Quick = new("--quick")
    {
        Description = "The standard run: --callers 1,3,8,64. It takes a few minutes after the build.",
    };

    private static readonly Setting<string?> Program = new(
        "--program", "Measure this native program or blockchain.dll instead of building one.", "FILE", null,
        text => File.Exists(text) ? text : throw new FormatException("there is no such file"));

    private static readonly Setting<TimeSpan> Seconds = new(
        "--seconds", "Duration of each measurement in a round; with --pow, of all rounds together.", "SECONDS",
        "5", Texts.PositiveDuration);

    private static readonly Setting<int> Rounds = new(
        "--rounds", "Number of rounds. Results are medians.", "N", "5", Texts.Number(1, 1_000));

    private static readonly Setting<string?> Peers = new(
        "--peers", "postgres: also start PostgreSQL and run the transfers under an advisory lock. With --distance, "
            + "postgres skips the last release, and none skips PostgreSQL too. With --join, none skips that release.",
        "LIST", null, ParsePeers);

    private static readonly Setting<string> Data = new(
        "--data", "Directory on the disk to measure; the default is the temporary directory. It is left unchanged.",
        "DIR", null, Texts.Path);

    private static readonly Setting<string?> Against = new(
        "--against", "Compare with another checkout that is built for this version of .NET, or with a program file, "
            + "such as its artifacts/native/blockchain.",
        "DIR", null, Texts.Path);

    private static readonly Option<bool> Tls = new("--tls")
    {
        Description = "Compare throughput with and without TLS.",
    };

    private static readonly Option<bool> Stranger = new("--stranger")
    {
        Description = "Measure latency during an unauthenticated flood of the bank. Fails if it more than doubles.",
    };

    private static readonly Setting<int> Connections = new(
        "--connections", "With --stranger: open N connections and send N/2 requests per second.", "N", "2000",
        Texts.Number(2, 2_000));

    private static readonly Option<bool> Growth = new("--growth")
    {
        Description = "Measure the cost per block in ledgers of different lengths.",
    };

    private static readonly Setting<int[]> Blocks = new(
        "--blocks", $"With --growth: lengths of ledgers, each {GrowthRun.FewestBlocks} to {GrowthRun.MostBlocks} "
            + "blocks.",
        "LIST", "1000,100000,1000000", text => ParseNumbers(text, GrowthRun.FewestBlocks, GrowthRun.MostBlocks));

    private static readonly Option<bool> Pow = new("--pow")
    {
        Description = "Compare the open network's miner with sequential hashing.",
    };

    private static readonly Option<bool> Recovery = new("--recovery")
    {
        Description = "Measure recovery time after client and bank failures.",
    };

    private static readonly Setting<int> Backup = new(
        "--backup", "Measure how much a live backup of this many blocks delays transfers, and the time and disk space "
            + "that 'bank --backup' needs for them.",
        "BLOCKS", null, Texts.Number(GrowthRun.FewestBlocks, GrowthRun.MostBlocks));

    private static readonly Setting<int> Import = new(
        "--import", "Measure 'admin import' and 'report' for this many members, and ten times as many.", "N", null,
        Texts.Number(3, Limits.ImportedAccounts / ImportRun.Growth));

    private static readonly Setting<int> Deposits = new(
        "--deposits", "Measure how much a list of this many deposits delays a payer.", "N", null,
        Texts.Number(1, 10_000));

    private static readonly Setting<int> List = new(
        "--list", "Compare how long pay, collect and 'admin deposit' take to check this many rows, with the last "
            + "release or --against.",
        "N", null, Texts.Number(1, 100_000));

    private static readonly Setting<int> Phones = new(
        "--downloads", "Measure this many simulated browsers that download the client over one 100 Mbit/s link.", "N",
        null, Texts.Number(1, DownloadRun.MaxPhones));

    private static readonly Setting<int> Page = new(
        "--page", "Measure how long the account page takes to open with this many entries, against 100.", "N", null,
        Texts.Number(PageRun.FewEntries, 100_000));

    private static readonly Setting<int> Tabs = new(
        "--tabs", "Measure the client in Chromium, and this many tabs that join and pay at once.", "N", null,
        Texts.Number(1, MostClients));

    private static readonly Setting<int> Class = new(
        "--class", "Measure a class of this many clients that start together and then pay at once.", "N", null,
        Texts.Number(FewestClients, Limits.Followers));

    private static readonly Option<bool> Follow = new("--follow")
    {
        Description = "With --class: measure what that many idle followers cost one member that pays.",
    };

    private static readonly Setting<int> Simulate = new(
        "--simulate", "With --class: use the simulator, with two processors slowed down by this factor.", "FACTOR",
        null, Texts.Number(1, 1_000));

    private static readonly Setting<TimeSpan> RoundTrip = new(
        "--distance", $"Measure {DistanceResult.DefaultFollowers} followers, or --class N, at this round-trip time "
            + "from their bank, beside PostgreSQL and either the last release or --against. At 100ms and the default "
            + "size, a figure above its limit fails the run.",
        "DURATION", null, ParseDistance);

    private static readonly Setting<int> Bursts = new(
        "--bursts", "With --distance: how often all followers pay at once. Each burst is reported.", "N", "1",
        Texts.Number(1, 100));

    private static readonly Setting<int> Newcomer = new(
        "--newcomer", $"Measure how much a client that downloads this many blocks at {NewcomerRun.LinkKilobits} "
            + "kbit/s delays a payer, beside the last release or --against. Fails above a view change plus 0.5 s.",
        "BLOCKS", null, Texts.Number(GrowthRun.FewestBlocks, NewcomerRun.MaxBlocks));

    private static readonly Setting<int> Minutes = new(
        "--minutes", "With --simulate and --distance: each follower pays once a minute and sleeps about every ten, "
            + "for this many virtual minutes.",
        "N", null, Texts.Number(1, 240));

    private static readonly Option<bool> Logging = new("--logging")
    {
        Description = "Compare throughput at the log level in use with that at warning level.",
    };

    private static readonly Option<bool> Native = new("--native")
    {
        Description = "Measure the native program instead of the precompiled one. Compare the two with --against .",
    };

    private static readonly Option<bool> Json = CommonSettings.Json();

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Command command = Verb.Create(
            "scripts/bench",
            "Benchmarks a bank and its clients against SQLite or PostgreSQL, building them first if necessary. With "
                + "--clients above ten, ten share each process. See tests/Blockchain.Benchmarks/README.md.",
            """
            scripts/bench --quick
            scripts/bench --callers 1,8,64 --native --against ../older/artifacts/native/blockchain
            scripts/bench --callers 3 --program new/blockchain --against old/blockchain
            scripts/bench
            scripts/bench --clients 3,10 --seconds 2 --json
            scripts/bench --clients 10 --peers postgres
            scripts/bench --clients 3 --against ../older
            scripts/bench --clients 3 --native --against .
            scripts/bench --clients 3 --tls
            scripts/bench --class 30 --against ../older
            scripts/bench --class 30 --peers postgres
            scripts/bench --class 256 --simulate 1
            scripts/bench --class 30 --follow --against ../older
            scripts/bench --native --distance 100ms --bursts 5
            scripts/bench --distance 100ms --class 6 --peers none
            scripts/bench --class 300 --follow --simulate 1 --distance 100ms --minutes 60
            scripts/bench --native --newcomer 20000
            scripts/bench --native --join 2000,20000,300000
            scripts/bench --join 20000 --parts terminal,report --peers none
            scripts/bench --hall 30,300
            scripts/bench --stranger
            scripts/bench --growth --blocks 1000,100000
            scripts/bench --pow
            scripts/bench --signers 10000 --runs 3
            scripts/bench --native --wallet 12000
            scripts/bench --recovery
            scripts/bench --backup 1000000
            scripts/bench --native --callers 1,64 --with-backup --seconds 65
            scripts/bench --import 250
            scripts/bench --deposits 1500
            scripts/bench --list 100000
            scripts/bench --native --preview 10000
            scripts/bench --native --lab 1000 --rounds 1 --runs 3
            scripts/bench --native --features 30,300,3000 --runs 3
            scripts/bench --downloads 300
            scripts/bench --page 100000
            scripts/bench --tabs 20
            scripts/bench --micro --filter '*HashLink*' --job short   (microbenchmarks, with BenchmarkDotNet)
            """,
            [
                Clients.Option, Seconds.Option, Rounds.Option, Peers.Option, Data.Option, Against.Option, Tls,
                Phones.Option, HallCommand.Sizes.Option, HallCommand.Screenshots.Option,
                Stranger, Connections.Option, Growth, Blocks.Option, Pow, Recovery, Backup.Option, Import.Option,
                Deposits.Option, List.Option, Page.Option, Class.Option, Follow, Simulate.Option, Logging,
                Tabs.Option, RoundTrip.Option, Bursts.Option, Minutes.Option, Newcomer.Option, Callers.Option, Quick,
                Program.Option, Native, Json, WalletRun.Blocks.Option, SignerRun.Count.Option, RepeatedRun.Count.Option,
                PreviewRun.Rows.Option, BackupCost.Option, GradingRun.Seeds.Option, FeatureRun.Sizes.Option,
                .. JoinCommand.Options,
            ],
            context => context.Settings.Read(RepeatedRun.Count) is > 1 and int runs
                ? RepeatedRun.RunAsync(runs, context.Settings.Read(Json), context.Stopping)
                : RunAsync(context));
        command.Options.Add(new HelpOption());
        return command;
    }

    private static (bool IsGrowth, int[] Blocks) ReadGrowth(SettingsReader settings)
    {
        bool isGrowth = settings.Read(Growth);
        int[] blocks = settings.Read(Blocks) ?? [];
        if (settings.IsGiven(Blocks) && !isGrowth)
        {
            settings.Fault("--blocks: lengths of ledgers are measured with --growth only");
        }

        return (isGrowth, blocks);
    }

    private static async Task<int> RunAsync(VerbContext context)
    {
        (SettingsReader settings, CancellationToken cancel) = (context.Settings, context.Stopping);
        (int[] clients, HallCommand? hall) = (settings.Read(Clients) ?? [], HallCommand.Read(settings));
        (bool isTls, bool isStranger) = (settings.Read(Tls), settings.Read(Stranger));
        (int connections, int downloads) = (settings.Read(Connections), settings.Read(Phones));
        (int behind, JoinCommand? join) = (settings.Read(Newcomer), JoinCommand.Read(settings, Rounds, Peers));
        (int[]? callers, int mined) = (ReadCallers(context), settings.Read(WalletRun.Blocks));
        (BenchOptions options, int keys) = (ReadOptions(context, callers is not null), settings.Read(SignerRun.Count));
        ((bool isGrowth, int[] blocks), int previewed) = (ReadGrowth(settings), settings.Read(PreviewRun.Rows));
        (bool asJson, bool isPow, bool isRecovery) = (settings.Read(Json), settings.Read(Pow), settings.Read(Recovery));
        (int backup, int imported, int entries) = (settings.Read(Backup), settings.Read(Import), settings.Read(Page));
        (int deposits, int rows, int tabs) = (settings.Read(Deposits), ReadList(settings), settings.Read(Tabs));
        ((int members, int slowdown, bool follow), int seeds) = (ReadClass(settings), settings.Read(GradingRun.Seeds));
        (DistanceOptions? distance, SimulatedDistance? phones) = (ReadDistance(context, members), ReadPhones(settings));
        int[]? features = settings.Read(FeatureRun.Sizes);
        (bool IsGiven, string Name)[] kinds =
        [
            (isPow, "--pow"), (isGrowth, "--growth"), (isTls, "--tls"), (isStranger, "--stranger"),
            (downloads > 0, "--downloads"), (behind > 0, "--newcomer"), (join is not null, "--join"),
            (isRecovery, "--recovery"), (backup > 0, "--backup"), (options.Logging, "--logging"), (seeds > 0, "--lab"),
            (imported > 0, "--import"), (entries > 0, "--page"), (deposits > 0, "--deposits"), (rows > 0, "--list"),
            (members > 0 && distance is null, "--class"), (distance is not null, "--distance"), (tabs > 0, "--tabs"),
            (settings.IsGiven(Callers), "--callers"), (settings.Read(Quick), "--quick"), (hall is not null, "--hall"),
            (members + rows + behind + seeds == 0 && callers is null && distance is null && settings.IsGiven(Against),
                "--against"), (keys > 0, "--signers"), (previewed > 0, "--preview"), (mined > 0, "--wallet"),
            (features is not null, "--features"),
        ];
        RefuseCombination(settings, kinds);
        ChooseProgram(settings, isInProcess: isPow || isGrowth || slowdown > 0 || keys > 0);
        Checkout? other = settings.Read(Against) is { } folder ? Checkout.At(folder)
            : isTls || options.Logging ? Checkout.Own : null;
        settings.ThrowIfFaulty();
        if (isPow || keys > 0)
        {
            return isPow ? RunPow(options, asJson, cancel) : SignerRun.Run(keys, options.Rounds, asJson, cancel);
        }

        Tell($"measuring the {(Checkout.Own.IsNative ? "native" : "precompiled")} program");
        return await ScratchFolder.UseAsync(options, async options =>
            callers is not null ? await RunCallersAsync(context, options, callers, other)
                : tabs > 0 ? await TabRun.RunAsync(options, tabs, asJson, cancel)
                : distance is { } far ? await DistanceRun.RunAsync(far, options.Data, other, asJson, cancel)
                : isGrowth ? await GrowAsync(options, blocks, asJson, cancel)
                : phones is not null ? phones.Run(members, slowdown, asJson)
                : slowdown > 0 ? ClassCommand.Simulate(members, slowdown, follow, asJson)
                : follow ? await ClassCommand.RunFollowersAsync(options, members, other, asJson, cancel)
                : members > 0 ? await ClassCommand.RunAsync(options, members, other, asJson, cancel)
                : hall is not null ? await hall.RunAsync(options.Data, asJson, cancel)
                : join is not null ? await join.RunAsync(options.Data, asJson, cancel)
                : isStranger ? await BotherAsync(options, connections, asJson, cancel)
                : backup > 0 ? await BackUpAsync(options, backup, asJson, cancel)
                : imported > 0 ? await ImportRun.RunAsync(options, imported, asJson, cancel)
                : deposits > 0 ? await DepositRun.RunAsync(options, deposits, asJson, cancel)
                : rows > 0 ? await ListRun.RunAsync(options, rows, other, asJson, cancel)
                : seeds > 0 ? await GradingRun.RunAsync(seeds, options.Rounds, other, asJson, cancel)
                : previewed > 0 ? await PreviewRun.RunAsync(options, previewed, asJson, cancel)
                : downloads > 0 ? await DownloadRun.RunAsync(options, downloads, asJson, cancel)
                : behind > 0 ? await NewcomerRun.RunAsync(options.Data, behind, other, asJson, cancel)
                : entries > 0 ? await PageRun.RunAsync(options, entries, asJson, cancel)
                : mined > 0 ? await WalletRun.RunAsync(options, mined, asJson, cancel)
                : features is not null ? await FeatureRun.RunAsync(options.Data, features, asJson, cancel)
                : isRecovery ? await RecoverAsync(options, asJson, cancel)
                : other is null ? await RunAsync(options, clients, asJson, cancel)
                : await CompareAsync(options, clients, other, asJson, cancel));
    }

    private static async Task<int> RunAsync(
        BenchOptions options, int[] clients, bool asJson, CancellationToken cancellation)
    {
        await using PostgresPeer? postgres = options.Postgres
            ? await PostgresPeer.StartAsync(Path.Combine(options.Data, "postgres"), cancellation)
            : null;
        bool areEqual = true;
        foreach (int number in clients)
        {
            BenchResult result = await new BenchRun(options, number, postgres, Tell).RunAsync(cancellation);
            areEqual &= result.ChainsEqual;
            foreach (string line in asJson ? [result.ToJson()] : BenchText.Lines(result))
            {
                Console.Out.WriteLine(line);
            }
        }

        return areEqual ? ExitCode.Done : ExitCode.Integrity;
    }

    private static Task<int> RunCallersAsync(VerbContext run, BenchOptions options, int[] callers, Checkout? other) =>
        run.Settings.Read(BackupCost.Option)
            ? BackupCost.RunAsync(options, callers, run.Settings.Read(Json), run.Stopping)
            : CallerRun.RunAsync(options, callers, other, run.Settings.Read(Json), run.Stopping);

    private static async Task<int> CompareAsync(
        BenchOptions options, int[] clients, Checkout other, bool asJson, CancellationToken cancellation)
    {
        foreach (int number in clients)
        {
            ComparisonResult result = await new Comparison(options, number, other, Tell).RunAsync(cancellation);
            foreach (string line in asJson ? [result.ToJson()]
                : options.Logging ? result.Lines("this level", "warning")
                : options.Tls ? result.Lines("TLS", "plain") : result.Lines("here", "there"))
            {
                Console.Out.WriteLine(line);
            }
        }

        return ExitCode.Done;
    }

    private static async Task<int> BotherAsync(
        BenchOptions options, int connections, bool asJson, CancellationToken cancellation)
    {
        StrangerResult result = await new StrangerRun(options, connections, connections / 2, Tell)
            .RunAsync(cancellation);
        foreach (string line in asJson ? [result.ToJson()] : result.Lines())
        {
            Console.Out.WriteLine(line);
        }

        return result.Transfer.Ratio <= StrangerResult.MostRatio ? ExitCode.Done : ExitCode.Failed;
    }

    private static async Task<int> GrowAsync(
        BenchOptions options, int[] blocks, bool asJson, CancellationToken cancellation)
    {
        IReadOnlyList<GrowthResult> results =
            await new GrowthRun(options.Data, options.Rounds, Tell).RunAsync(blocks, cancellation);
        foreach (string line in asJson ? results.Select(result => result.ToJson()) : GrowthResult.Lines(results))
        {
            Console.Out.WriteLine(line);
        }

        return ExitCode.Done;
    }

    private static async Task<int> BackUpAsync(BenchOptions options, int blocks, bool asJson, CancellationToken cancel)
    {
        BackupTimes times = await BackupRun.RunAsync(options.Data, blocks, cancel);
        Console.Out.WriteLine(asJson ? times.ToJson() : times.ToString());
        return times.IsWithinTarget ? ExitCode.Done : ExitCode.Failed;
    }

    private static async Task<int> RecoverAsync(BenchOptions options, bool asJson, CancellationToken cancellation)
    {
        IReadOnlyList<RecoveryResult> results =
            await new RecoveryRun(options.Data, options.Rounds, Tell).RunAsync(cancellation);
        foreach (string line in asJson ? results.Select(result => result.ToJson()) : RecoveryResult.Lines(results))
        {
            Console.Out.WriteLine(line);
        }

        return ExitCode.Done;
    }

    private static (int Members, int Slowdown, bool Follow) ReadClass(SettingsReader settings)
    {
        (int members, bool isSimulated) = (settings.Read(Class), settings.IsGiven(Simulate));
        bool follow = settings.Read(Follow);
        if (isSimulated && (!settings.IsGiven(Class) || settings.IsGiven(Against) || settings.IsGiven(Peers)
            || settings.IsGiven(Seconds) || settings.IsGiven(Rounds)))
        {
            settings.Fault("--simulate: needs --class, and cannot take --against, --peers, --seconds or --rounds");
        }
        else if (settings.IsGiven(Class) && settings.IsGiven(Clients))
        {
            settings.Fault("--clients: cannot be combined with --class, which sets the number of clients");
        }
        else if (follow && members < 3)
        {
            settings.Fault("--follow: needs --class of 3 or more");
        }
        else if (members > Limits.Members && !(follow && isSimulated))
        {
            settings.Fault($"--class: at most {Limits.Members}, except with both --follow and --simulate");
        }
        else if (members == Limits.Members && !isSimulated)
        {
            settings.Fault($"--class: at most {members - 1} without --simulate, to leave room for the one-shot client");
        }

        return (members, settings.Read(Simulate), follow);
    }

    private static SimulatedDistance? ReadPhones(SettingsReader settings)
    {
        bool isWanted = settings.IsGiven(Simulate) && settings.IsGiven(RoundTrip);
        if (isWanted && !settings.Read(Follow))
        {
            settings.Fault("--distance: needs --follow with --simulate");
        }
        else if (!isWanted && settings.IsGiven(Minutes))
        {
            settings.Fault("--minutes: needs --simulate and --distance");
        }

        return isWanted ? new SimulatedDistance(settings.Read(RoundTrip), settings.Read(Minutes)) : null;
    }

    private static DistanceOptions? ReadDistance(VerbContext context, int members)
    {
        SettingsReader settings = context.Settings;
        if (!settings.IsGiven(RoundTrip) || settings.IsGiven(Simulate))
        {
            if (settings.IsGiven(Bursts))
            {
                settings.Fault("--bursts: needs --distance, and cannot take --simulate");
            }

            return null;
        }

        bool needsRelease = !settings.IsGiven(Against) && !settings.IsGiven(Peers);
        Checkout? release = needsRelease ? Checkout.Release : null;
        if (settings.IsGiven(Clients) || settings.IsGiven(Seconds) || settings.IsGiven(Rounds) || settings.Read(Follow)
            || context.IsLogLevelGiven)
        {
            settings.Fault("--distance: cannot take --clients, --seconds, --rounds, --follow or --log-level");
        }
        else if (needsRelease && release is null)
        {
            settings.Fault("--distance: needs --against, --peers, or scripts/bench, which builds the last release");
        }

        return new DistanceOptions(
            settings.Read(RoundTrip), members > 0 ? members : DistanceResult.DefaultFollowers,
            settings.Read(Peers) != "none", release, settings.Read(Bursts));
    }

    private static BenchOptions ReadOptions(VerbContext context, bool hasCallers)
    {
        SettingsReader settings = context.Settings;
        string data = settings.Read(Data) ?? Path.GetTempPath();
        TimeSpan seconds = !hasCallers || settings.IsGiven(Seconds) ? settings.Read(Seconds) : TimeSpan.FromSeconds(1);
        return new(
            data, seconds, settings.Read(Rounds), settings.Read(Peers) == "postgres", context.LogLevel,
            settings.Read(Tls), settings.Read(Logging));
    }

    private static void ChooseProgram(SettingsReader settings, bool isInProcess)
    {
        if (settings.Read(Program) is { } program)
        {
            Checkout.Own = Checkout.OfProgram(program);
        }

        if (settings.IsGiven(Program) && (isInProcess || settings.Read(Native)))
        {
            settings.Fault("--program: cannot take --native, --pow, --growth, --signers or --simulate");
        }
        else if (settings.Read(Native) && (isInProcess || Checkout.Native is null))
        {
            settings.Fault("--native: needs scripts/bench, and cannot take --pow, --growth, --signers or --simulate");
        }
    }

    private static int[]? ReadCallers(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        int[]? callers = settings.Read(Quick) ? [1, 3, 8, 64] : settings.Read(Callers);
        if (callers is not null && settings.IsGiven(Clients))
        {
            settings.Fault("--clients: cannot be combined with --callers or --quick, which use three clients");
        }

        if (callers is not null && context.IsLogLevelGiven)
        {
            settings.Fault("--log-level: cannot be combined with --callers or --quick, which use default options");
        }

        BackupCost.Check(settings, callers is not null && !settings.IsGiven(Against) && settings.IsGiven(Seconds));
        return callers;
    }

    private static int ReadList(SettingsReader settings)
    {
        if (settings.IsGiven(List) && !settings.IsGiven(Against) && Checkout.Release is null)
        {
            settings.Fault("--list: needs --against, or scripts/bench, which builds the last release");
        }

        return settings.Read(List);
    }

    private static void RefuseCombination(SettingsReader settings, (bool IsGiven, string Name)[] kinds)
    {
        if (kinds.Where(kind => kind.IsGiven).ToArray() is [var first, var second, ..])
        {
            settings.Fault($"{first.Name}: cannot be combined with {second.Name}");
        }
    }

    private static int RunPow(BenchOptions options, bool asJson, CancellationToken cancellation)
    {
        PowResult result = PowBench.Run(options.Seconds, options.Rounds, cancellation);
        foreach (string line in asJson ? [result.ToJson()] : result.Lines())
        {
            Console.Out.WriteLine(line);
        }

        return result.FoundByAll ? ExitCode.Done : ExitCode.Integrity;
    }

    private static void Tell(string line) => Console.Error.WriteLine($"bench: {line}");

    private static int[] ParseClients(string text) => ParseNumbers(text, FewestClients, MostClients);

    internal static int[] ParseNumbers(string text, int least, int most)
    {
        Func<string, int> number = Texts.Number(least, most);
        try
        {
            return [.. text.Split(',').Select(word => number(word.Trim()))];
        }
        catch (FormatException)
        {
            throw new FormatException($"it is one or more numbers from {least} to {most}, separated by commas");
        }
    }

    private static TimeSpan ParseDistance(string text) =>
        Texts.Duration(text) is { TotalMilliseconds: >= 10 and <= 1_000 } time
            ? time
            : throw new FormatException("the round-trip time must be from 10ms to 1s");

    private static string ParsePeers(string text) => text is "postgres" or "none"
        ? text
        : throw new FormatException("the only peer beside SQLite is postgres");
}
