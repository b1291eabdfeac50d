using System.CommandLine;
using System.Net;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting.AccountPage;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Client.Service;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Pages;

namespace Blockchain.Cli.Verbs;

/// <summary><c>client --web</c>: the account page.</summary>
internal sealed class WebOptions
{
    private const int UsualPort = 8070;

    private readonly Option<bool> _web = new("--web")
    {
        Description = "Run as a follower, and use the account in a browser on this machine.",
    };

    private readonly Setting<int> _port = new(
        "--web-port", "Port of that page. Without it, the last port is tried, then the default, then a free one.",
        "PORT", $"{UsualPort}", Texts.Port);

    private readonly Option<bool> _noBrowser = Browser.Option();

    public IReadOnlyList<Symbol> Symbols => [_web, _port.Option, _noBrowser];

    /// <summary>Reads the options; null without <c>--web</c>.</summary>
    public Request? Read(VerbContext context, ClientManner manner)
    {
        SettingsReader reader = context.Settings;
        Request request = new(reader.Read(_port), reader.IsGiven(_port), !reader.Read(_noBrowser));
        bool isWeb = reader.Read(_web);
        if (isWeb && manner is { Commands: not null } or { Stay: true } or { Json: true } or { WithParent: true })
        {
            reader.Fault("--web cannot be used with -c, --stay, --json or --with-parent.");
        }

        if (!isWeb && (!request.OpensBrowser || context.Parsed.GetResult(_port.Option) is { Implicit: false }))
        {
            reader.Fault("--web-port and --no-browser need --web.");
        }

        return isWeb ? request : null;
    }

    /// <summary>Serves the page until a signal, or until the member quits there.</summary>
    public static async Task<int> RunAsync(Request request, ClientOptions options, VerbContext context)
    {
        // With --bank, the only account here may be at another bank.
        (string data, bool isPlain) = (options.DataDirectory, options is { Name: null, Bank: null });
        string? name = options.Name ?? (isPlain && LocalAccounts.In(data) is [var only] ? only : null);
        string shared = Path.Combine(data, "web");
        RunningAddress? running = (name is null ? null : RunningAddress.Find(ClientFolder.PathOf(data, name)))
            ?? (isPlain ? RunningAddress.Find(shared) : null);
        if (running?.Page is { } open)
        {
            Show(new Uri(open), request, "It is already running in another window.");
            return ExitCode.Done;
        }

        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(context.Stopping);
        using Logs logs = new(context.LogLevel, interactive: false) { AsJson = context.IsLogJson };
        ProgramPlatform platform = new(data, logs);
        await using MemberClient client = new(options, platform, stop.Token);
        int[] ports = request.IsPortFixed ? [request.Port] : new PagePorts(data).Candidates(name, request.Port);
        await using (MemberServer server = await ListenAsync(client, ports, () => _ = stop.CancelAsync(), stop.Token))
        {
            platform.Page = server.Address;
            using FolderLock? published = TryPublish(shared, server.Address);
            Task opening = name is null ? Task.CompletedTask : client.SwitchAsync(name, options.Bank);
            Show(server.Address, request, "Keep this window open while you use it. Press Ctrl-C to stop.");
            await Task.WhenAll(opening, Task.Delay(Timeout.Infinite, stop.Token))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        // Stopping clears an earlier failure, and may itself fail.
        int? earlier = client.Failure;
        await client.DisposeAsync();
        return earlier ?? client.Failure ?? context.Interruption.ExitCode;
    }

    private static async Task<MemberServer> ListenAsync(
        MemberClient client, int[] ports, Action quit, CancellationToken cancel)
    {
        if (ports.Length > 1 && PortProbe.IsBusy(new IPEndPoint(IPAddress.Loopback, ports[0])))
        {
            return await ListenAsync(client, ports[1..], quit, cancel);
        }

        try
        {
            return await MemberServer.StartAsync(client, ports[0], quit, cancel);
        }
        catch (ListenFaultException) when (ports.Length > 1)
        {
            return await ListenAsync(client, ports[1..], quit, cancel);
        }
    }

    // Lets a second launch find the first page of a data folder, even while that page has no account open.
    private static FolderLock? TryPublish(string folder, Uri page)
    {
        FolderLock? held = null;
        try
        {
            held = FolderLock.Take(folder);
            RunningAddress.Write(folder, page, page);
        }
        catch (StoreFaultException error) when (FolderLock.IsConflict(folder, error))
        {
            // Another page is the first.
        }

        return held;
    }

    private static void Show(Uri page, Request request, string remark)
    {
        Console.Out.WriteLine($"Your account page: {page}");
        Console.Out.WriteLine(remark);
        if (request.OpensBrowser && Browser.HasDesktop)
        {
            Browser.Open(PageKey.WithTicket(page, TimeProvider.System));
        }
    }

    internal sealed record Request(int Port, bool IsPortFixed, bool OpensBrowser);
}
