using System.CommandLine;
using System.Net;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Web;
using Microsoft.Extensions.Logging;

namespace Blockchain.Open.Applications.Verbs;

/// <summary><c>blockchain tracker</c>: tells the nodes of a network of one another.</summary>
public static class TrackerVerb
{
    private const string LogName = "tracker.log";

    private static readonly Setting<IPEndPoint> Listen = new(
        "--listen", "Address and port to listen on; port 0 picks a free port.", "ADDRESS", "127.0.0.1:7000",
        Texts.Endpoint);

    private static readonly Setting<string[]> AllowHost = CommonSettings.AllowHost();

    private static readonly Setting<string> Advertise = new(
        "--advertise", "Host name that nodes use to reach the tracker.", "HOST", null, Texts.Host);

    private static readonly Setting<TimeSpan> Silence = new(
        "--silence", "Heartbeat timeout after which a node is removed.", "DURATION", "10s", Texts.PositiveDuration);

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Setting<string> data = CommonSettings.Data();
        Option<bool> allowRemote = CommonSettings.AllowRemote();
        Option<bool> json = CommonSettings.Json();
        Option<bool> withParent = CommonSettings.WithParent();
        Option<bool> quiet = OpenSettings.Quiet();
        return Verb.Create(
            "tracker",
            "Runs a tracker, through which nodes discover their peers.",
            "blockchain tracker\nblockchain tracker --listen 127.0.0.1:7001 --silence 5s",
            [
                Listen.Option, Advertise.Option, AllowHost.Option, Silence.Option, data.Option, allowRemote, quiet,
                json, withParent,
            ],
            context => RunAsync(context, data, allowRemote, quiet, json, withParent));
    }

    private static async Task<int> RunAsync(
        VerbContext context,
        Setting<string> data,
        Option<bool> allowRemote,
        Option<bool> quiet,
        Option<bool> json,
        Option<bool> withParent)
    {
        TrackerOptions options = new()
        {
            Listen = context.Settings.Read(Listen)?.ToString() ?? string.Empty,
            Advertise = context.Settings.Read(Advertise),
            AllowedHosts = context.Settings.Read(AllowHost) ?? [],
            Silence = context.Settings.Read(Silence),
            AllowRemote = context.Settings.Read(allowRemote),
        };
        string folder = Path.Combine(DataFolders.Find(context.Settings.Read(data)).Root, "tracker");
        bool asJson = context.Settings.Read(json);
        bool isQuiet = context.Settings.Read(quiet) || asJson;
        bool ends = context.Settings.Read(withParent);
        context.Settings.ThrowIfFaulty();

        using Logs logs = new(context.LogLevel, interactive: false)
        {
            Spoken = isQuiet ? LogLevel.Warning : LogLevel.Information,
        };
        await using TrackerHost host = TrackerHost.Build(
            options, logging => logs.Configure(logging, Path.Combine(folder, LogName)));
        await host.StartAsync(context.Stopping);
        string at = host.Address.GetLeftPart(UriPartial.Authority);
        Console.Out.WriteLine(asJson
            ? $"{{\"event\":\"listening\",\"address\":\"{at}\"}}"
            : $"tracker at {at}");
        Console.Out.Flush();
        Task running = host.WaitAsync(context.Stopping);
        await (ends ? Task.WhenAny(running, ParentWatch.StartAsync()) : running);
        return context.Stopping.IsCancellationRequested ? context.Interruption.ExitCode : ExitCode.Done;
    }
}
