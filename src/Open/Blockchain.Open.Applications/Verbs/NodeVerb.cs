using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Applications.Watch;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Service;
using Blockchain.Open.Node.Web;

namespace Blockchain.Open.Applications.Verbs;

/// <summary><c>blockchain node</c>: a full node of an open network.</summary>
public static class NodeVerb
{
    /// <summary>Name of a node's log in its folder.</summary>
    internal const string LogName = "node.log";

    private static readonly TimeSpan LookForFaults = TimeSpan.FromSeconds(5);

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        NodeSettings settings = new();
        return Verb.Create(
            "node",
            "Runs a full node, which validates and stores the chain and can mine.",
            "blockchain node --mine\nblockchain node --name second\n"
            + "blockchain node --mine --reward ADDRESS --tcp 7777 --tracker http://127.0.0.1:7000",
            settings.Symbols,
            context => RunAsync(context, settings));
    }

    private static async Task<int> RunAsync(VerbContext context, NodeSettings settings)
    {
        NodeOptions options = settings.Read(context.Settings);
        NodeChoices choices = settings.ReadChoices(context.Settings);
        DataFolders folders = settings.ReadFolders(context.Settings);
        bool asJson = context.Settings.Read(settings.Json);
        bool isQuiet = context.Settings.Read(settings.Quiet) || asJson;
        bool withParent = context.Settings.Read(settings.WithParent);
        bool takesCommands = context.Settings.Read(settings.Commands);
        context.Settings.ThrowIfFaulty();
        RewardWallet? wallet = options is { Mines: true, Reward: null }
            ? RewardWallet.Find(new KeyFolder(folders.Wallets, "wallet"), PassphraseSource.Of(file: null))
            : null;
        options = options with { Reward = options.Reward ?? wallet?.Address };

        using Logs logs = new(context.LogLevel, interactive: false);
        await using LocalNode node = await LocalNode.StartAsync(
            options, choices, logging => logs.Configure(logging, Path.Combine(options.Folder, LogName)),
            Console.Error.WriteLine, context.Stopping, holdsEvents: !isQuiet);
        NodeHost host = node.Host;
        int height = await host.Service.ReadAsync(static node => node.Chain.Height, context.Stopping);
        Announce(options, host, height, asJson);
        if (!asJson && wallet is { } made)
        {
            Console.Out.WriteLine(
                $"rewards go to the wallet '{RewardWallet.DefaultName}': {made.Path}, "
                    + (made.IsEncrypted ? "encrypted" : "not encrypted"));
        }

        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(context.Stopping);
        Task running = node.RunAsync(stop.Token);
        Task talking = isQuiet ? Task.CompletedTask : TalkAsync(node, height, options, Console.Out, stop.Token);
        if (takesCommands || withParent)
        {
            Task ended = takesCommands
                ? new NodeCommands(node, Console.Out, Console.Error, asJson).RunAsync(stop.Token)
                : ParentWatch.StartAsync();
            await Task.WhenAny(running, ended);
            await stop.CancelAsync();
        }

        await running;
        await stop.CancelAsync();
        await talking;
        return context.Stopping.IsCancellationRequested ? context.Interruption.ExitCode : ExitCode.Done;
    }

    /// <summary>Prints what happens, as <c>watch</c> does.</summary>
    internal static async Task TalkAsync(
        LocalNode local, int height, NodeOptions options, TextWriter console, CancellationToken stop)
    {
        Uri address = RunningNodes.ReachedHere(local.Host.Address);
        using INodeApi node = NodeRest.Connect(address);
        WatchOptions watch = new(WatchForm.Table, Blocks: null, Last: 0, ToldHeight: height, local.HeldEvents);
        TextWriter output = TextWriter.Synchronized(console);
        await Task.WhenAll(
            new WatchSession(address, node, output, TextWriter.Null, TimeProvider.System).RunAsync(watch, stop),
            TellFaultsAsync(local, options, output, stop)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Says what is wrong with the node while it runs, such as that it is alone: once each time.</summary>
    private static async Task TellFaultsAsync(
        LocalNode node, NodeOptions options, TextWriter output, CancellationToken stop)
    {
        bool isToJoin = options.Peers.Count > 0 || options.Trackers.Count > 0;
        string? told = null;
        using PeriodicTimer timer = new(LookForFaults);
        while (await timer.WaitForNextTickAsync(stop))
        {
            string? fault = await FindFaultAsync(node.Host, isToJoin, stop);
            if (fault is not null && fault != told)
            {
                await output.WriteLineAsync(WatchText.Row(
                    TimeProvider.System.GetLocalNow(), "warning", string.Empty, string.Empty, fault));
                await output.FlushAsync(stop);
            }

            told = fault;
        }
    }

    private static async Task<string?> FindFaultAsync(NodeHost host, bool isToJoin, CancellationToken stop)
    {
        try
        {
            bool isAlone = isToJoin && host.Service.Size.Peers == 0;
            return host.IsCutOff
                ? null
                : await host.FindFaultAsync(stop) ?? (isAlone ? NodeHealth.Alone(host.Service) : null);
        }
        catch (NodeBusyException)
        {
            // The node is restarting or overloaded. The next check will tell.
            return null;
        }
    }

    private static void Announce(NodeOptions options, NodeHost host, int height, bool asJson)
    {
        string at = host.Address.GetLeftPart(UriPartial.Authority);
        string network = options.Parameters.Name;
        if (asJson)
        {
            string tcp = host.TcpPort is { } port
                ? string.Create(CultureInfo.InvariantCulture, $",\"tcp\":{port}")
                : string.Empty;
            Console.Out.WriteLine(
                $"{{\"event\":\"listening\",\"address\":\"{at}\"{tcp},"
                + $"\"network\":\"{JsonEncodedText.Encode(network)}\","
                + $"\"data\":\"{JsonEncodedText.Encode(options.Folder)}\",\"height\":{height}}}");
        }
        else
        {
            string tcp = host.TcpPort is { } port
                ? string.Create(CultureInfo.InvariantCulture, $"   TCP port {port}")
                : string.Empty;
            string mining = options.Mines ? $"   mining to {options.Reward}" : string.Empty;
            Console.Out.WriteLine(
                $"network '{network}' at {at}   height {height} in {options.Folder}{tcp}{mining}");
        }

        Console.Out.Flush();
    }
}
