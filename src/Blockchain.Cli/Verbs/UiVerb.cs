using System.CommandLine;
using System.Net;
using Blockchain.Bank.Web;
using Blockchain.Cli.Demo;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.AccountPage;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.WebUi;
using Blockchain.WebUi.Export;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain ui</c>: the ledger as a live picture in a browser.</summary>
public static class UiVerb
{
    private const string Steps = ".jsonl";

    /// <summary>How long messages take and clients stay inside, so that people can follow.</summary>
    internal static readonly TimeSpan Pace = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan SubscribeTimeout = TimeSpan.FromSeconds(30);
    private static readonly Money Deposit = new(10_00);
    private static readonly string[] Names = DemoNetwork.Names[..3];

    private static readonly Setting<Uri> Bank = new(
        "--bank",
        "The bank to observe. If omitted and none is running, a bank and three clients are started.",
        "URL", "http://127.0.0.1:8000", Texts.Url);

    private static readonly Setting<int> Port = new(
        "--port", "Start a bank on this port, even if another is running. If the default is in use, the next free one.",
        "PORT", "8000", Texts.Port);

    private static readonly Setting<IPEndPoint> Listen = new(
        "--listen", "Loopback address and port of the web UI. If the default is in use, a free port.", "ADDRESS",
        "127.0.0.1:8080", Texts.Endpoint);

    private static readonly Setting<string> Open = new(
        "--open",
        "Open a trace (.jsonl), a scenario file, or a page such as 'worlds?lesson=tie'.",
        "FILE", null, Texts.Path);

    private static readonly Setting<string> Record = new(
        "--record", "Record a trace (.jsonl) that --open can replay.", "FILE", null, Texts.Path);

    private static readonly Setting<Uri> Node = new(
        "--node", "An open network node to observe. No bank is started.", "URL",
        "http://127.0.0.1:8100", Texts.Url);

    private static readonly Option<bool> AllowRemote = new("--allow-remote")
    {
        Description = "Also serve a read-only classroom URL to other machines, with its own viewing key.",
    };

    private static readonly Setting<IPEndPoint> Classroom = new(
        "--classroom", "Address and port for --allow-remote; port 0 picks a free one.", "ADDRESS", "0.0.0.0:8081",
        Texts.Endpoint);

    private static readonly Setting<string> ExportLessons = new(
        "--export-lessons", "Write all lessons to this folder as a static site, and exit.", "DIR", null, Texts.Path);

    private static readonly Setting<string> ExportClient = new(
        "--export-client", "Write the browser client to this new folder, and exit. --bank is the link for browsers.",
        "DIR", null, Texts.Path);

    private static readonly Setting<string> Data = CommonSettings.Data();
    private static readonly Option<bool> NoBrowser = Browser.Option();

    /// <summary>Makes the command.</summary>
    public static Command Create() => Verb.Create(
        "ui",
        "Serves the web UI: a live space-time diagram, the chain and lessons.",
        "blockchain ui\nblockchain ui --bank http://127.0.0.1:9000\nblockchain ui --record steps.jsonl\n"
            + "blockchain ui --open steps.jsonl\nblockchain ui --node http://127.0.0.1:8100\n"
            + "blockchain ui --allow-remote --join",
        [
            Bank.Option, Port.Option, Node.Option, Listen.Option, Open.Option, Record.Option, AllowRemote,
            Classroom.Option, .. JoinSettings.Symbols, ExportLessons.Option, ExportClient.Option, Data.Option,
            NoBrowser,
        ],
        RunAsync);

    private static async Task<int> RunAsync(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        string? open = settings.Read(Open);
        bool isRecording = open is not null && open.EndsWith(Steps, StringComparison.OrdinalIgnoreCase);
        UiOptions options = new()
        {
            Bank = settings.Read(Bank)!,
            Listen = settings.Read(Listen)!,
            Node = settings.Read(Node)!,
            File = isRecording ? open : null,
            Record = settings.Read(Record),
            Classroom = settings.Read(AllowRemote) ? settings.Read(Classroom) : null,
        };
        WebListenerOptions? web = JoinSettings.Read(settings, options.Classroom, settings.IsGiven(Bank));
        CheckCombinations(settings, isJoining: web is not null, isRecording);
        string? client = settings.Read(ExportClient);
        string? site = settings.Read(ExportLessons);
        DataFolders data = DataFolders.Find(settings.Read(Data));
        int port = settings.Read(Port);
        bool isFixed = settings.IsGiven(Listen);
        bool isBrowserWanted = !settings.Read(NoBrowser) && Prompting.IsTerminal;
        settings.ThrowIfFaulty();
        if (site is not null)
        {
            Console.Out.WriteLine($"Exported the lessons. Open {LessonSite.Write(site, context.Stopping)}");
            return ExitCode.Done;
        }

        if (client is not null)
        {
            await ClientExport.RunAsync(client, options.Bank, context.Stopping);
            return ExitCode.Done;
        }

        OptionsValidator.Check(options);
        string page = isRecording ? string.Empty
            : open is not null ? PageOf(open)
            : settings.IsGiven(Node) ? "work" : string.Empty;
        bool isTold = (open is not null && web is null) || settings.IsGiven(Bank) || settings.IsGiven(Node);
        bool hasOwnLedger = settings.IsGiven(Port) || (web is not null && !isTold && settings.IsGiven(Data));
        if (!hasOwnLedger && await WatchedBank.FindAsync(options, isTold, data, context.Stopping) is { } watching)
        {
            using KeyPair? key = watching.Key;
            watching = web is null ? watching : await JoinRunningBankAsync(watching, data, context);
            return await ServeAsync(watching, page, isFixed, isBrowserWanted, context);
        }

        Console.Out.WriteParagraph(
            (hasOwnLedger ? "Starting a bank" : $"No bank is running at {options.Bank}; starting one")
                + $" with clients. The ledger is kept in {data.Picture} and resumes next time; "
                + $"{(web is null ? "'fresh'" : "New class")} starts over.");
        DemoOptions demo = new(data.Picture, NamesIn(data.Picture), Deposit, Pace, Pace, port, settings.IsGiven(Port));
        await using DemoNetwork network =
            await DemoNetwork.StartAsync(demo with { Web = web }, Console.Out.WriteLine, context.Stopping);
        return await ServeAsync(WithOwn(options, network, data, web), page, isFixed, isBrowserWanted, context);
    }

    private static UiOptions WithOwn(UiOptions options, DemoNetwork network, DataFolders data, WebListenerOptions? web)
    {
        DemoControl control = new(network);
        DataFolders folders = new(data.Picture);
        options = options with
        {
            Bank = network.Bank,
            Own = control,
            RenewAccess = stop => KnownBanks.FindAccessAsync(network.Bank, folders, stop),
        };
        LectureProcesses own = new(
            network, control, Names, () => FreshVerb.PutPictureAside(data),
            () => Console.Out.WriteLine($"New class. Link to join: {JoinCodes.FindLink(folders)?.AbsoluteUri}"));
        return web is null ? options : JoinCodes.Offer(options, folders, web.ClassSize, own);
    }

    private static void CheckCombinations(SettingsReader settings, bool isJoining, bool isRecording)
    {
        if (settings.IsGiven(Classroom) && !settings.Read(AllowRemote))
        {
            settings.Fault("--classroom requires --allow-remote.");
        }

        if (settings.IsGiven(Port) && (settings.IsGiven(Bank) || isRecording || settings.IsGiven(ExportLessons)))
        {
            settings.Fault("--port starts a bank, and cannot be combined with --bank, a trace or --export-lessons.");
        }

        bool hasOtherJob = settings.IsGiven(Open) || settings.IsGiven(ExportLessons);
        if (isJoining && (isRecording || settings.IsGiven(ExportLessons)))
        {
            settings.Fault("--join cannot be combined with a recorded trace or --export-lessons.");
        }

        if (isJoining && settings.IsGiven(Node) && !settings.IsGiven(Bank))
        {
            settings.Fault("with --node, no bank is started, so --join requires --bank.");
        }

        if (settings.IsGiven(ExportClient) && (isJoining || hasOtherJob || settings.IsGiven(Record)))
        {
            settings.Fault("--export-client cannot be combined with --join, --open, --record or --export-lessons.");
        }

        if (settings.IsGiven(ExportClient) && !settings.IsGiven(Bank))
        {
            settings.Fault("--export-client requires --bank with the link that 'blockchain invite --web' prints.");
        }
    }

    private static async Task<UiOptions> JoinRunningBankAsync(
        UiOptions options, DataFolders folders, VerbContext context)
    {
        if (!context.Settings.IsGiven(Bank))
        {
            string omit = JoinSettings.ConfiguresBank(context.Settings)
                ? " in place of --web, --web-url and --web-proxy"
                : string.Empty;
            throw new CliException(
                ExitCode.Failed,
                $"a bank is already running at {options.Bank.Authority}. To invite the class to that ledger, add "
                    + $"--bank {options.Bank.GetLeftPart(UriPartial.Authority)}{omit}. Otherwise stop it first, or "
                    + "give --data for a ledger of the class's own.");
        }

        if (JoinSettings.ConfiguresBank(context.Settings))
        {
            throw new CliException(
                ExitCode.Usage, "with --bank, give --web, --web-url and --web-proxy to that bank, not to 'ui'.");
        }

        await JoinCodes.CheckAsync(options, folders, context.Stopping);
        return JoinCodes.Offer(options, folders, JoinSettings.ClassSizeOfRunningBank(context.Settings), own: null);
    }

    /// <summary>Whoever took part before does so again.</summary>
    private static string[] NamesIn(string data) =>
        [.. Names.Union(LocalAccounts.In(data).Where(name => DemoNetwork.HasAccount(data, name)))];

    /// <summary>A world follows from its address; a script is written into it.</summary>
    private static string PageOf(string open) =>
        UiHost.HasPage(open) && !File.Exists(open)
        ? open
        : $"worlds?script={Uri.EscapeDataString(SoakRecordings.ReadScenario(open))}";

    private static async Task<int> ServeAsync(
        UiOptions options, string page, bool isFixed, bool isBrowserWanted, VerbContext context)
    {
        await using UiHost host = await StartAsync(options, isFixed, context.Stopping);
        await WaitUntilSubscribedAsync(host, options, context.Stopping);
        Uri address = host.AddressOf(page);
        Console.Out.WriteLine($"Web UI: {address.AbsoluteUri}");
        if (host.ClassroomAddress is { } classroom)
        {
            string access = options.FindJoinCode is null ? "read-only" : "shows the link to join";
            Console.Out.WriteParagraph(
                $"Classroom URL ({access}, unencrypted): {new Uri(classroom, page).AbsoluteUri}");
        }

        if (options.FindJoinCode?.Invoke() is { } code)
        {
            Console.Out.WriteLine($"Link to join: {code.Url}");
        }

        Console.Out.WriteLine("Press Ctrl-C to stop.");
        if (isBrowserWanted)
        {
            Browser.Open(address);
        }

        await host.WaitAsync(context.Stopping);
        return context.Interruption.ExitCode;
    }

    /// <summary>Starts the page, on a free port when the usual one is taken.</summary>
    /// <param name="isFixed">Whether it must be the port that the options name.</param>
    internal static async Task<UiHost> StartAsync(UiOptions options, bool isFixed, CancellationToken cancel)
    {
        UiOptions onAnyPort = options with { Listen = new IPEndPoint(options.Listen.Address, 0) };
        bool isBusy = !isFixed && PortProbe.IsBusy(options.Listen);
        try
        {
            return await UiHost.StartAsync(isBusy ? onAnyPort : options, null, cancel);
        }
        catch (ListenFaultException) when (!isFixed)
        {
            return await UiHost.StartAsync(onAnyPort, null, cancel);
        }
    }

    /// <summary>Call before the UI's own processes make transfers: they trace only while it is subscribed.</summary>
    internal static async Task WaitUntilSubscribedAsync(UiHost host, UiOptions options, CancellationToken cancel)
    {
        try
        {
            await host.WaitUntilSubscribedAsync(options.Own?.All.Select(process => process.Number) ?? [], cancel)
                .WaitAsync(SubscribeTimeout, cancel);
        }
        catch (TimeoutException)
        {
            Console.Out.WriteLine("The web UI cannot reach every process, so its diagram may be incomplete.");
        }
    }
}
