using Blockchain.Cli.Demo;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Loop;
using Command = System.CommandLine.Command;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain client</c>: one client, with a prompt, with commands, or as a service.</summary>
public static class ClientVerb
{
    private const string Examples = """
        blockchain client --name alice
        blockchain client --web
        blockchain client --name alice -c "transfer 2 5.00; balance"
        blockchain client --name alice --json < commands.txt
        """;

    // A bank that misses the leave removes the client a second after its link closes.
    private static readonly TimeSpan QuickLeaveTimeout = TimeSpan.FromMilliseconds(300);

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        ClientSettings settings = new();
        ClaimOptions claim = new();
        WebOptions web = new();
        Setting<bool> jsonLog = CommonSettings.JsonLog();
        Command client = Verb.Create(
            "client",
            "Runs a client: an interactive prompt at a terminal, otherwise the commands from -c or standard input.",
            Examples,
            [.. settings.Symbols, .. claim.Symbols, .. web.Symbols, jsonLog.Option],
            context => RunAsync(context with { IsLogJson = context.Settings.Read(jsonLog) }, settings, claim, web));
        client.Subcommands.Add(NewKeyVerb.Create());
        client.Subcommands.Add(RecoverVerb.Create());
        client.Subcommands.Add(RejoinVerb.Create());
        return client.Writes(parsed => settings.MayOrder(parsed) || claim.IsClaim(parsed));
    }

    /// <summary>If the script also pays, the claim's outcome must not pass for that of its payment.</summary>
    private static async Task<(ClientOptions, ClientManner)> ClaimAsync(
        ClaimOptions.Request request, ClientOptions options, ClientManner manner, VerbContext context)
    {
        WriteAttempt claim = context.Attempt;
        if (!ClientScript.HasOrder(manner.Commands))
        {
            return await ClaimOptions.RunAsync(request, options, manner, claim, context.Stopping);
        }

        // "applied" would skip the payment, and after "not-applied" a script might discard the only key.
        context.Command.CurrentAttempt = () => claim.Outcome == WriteOutcome.Applied ? Unfinished() : claim;
        (options, manner) = await ClaimOptions.RunAsync(request, options, manner, claim, context.Stopping);
        WriteAttempt payment = new();
        context.Command.CurrentAttempt = () => payment;
        return (options, manner);

        WriteAttempt Unfinished()
        {
            WriteAttempt whole = new() { Advice = claim.Advice };
            whole.Begin();
            return whole;
        }
    }

    private static async Task<int> RunAsync(
        VerbContext context, ClientSettings settings, ClaimOptions claim, WebOptions web)
    {
        ClientOptions options = settings.Read(context.Settings);
        ClientManner manner = settings.ReadManner(context.Settings);
        ClaimOptions.Request? request = claim.Read(context.Settings, options);
        WebOptions.Request? page = web.Read(context, manner);
        context.Settings.ThrowIfFaulty();
        if (request is not null)
        {
            (options, manner) = await ClaimAsync(request, options, manner, context);
        }
        else if (options.Name is not null && !manner.WithParent)
        {
            NameNotice.WarnIfMistyped(options.DataDirectory, options.Name);
            manner = manner with { AnnouncesAccount = true };
        }

        if (page is not null || manner.IsAttended || manner.Stay)
        {
            // A failure of a long-running client does not concern its claim.
            context.Command.CurrentAttempt = static () => null;
        }

        if (page is not null)
        {
            return await WebOptions.RunAsync(page, options, context);
        }

        if (manner.IsAttended && options is { Name: null, Bank: { } bank } && Pin.Of(bank) is not null)
        {
            AccountChoice choice = new(options.DataDirectory, bank, context.Stopping);
            options = options with { Name = await choice.AskAsync() };
        }

        if (options.Delays.Peers.Any(each => each.Peer.Equals(options.Name, StringComparison.OrdinalIgnoreCase)))
        {
            Console.Error.WriteLine($"warning: --delay names {options.Name}, but only incoming messages are delayed.");
        }

        return await RunAsync(options with { LetteredName = manner.IsAttended }, manner, context);
    }

    /// <summary>Runs a client until its user or a signal ends it.</summary>
    /// <returns>The exit code.</returns>
    internal static async Task<int> RunAsync(ClientOptions options, ClientManner manner, VerbContext context)
    {
        if (manner is { IsInteractive: false, Stay: false })
        {
            using ClientScript script = new(manner, context);
            return await script.RunAsync(
                options, async own => (await RunOnceAsync(own, manner, context, script)).ExitCode, context.Stopping);
        }

        (int exitCode, ClientOptions resumed) = await RunOnceAsync(options, manner, context);
        while (exitCode == PromptSession.Suspended && !OperatingSystem.IsWindows())
        {
            Suspension.Suspend();
            (exitCode, resumed) = await RunOnceAsync(resumed, manner, context);
        }

        return exitCode;
    }

    /// <returns>The exit code, and the options that resume this client as its user left it.</returns>
    private static async Task<(int ExitCode, ClientOptions Resumed)> RunOnceAsync(
        ClientOptions options, ClientManner manner, VerbContext context, ClientScript? script = null)
    {
        using Logs logs = new(context.LogLevel, manner.IsInteractive) { AsJson = context.IsLogJson };
        await using ClientHost host = await ClientHost.StartAsync(
            options, (logging, folder) => logs.Configure(logging, ClientHost.LogPathOf(folder)), context.Stopping);
        await manner.Started(host.Session);
        if (host.Running.KeyWarning is { } warning)
        {
            Console.Error.WriteLine($"warning: {warning}");
        }

        // Whatever the user of the client waits for, the wait ends when the client does.
        using CancellationTokenSource ended = CancellationTokenSource.CreateLinkedTokenSource(context.Stopping);
        _ = host.Completion.ContinueWith(
            _ => ended.CancelAsync(), CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        if (options.Name is null && !Console.IsErrorRedirected)
        {
            Console.Error.WriteLine($"This is a new account. To use it again, add --name {host.Name}");
        }
        else if (manner.AnnouncesAccount && !host.Running.HadAccount)
        {
            // An older key is that of a failed first attempt, or of a recovery.
            Console.Error.WriteLine(host.Running.IsNew
                ? $"Asking the bank for a new account named {host.Name}."
                : $"This key has not joined yet. If the name is free, it gets a new account named {host.Name}.");
        }

        Task tracing = manner.IsInteractive
            ? Task.CompletedTask
            : host.Service.Trace.PrintAsync(Console.Error.WriteLine, CancellationToken.None);
        int? result = await BlockedOutput.RunAsync(
            () => manner.Stay
                ? StayAsync(host, manner, ended.Token)
                : script?.RunOnAsync(host.Session, ended.Token)
                    ?? PromptAsync(host.Session, Path.Combine(options.DataDirectory, "history"), ended.Token),
            context.Stopping);
        int exitCode = result ?? ExitCode.Interrupted;

        // A script finishes the commands that other scripts have sent it. A person who quits is not kept waiting.
        Task served = host.Commands.CloseAsync();
        if (script is not null && !manner.WithParent)
        {
            await served.WaitAsync(ended.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (host.Completion.IsFaulted)
        {
            await host.Completion;
        }

        if (manner.IsInteractive || context.Stopping.IsCancellationRequested)
        {
            host.Service.LeaveTimeout = QuickLeaveTimeout;
        }

        await (result is null || (manner.IsThrowaway && exitCode != PromptSession.Suspended)
            ? host.LeaveAsync()
            : LeaveAsync(host, manner, exitCode, context.Stopping.IsCancellationRequested));
        await tracing.WaitAsync(context.Stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        bool interruptedService = manner.Stay && context.Stopping.IsCancellationRequested;
        ClientOptions resumed =
            options with { Name = host.Name, Trace = host.Service.Trace.IsOn, Delays = host.Service.Delays.Delays };
        return (interruptedService ? context.Interruption.ExitCode : exitCode, resumed);
    }

    private static async Task LeaveAsync(ClientHost host, ClientManner manner, int exitCode, bool isHurried)
    {
        Farewell farewell = new(
            host.Session, TimeProvider.System,
            manner.IsInteractive ? Console.Error.WriteParagraph : Console.Error.WriteLine);
        if (manner.IsInteractive && !isHurried)
        {
            await farewell.WaitAsync();
        }

        // A command that waited in vain has said what it kept, and a service has nobody to tell.
        bool isSaid = exitCode == ExitCode.Unreachable || manner.Stay;
        try
        {
            await host.LeaveAsync(isSaid ? null : farewell.TellAsync);
        }
        catch (IOException)
        {
            // The terminal is closed: the next start tells it.
            await host.LeaveAsync();
        }
    }

    private static async Task<int> PromptAsync(
        IClientSession session, string historyPath, CancellationToken cancellation)
    {
        using ConsoleTerminal terminal = new();
        using PromptSession prompt = new(session, terminal, historyPath, TimeProvider.System);
        return await prompt.RunAsync(cancellation);
    }

    /// <summary>Keeps the chain and takes part in the agreement until told to stop.</summary>
    private static async Task<int> StayAsync(ClientHost host, ClientManner manner, CancellationToken cancellation)
    {
        using Broadcast<ClientEvent>.Listener events = host.Session.Events.Follow(IsReported);
        string address = host.Address.GetLeftPart(UriPartial.Authority);
        string name = host.Name;
        Console.Out.WriteLine(manner.Json
            ? $"{{\"event\":\"listening\",\"address\":\"{address}\",\"name\":\"{name}\"}}"
            : $"client {name} at {address}");
        try
        {
            await foreach (ClientEvent happened in events.Reader.ReadAllAsync(cancellation))
            {
                await JudgeAsync(happened, host.Session, manner);
            }
        }
        catch (OperationCanceledException)
        {
            // Asked to stop, or the client has ended: whoever started it says why.
        }

        return ExitCode.Done;
    }

    // Every other event would wake a thread for nothing, several times per transfer.
    private static bool IsReported(ClientEvent happened) => StopReason.Of(happened) is not null || happened
        is ClientEvent.Installed or ClientEvent.Following or ClientEvent.BankUnreachable or ClientEvent.Held;

    /// <summary>A service has nobody who could do something about these; whoever starts it shall see its end.</summary>
    private static async Task JudgeAsync(ClientEvent happened, IClientSession session, ClientManner manner)
    {
        bool asJson = manner.Json;
        if ((asJson ? StopReason.Of(happened) : StopReason.Of(happened, session)) is { } stopped)
        {
            bool isSuspended =
                happened is ClientEvent.JoinRefused { Reason: JoinRefusal.Suspended or JoinRefusal.Revoked };
            throw new CliException(isSuspended ? manner.SuspendedExit : stopped.Exit, stopped.Lines[0]);
        }

        switch (happened)
        {
            case ClientEvent.Installed { View: var view } when asJson:
                string members = string.Join(',', view.Members.Select(member => member.Id));
                Console.Out.WriteLine($"{{\"event\":\"view\",\"epoch\":{view.Epoch},\"members\":[{members}]}}");
                break;
            case ClientEvent.Following { Epoch: var epoch } when asJson:
                Console.Out.WriteLine($"{{\"event\":\"following\",\"epoch\":{epoch}}}");
                break;
            case ClientEvent.Installed or ClientEvent.Following:
                Console.Out.WriteLine((await session.NamesAsync()).Of(happened));
                break;
            case ClientEvent.Held { State: var state }:
                Console.Error.WriteLine($"{Wording.Numbers.Of(happened)} {HeldText.Commands(state)}");
                break;
            case ClientEvent.BankUnreachable:
                Console.Error.WriteLine(Wording.Numbers.Of(happened));
                break;
        }
    }
}
