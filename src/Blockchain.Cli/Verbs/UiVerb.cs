using System.CommandLine;
using System.Diagnostics;
using System.Net;
using Blockchain.Cli.Demo;
using Blockchain.Cli.Ledgers;
using Blockchain.Commands;
using Blockchain.Commands.Settings;
using Blockchain.Core.Ledger;
using Blockchain.Host;
using Blockchain.Host.Http;
using Blockchain.Web;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain ui</c>: the ledger as a live picture in a browser.</summary>
public static class UiVerb
{
    private const string Steps = ".jsonl";

    /// <summary>How long messages take and clients stay inside, so that people can follow.</summary>
    internal static readonly TimeSpan Pace = TimeSpan.FromSeconds(1);

    private static readonly Money Deposit = new(10_00);
    private static readonly string[] Names = DemoNetwork.Names[..3];

    private static readonly Setting<Uri> Bank = new(
        "--bank",
        "The bank to follow. When none is given and none answers there, a bank and three clients are started, whose "
            + "ledger is kept.",
        "URL", "http://127.0.0.1:8000", Texts.Url);

    private static readonly Setting<IPEndPoint> Listen = new(
        "--listen", "Address and port of the page; when it is not given and in use, a free port.", "ADDRESS",
        "127.0.0.1:8080", Texts.Endpoint);

    private static readonly Setting<string> Open = new(
        "--open",
        "Shows a file of steps (.jsonl), a script of a world, or another page: 'worlds?lesson=tie'.",
        "FILE", null, Texts.Path);

    private static readonly Setting<string> Record = new(
        "--record", "Writes the steps into a file (.jsonl), which --open shows again.", "FILE", null, Texts.Path);

    private static readonly Setting<Uri> Node = new(
        "--node", "A node of the open network, to see proof of work. No bank is started then.", "URL",
        "http://127.0.0.1:8100", Texts.Url);

    private static readonly Option<bool> NoBrowser = new("--no-browser")
    {
        Description = "Only print the address.",
    };

    /// <summary>Makes the command.</summary>
    public static Command Create() => Verb.Create(
        "ui",
        "Shows a ledger at work as a live picture in a browser.",
        "blockchain ui\nblockchain ui --bank http://127.0.0.1:9000\nblockchain ui --record steps.jsonl\n"
            + "blockchain ui --open steps.jsonl\nblockchain ui --node http://127.0.0.1:8100",
        [Bank.Option, Node.Option, Listen.Option, Open.Option, Record.Option, NoBrowser],
        RunAsync);

    private static async Task<int> RunAsync(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        string? open = settings.Read(Open);
        bool isRecording = open is not null && open.EndsWith(Steps, StringComparison.OrdinalIgnoreCase);
        UiOptions options = new()
        {
            Bank = settings.Read(Bank) is { } bank ? KnownBanks.Complete(bank, DataFolders.Find(null)) : null!,
            Listen = settings.Read(Listen)!,
            Node = settings.Read(Node)!,
            File = isRecording ? open : null,
            Record = settings.Read(Record),
        };
        bool isFixed = settings.IsGiven(Listen);
        bool isBrowserWanted = !settings.Read(NoBrowser) && Prompting.IsTerminal;
        settings.ThrowIfFaulty();
        OptionsValidator.Check(options);
        string page = isRecording ? string.Empty
            : open is not null ? PageOf(open)
            : settings.IsGiven(Node) ? "work" : string.Empty;
        bool isTold = open is not null || settings.IsGiven(Bank) || settings.IsGiven(Node);
        if (isTold || await AnswersAsync(options.Bank, context.Stopping))
        {
            return await ServeAsync(options, page, isFixed, isBrowserWanted, context);
        }

        DataFolders folders = new(DataFolders.Find(null).Picture);
        Console.Out.WriteLine(
            $"No bank answers at {options.Bank}, so a bank and some clients are started. Their ledger stays in "
                + $"{folders.Root}, and goes on the next time; 'fresh' begins a new one.");
        await using DemoNetwork network = await DemoNetwork.StartAsync(
            new DemoOptions(folders.Root, NamesIn(folders), Deposit, Pace, Pace, options.Bank.Port, false),
            Console.Out.WriteLine,
            context.Stopping);
        return await ServeAsync(
            options with { Bank = network.Bank, Own = new DemoControl(network) },
            page,
            isFixed,
            isBrowserWanted,
            context);
    }

    /// <summary>Whoever took part before does so again.</summary>
    private static string[] NamesIn(DataFolders folders)
    {
        IEnumerable<string> known = Directory.Exists(folders.Clients)
            ? Directory.GetDirectories(folders.Clients).Select(folder => Path.GetFileName(folder)).Order()
            : [];
        return [.. Names.Union(known)];
    }

    /// <summary>A world follows from its address; a script is written into it.</summary>
    private static string PageOf(string open) =>
        UiHost.HasPage(open) && !File.Exists(open)
        ? open
        : $"worlds?script={Uri.EscapeDataString(SoakRecordings.ReadScenario(open))}";

    private static async Task<bool> AnswersAsync(Uri bank, CancellationToken cancel)
    {
        using IBankApi api = Rest.Bank(bank);
        try
        {
            await api.GetMembersAsync(cancel);
            return true;
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException)
        {
            return false;
        }
    }

    private static async Task<int> ServeAsync(
        UiOptions options, string page, bool isFixed, bool isBrowserWanted, VerbContext context)
    {
        await using UiHost host = await StartAsync(options, isFixed, context.Stopping);
        Uri address = host.AddressOf(page);
        Console.Out.WriteLine($"The picture is at {address}   (Ctrl-C ends it)");
        if (isBrowserWanted)
        {
            Show(address);
        }

        await host.WaitAsync(context.Stopping);
        return context.Interruption.ExitCode;
    }

    /// <summary>Starts the page, on a free port when the usual one is taken.</summary>
    /// <param name="isFixed">Whether it must be the port that the options name.</param>
    internal static async Task<UiHost> StartAsync(UiOptions options, bool isFixed, CancellationToken cancel)
    {
        try
        {
            return await UiHost.StartAsync(options, null, cancel);
        }
        catch (ListenFaultException) when (!isFixed)
        {
            IPEndPoint free = new(options.Listen.Address, 0);
            return await UiHost.StartAsync(options with { Listen = free }, null, cancel);
        }
    }

    private static void Show(Uri address)
    {
        try
        {
            Process.Start(new ProcessStartInfo(address.ToString()) { UseShellExecute = true })?.Dispose();
        }
        catch (System.ComponentModel.Win32Exception)
        {
            // There is no browser here; the address is printed.
        }
    }
}
