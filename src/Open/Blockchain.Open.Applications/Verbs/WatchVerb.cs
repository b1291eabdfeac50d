using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Applications.Watch;

namespace Blockchain.Open.Applications.Verbs;

/// <summary><c>blockchain watch</c>: what happens on the open network, as one node sees it.</summary>
internal static class WatchVerb
{
    private static readonly Setting<Uri?> Node = OpenSettings.Node();

    private static readonly Setting<int?> Blocks = new(
        "--blocks", "Stop after this many new blocks. By default, run until interrupted.", "N", null,
        text => Texts.Number(1, int.MaxValue)(text));

    private static readonly Setting<int> Last = new(
        "--last", "Number of blocks that --chain shows, 1 to 1000.", "N", "3", Texts.Number(1, 1_000));

    private static readonly Option<bool> Chain = new("--chain")
    {
        Description = "Show the latest headers whenever the chain changes, verifying their links and proof of work.",
    };

    private static readonly Setting<string> Data = CommonSettings.Data();
    private static readonly Option<bool> Json = CommonSettings.Json();
    private static readonly Option<bool> WithParent = CommonSettings.WithParent();

    /// <summary>Makes the command.</summary>
    public static Command Create() => Verb.Create(
        "watch",
        "Shows blocks, transactions, forks and reorganizations as they happen.",
        "blockchain watch\nblockchain watch --node http://127.0.0.1:8101 --chain",
        [Node.Option, Blocks.Option, Chain, Last.Option, Data.Option, Json, WithParent],
        RunAsync);

    private static async Task<int> RunAsync(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        Uri? address = settings.Read(Node);
        int? blocks = settings.Read(Blocks);
        int last = settings.Read(Last);
        bool asJson = settings.Read(Json);
        bool asChain = settings.Read(Chain);
        bool withParent = settings.Read(WithParent);
        string? data = settings.Read(Data);
        if (asJson && asChain)
        {
            settings.Fault("--json and --chain cannot be used together");
        }

        settings.ThrowIfFaulty();
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(context.Stopping);
        if (withParent)
        {
            _ = ParentWatch.StartAsync().ContinueWith(
                _ => stop.CancelAsync(), context.Stopping, TaskContinuationOptions.None, TaskScheduler.Default);
        }

        WatchForm form = asJson ? WatchForm.Json : asChain ? WatchForm.Chain : WatchForm.Table;
        try
        {
            address = await OpenSettings.FindNodeAsync(address, data, stop.Token);
            await NodeAccess.UseAsync(address, async node =>
            {
                await new WatchSession(address, node, FollowedOutput.Open(), Console.Error, TimeProvider.System)
                    .RunAsync(new WatchOptions(form, blocks, last), stop.Token);
                return ExitCode.Done;
            });
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Asked to stop.
        }

        return context.Stopping.IsCancellationRequested ? context.Interruption.ExitCode : ExitCode.Done;
    }
}
