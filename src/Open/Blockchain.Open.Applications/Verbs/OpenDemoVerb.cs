using System.CommandLine;
using System.Globalization;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Applications.Demo;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;

namespace Blockchain.Open.Applications.Verbs;

/// <summary><c>blockchain open-demo</c>: the first minute with the open network.</summary>
internal static class OpenDemoVerb
{
    private const int FewestBlocks = OpenDemoNetwork.Maturity + 5;
    private const int MostBlocks = 10_000;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    private static readonly Setting<int> Blocks = new(
        "--blocks",
        $"Minimum number of blocks to mine, {FewestBlocks} to {MostBlocks}. If omitted, a slow machine may stop "
            + "before the default.",
        "N",
        "20",
        Texts.Number(FewestBlocks, MostBlocks));

    private static readonly Setting<TimeSpan> Spacing = new(
        "--spacing", "Average block time, 1s to 1m.", "DURATION", "1s", Texts.PositiveDuration);

    private static readonly Setting<TimeSpan> Slow = new(
        "--slow", "How long the third node delays its blocks, 0s to 1m.", "DURATION", "2s", Texts.Duration);

    private static readonly Setting<string> Data = new(
        "--data", "Data folder to keep. By default a temporary folder is used and removed.", "DIR", null,
        Texts.Path);

    /// <summary>Makes the command.</summary>
    public static Command Create() => Verb.Create(
        "open-demo",
        "Starts a tracker, three miners and a load generator, partitions one node to cause a fork, and verifies the "
            + "result. At a terminal, it then opens the voting prompt.",
        "blockchain open-demo\nblockchain open-demo --blocks 40 --slow 4s",
        [Blocks.Option, Spacing.Option, Slow.Option, Data.Option],
        RunAsync);

    private static async Task<int> RunAsync(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        string? data = settings.Read(Data);
        OpenDemoOptions options = new(
            string.Empty, settings.Read(Blocks), settings.IsGiven(Blocks), settings.Read(Spacing), settings.Read(Slow));
        if (options.Spacing < TimeSpan.FromSeconds(1) || options.Spacing > TimeSpan.FromMinutes(1)
            || options.Spacing.Milliseconds != 0)
        {
            settings.Fault("--spacing must be a whole number of seconds from 1s to 60s");
        }

        if (options.Slow > TimeSpan.FromMinutes(1))
        {
            settings.Fault("--slow must be from 0s to 60s");
        }

        if (data is not null && Directory.Exists(Path.Combine(data, "nodes")))
        {
            settings.Fault(
                $"--data '{data}': it contains the blocks of another network, and each demo creates a new one. Use an "
                    + "empty folder, or omit --data");
        }

        settings.ThrowIfFaulty();
        if (data is not null)
        {
            FolderOwner.Register(data);
            return await RunAsync(context, options with { Data = Path.GetFullPath(data) });
        }

        DirectoryInfo temporary = Directory.CreateTempSubdirectory("blockchain-open-demo-");
        try
        {
            return await RunAsync(context, options with { Data = temporary.FullName });
        }
        finally
        {
            FolderOwner.DeleteFolder(temporary.FullName, recursive: true);
        }
    }

    private static async Task<int> RunAsync(VerbContext context, OpenDemoOptions options)
    {
        await using OpenDemoNetwork network = await OpenDemoNetwork.StartAsync(options, context.Stopping);
        Console.Out.WriteLine(
            $"A tracker at {Authority(network.Tracker)} and {network.Nodes.Count} nodes, each in its own process:");
        foreach (DemoNode node in network.Nodes)
        {
            bool isSlow = node == network.Nodes[^1] && options.Slow > TimeSpan.Zero;
            string slow = isSlow
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $", delaying its blocks by {options.Slow.TotalSeconds:0.###} s")
                : string.Empty;
            Console.Out.WriteLine(
                $"  node {node.Number}  {Authority(node.Url)}  mining to wallet {node.Number - 1}{slow}");
        }

        Console.Out.WriteLine(
            $"An oracle sends transfers between {network.Wallets.Count} wallets through node {network.Nodes.Count} "
                + "once the first reward matures.");
        DemoScreen screen = new(Console.Out, TimeProvider.System);
        int exitCode = await new OpenDemonstration(network, options, screen).RunAsync(context.Stopping);
        if (exitCode == ExitCode.Done && Prompting.IsTerminal)
        {
            await VoteAsync(network, options, context.Stopping);
        }

        return exitCode;
    }

    /// <summary>Gives the terminal to a person, who can vote on the running network.</summary>
    private static async Task VoteAsync(
        OpenDemoNetwork network, OpenDemoOptions options, CancellationToken cancellation)
    {
        string node = Authority(network.Nodes[0].Url);
        Console.Out.WriteLine(Invocation.Here(
            $"""

            The network goes on until you enter q. Try in another terminal:
              blockchain ui --node {node}
              blockchain watch --chain --node {node}
              blockchain vote --election board --node {Authority(network.Nodes[1].Url)}
              curl {node}/info
            and here, at the voting machine of the election 'board', a, d and q:

            """));
        VoterKeys keys = new(new KeyFolder(new DataFolders(options.Data).Voters, "voter's key"), passphrase: null);
        VoteOptions vote = new("board", Depth: 1, Patience, options.Data, ElectionId: null);
        OutboxContext outbox = new(options.Data, Console.Error.WriteLine);
        VoteSession session = new(network.Nodes[0].Api, new NetworkPin(), keys, vote, outbox);
        using ConsoleTerminal terminal = new();
        TerminalConsole console = new(terminal, historyPath: null);
        await new VoteDialogue(session, console, asJson: false) { IsAttended = true }.RunAsync(cancellation);
    }

    private static string Authority(Uri address) => address.GetLeftPart(UriPartial.Authority);
}
