using System.CommandLine;
using System.Globalization;
using Blockchain.Bank.Store;
using Blockchain.Cli.Demo;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.WebUi;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain demo</c>: the first minute with this program.</summary>
public static class DemoVerb
{
    private const int RacingClients = 3;
    private static readonly int MostClients = DemoNetwork.Names.Length;

    private static readonly Setting<int> Clients = new(
        "--clients",
        $"Number of clients, {RacingClients} to {MostClients}.",
        "N",
        RacingClients.ToString(CultureInfo.InvariantCulture),
        Texts.Number(RacingClients, MostClients));

    private static readonly Setting<Money> Deposit = new(
        "--deposit", "Each client's opening balance.", "AMOUNT", "10", Texts.Deposit);

    private static readonly Setting<TimeSpan> Delay = new(
        "--delay",
        "Delay messages between clients, to make the protocol visible. At a terminal, the default is 1s.",
        "DURATION", "0s", Texts.Duration);

    private static readonly Setting<int> Port = new(
        "--port", "The bank's port. If the default is in use, the next free one.", "PORT", "8000", Texts.Port);

    private static readonly Setting<string> Data = new(
        "--data", "Keep the data in this folder. By default, a temporary folder is used.", "DIR", null,
        Texts.Text);

    /// <summary>Makes the command.</summary>
    public static Command Create() => Verb.Create(
        "demo",
        "Starts a bank and clients, runs concurrent transfers, verifies the ledger and opens a prompt.",
        "blockchain demo\nblockchain demo --clients 5 --delay 500ms",
        [Clients.Option, Deposit.Option, Delay.Option, Port.Option, Data.Option],
        RunAsync);

    private static async Task<int> RunAsync(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        string? data = settings.Read(Data);
        TimeSpan delay = settings.Read(Delay);
        TimeSpan pace = Prompting.IsTerminal && !settings.IsGiven(Delay) ? UiVerb.Pace : delay;
        DemoOptions options = new(
            string.Empty,
            DemoNetwork.Names[..settings.Read(Clients)],
            settings.Read(Deposit),
            pace,
            Prompting.IsTerminal ? pace : TimeSpan.Zero,
            settings.Read(Port),
            settings.IsGiven(Port))
        {
            Prompt = Prompting.IsTerminal ? Launcher(context, isThrowaway: data is null) : null,
            IsThrowaway = data is null,
        };
        if (options.Delay > ClientOptions.LongestDelay)
        {
            settings.Fault($"--delay is from 0s to {ClientOptions.LongestDelay.TotalSeconds:0}s");
        }

        settings.ThrowIfFaulty();
        if (data is not null)
        {
            FolderOwner.Register(data);
            return await RunAsync(context, options with { Data = Path.GetFullPath(data) });
        }

        DirectoryInfo temporary = Directory.CreateTempSubdirectory("blockchain-demo-");
        try
        {
            return await RunAsync(context, options with { Data = temporary.FullName });
        }
        finally
        {
            FolderOwner.DeleteFolder(temporary.FullName, recursive: true);
        }
    }

    private static async Task<int> RunAsync(VerbContext context, DemoOptions options)
    {
        Console.Out.WriteLine($"Starting a bank and {options.Names.Count} clients, which takes a few seconds.");
        string balances = File.Exists(new LedgerFolder(new DataFolders(options.Data).Bank).Database)
            ? "They continue the ledger in --data."
            : $"Each has {options.Deposit}.";
        await using DemoNetwork network = await DemoNetwork.StartAsync(
            options, Console.Out.WriteLine, context.Stopping);
        string bank = network.Bank.GetLeftPart(UriPartial.Authority);
        Console.Out.WriteParagraph(
            $"A bank at {bank} and {options.Names.Count} clients, each in its own process: "
                + $"{string.Join(", ", options.Names)}. {balances}");
        UiOptions ui = new() { Bank = network.Bank, Own = new DemoControl(network) };
        await using UiHost? page = Prompting.IsTerminal
            ? await UiVerb.StartAsync(ui, isFixed: false, context.Stopping)
            : null;
        if (page is not null)
        {
            await UiVerb.WaitUntilSubscribedAsync(page, ui, context.Stopping);
            Console.Out.WriteLine($"Web UI: {page.Address}");
        }

        int exitCode = await new Demonstration(network, options.Deposit, options.Delay, Console.Out)
            .RunAsync(context.Stopping);
        if (exitCode != ExitCode.Done || page is null)
        {
            return exitCode;
        }

        Console.Out.WriteLine(DemoText.ThreeThings);
        Console.Out.WriteLine($"Web UI: {page.Address}");
        return await network.Clients.OfType<PromptClient>().Single().PromptAsync();
    }

    private static PromptLauncher Launcher(VerbContext context, bool isThrowaway) => (client, started) =>
        ClientVerb.RunAsync(
            client, ClientManner.AtPrompt with { Started = started, IsThrowaway = isThrowaway }, context);
}
