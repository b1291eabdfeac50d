using Blockchain.Client.Files;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.AccountPage;

/// <summary>A request needs the account page's client, and none is running. The message says why.</summary>
internal sealed class NotOpenException(string message) : OperationCanceledException(message);

/// <summary>The client behind the account page. It starts once there is an account, and may stop and start again while
/// the page stays.</summary>
public sealed class MemberClient(ClientOptions options, IPagePlatform platform, CancellationToken stopping)
    : IAsyncDisposable
{
    // Short, because a phone soon freezes a hidden tab, and every payer would then wait for its lease to expire.
    private const int LingerMs = 3_000;
    private const string StillOpening = "the account is still opening. Try again in a moment.";

    private readonly SemaphoreSlim _changing = new(1, 1);
    private volatile Stage? _stage;

    public ClientOptions Options => options;

    public IPagePlatform Platform => platform;

    /// <summary>Cancelled when the program stops. A claim must not be cut short because a tab was closed.</summary>
    public CancellationToken Stopping => stopping;

    /// <summary>The exit code of what has stopped the client; null if nothing has.</summary>
    public int? Failure => _stage?.Exit;

    /// <summary>The account that has stopped or failed to open; null if there is none.</summary>
    public string? StoppedName => _stage?.State.Stopped?.Name;

    /// <summary>The bank's address at the last start; null for the one that the account has stored.</summary>
    public Uri? OpenedAt { get; private set; }

    /// <summary>The running client. A request reads it once, since another tab can switch accounts.</summary>
    /// <exception cref="NotOpenException">No client is running.</exception>
    public RunningClient Host => _stage switch
    {
        { Host: { } host } => host,
        { State.Running: not null } => throw new NotOpenException(StillOpening),
        { State.Stopped: { } stopped } => throw new NotOpenException($"the account has stopped: {stopped.Detail}"),
        _ => throw new NotOpenException("no account is open."),
    };

    /// <summary>Stops the running client, runs a setup step, and opens the account that the step names. Steps never
    /// overlap. If one fails, the account that was running is opened again.</summary>
    public async Task SwitchAsync(Func<Task<(string Name, Uri? Bank)?>> step)
    {
        await _changing.WaitAsync(stopping);
        string? running = _stage?.Host?.FolderName;
        try
        {
            await StopAsync();
            if (await step() is var (name, bank))
            {
                _stage = new Stage(new PageState(Running: new RunningState(name)));
                await StartAsync(name, bank);
            }
        }
        catch (Exception) when (
            !stopping.IsCancellationRequested && LocalAccounts.In(options.DataDirectory).Contains(running))
        {
            await StartAsync(running!, OpenedAt);
            throw;
        }
        finally
        {
            _changing.Release();
        }
    }

    public Task SwitchAsync(string name, Uri? bank) =>
        SwitchAsync(() => Task.FromResult<(string, Uri?)?>((name, bank)));

    /// <summary>Runs a step on the folder of the stopped account, and opens it if the step returns true.</summary>
    /// <param name="bank">Where to open it; null for the address that it has stored.</param>
    public async Task RepairAsync(string name, Uri? bank, Func<Task<bool>> step)
    {
        await _changing.WaitAsync(stopping);
        try
        {
            if (StoppedName != name)
            {
                throw new CliException(ExitCode.Failed, "the account was closed or reopened meanwhile. Try again.");
            }

            if (await Task.Run(step))
            {
                await StartAsync(name, bank);
            }
        }
        finally
        {
            _changing.Release();
        }
    }

    /// <summary>Cancels a payment of the stopped account. Repeating it is harmless.</summary>
    public Task CancelStoredAsync(string name, TransferId id) => RepairAsync(name, null, () =>
    {
        if (_stage is not { State.Stopped: { CanCancel: true } stopped, Stored: { } stored } stage)
        {
            throw new CliException(ExitCode.Failed, "this payment cannot be canceled until the account is open.");
        }

        stored.Remove(id);
        _stage = stage with { State = new(Stopped: stopped with { Payments = stored.List() }) };
        return Task.FromResult(false);
    });

    /// <summary>Stops a client, replaces its key as <c>client new-key</c> does, and starts it again whatever the
    /// outcome. If the bank's answer is lost, the folder keeps both keys, and the start finishes the job.</summary>
    public async Task ReplaceKeyAsync(RunningClient host)
    {
        await _changing.WaitAsync(stopping);
        try
        {
            if (_stage?.Host != host)
            {
                throw new CliException(ExitCode.Failed, "the account was closed or reopened meanwhile. Try again.");
            }

            // Otherwise the treasurer would hold the account's own key, and no warning would show it.
            if (await host.Application.Accounts.OverviewAsync() is var open and not { Owner.IsManaged: false })
            {
                throw new CliException(ExitCode.Failed, open is null
                    ? StillOpening
                    : "this account is unclaimed. The operator replaces its key with 'admin reinvite'.");
            }

            if (!host.Session.BankReachable)
            {
                throw new CliException(
                    ExitCode.Unreachable, "the bank cannot be reached, so your key was not replaced. Try again later.");
            }

            await StopAsync(new Stage(new(Running: new RunningState(host.Name) { IsReplacingKey = true })));
            if (StoppedName is not null)
            {
                throw new CliException(ExitCode.Failed, "the account stopped, so your key was not replaced.");
            }

            try
            {
                await Task.Run(() => KeyReplacement.RunAsync(options.DataDirectory, host.FolderName, null, stopping));
            }
            finally
            {
                await StartAsync(host.FolderName, null);
            }
        }
        finally
        {
            _changing.Release();
        }
    }

    /// <summary>Asks the bank how far a recovery has come, and starts the client once it is complete.</summary>
    public async Task CheckRecoveryAsync()
    {
        if (_stage is not { State.Recovery: not null, Name: { } name } waiting)
        {
            return;
        }

        RecoveryStatus status = await KeyRecovery.StartAsync(options.DataDirectory, name, null, stopping);
        if (Interlocked.CompareExchange(ref _stage, waiting with { State = new(Recovery: status) }, waiting) == waiting
            && status.IsDone)
        {
            await SwitchAsync(name, null);
        }
    }

    public async Task<PageState> ReadAsync(bool isWatched, bool isLocal, CancellationToken cancel)
    {
        Stage? stage = _stage;
        try
        {
            if (stage is not { Host: { } host })
            {
                return stage?.State ?? new PageState(LocalAccounts.In(options.DataDirectory), options.Bank?.ToString());
            }

            if (host is { IsKeyUnconfirmed: true, KeyWarning: { } warning })
            {
                string folder = ClientFolder.PathOf(options.DataDirectory, host.FolderName);
                return new PageState(Stopped: new(host.FolderName, "key-unconfirmed", warning, folder));
            }

            RunningState running = await RunningStates.ReadAsync(host, isWatched, isLocal);
            return new PageState(Running: running with
            {
                HasPageMoved = platform.HasPageMoved(host.FolderName),
                PublicKey = $"{host.PublicKey}",
            });
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            // The client is stopping, and the next stage will say why.
            return stage!.State;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _changing.WaitAsync(CancellationToken.None);
        await StopAsync();
        _changing.Release();
    }

    private async Task StartAsync(string name, Uri? bank)
    {
        OpenedAt = bank;

        // Opening replays the whole chain before it first yields.
        Stage stage = _stage = await Task.Run(() => OpenAsync(name, bank));
        if (stage.Host is { } host)
        {
            _ = WatchAsync(host);
        }

        if (stage.Host?.KeyWarning is { } warning)
        {
            Console.Error.WriteLine($"warning: {warning}");
        }
    }

    private async Task<Stage> OpenAsync(string name, Uri? bank)
    {
        string folder = ClientFolder.PathOf(options.DataDirectory, name);
        if (platform.FindOtherPage(folder) is { } other)
        {
            return new Stage(new(Stopped: new(name, "elsewhere", $"{name} is already open.", folder, other)));
        }

        try
        {
            if (await FindRecoveryAsync(name, folder, bank) is { IsDone: false } recovery)
            {
                return new Stage(new(Recovery: recovery), name);
            }

            ClientOptions own = options with { Name = name, Bank = bank, Follow = true, LingerMs = LingerMs };
            RunningClient host = await platform.StartAsync(own, stopping);
            return new Stage(new(Running: new RunningState(name)), name, host);
        }
        catch (Exception fault) when (!stopping.IsCancellationRequested)
        {
            return Failed(name, fault);
        }
    }

    private async Task<RecoveryStatus?> FindRecoveryAsync(string name, string folder, Uri? bank)
    {
        try
        {
            return ClientFolder.FindIdentity(folder) is { Id: 0 }
                ? await KeyRecovery.StartAsync(options.DataDirectory, name, bank, stopping)
                : null;
        }
        catch (Exception fault) when (fault is CliException or ApiException { Status: < 500 })
        {
            // The folder may also be that of a new account. Joining finds out.
            return null;
        }
    }

    private async Task WatchAsync(RunningClient host)
    {
        ClientEvent? end;
        using (Broadcast<ClientEvent>.Listener ends = host.Session.Events.Follow(each => StopReason.Of(each) != null))
        {
            end = await ends.Reader.WaitToReadAsync() && ends.Reader.TryRead(out ClientEvent? first) ? first : null;
        }

        await _changing.WaitAsync();
        try
        {
            if (_stage?.Host == host)
            {
                await platform.CloseAsync(host);
                string name = host.FolderName;
                _stage = end is not null && StopReason.Of(end) is { } reason
                    ? Stopped(name, CauseOf(end), reason.Lines[0], reason.Exit, host)
                    : Failed(name, host.Completion.Exception?.InnerException ?? new IOException("it stopped."), host);
            }
        }
        finally
        {
            _changing.Release();
        }

        static string CauseOf(ClientEvent end) => end is ClientEvent.JoinRefused refused
            ? ProblemTypes.Of(refused.Reason)[ProblemTypes.Prefix.Length..]
            : "alarm";
    }

    private Stage Failed(string name, Exception fault, RunningClient? closed = null)
    {
        (int exit, string line) = Failures.Explain(fault);
        string cause = fault switch
        {
            IntegrityException => "damaged",
            StoreFaultException { IsOtherLedger: true } => "other-ledger",

            // A tab has no TLS pin to fail: the listener itself has named another bank's key.
            WrongKeyException when OperatingSystem.IsBrowser() => "other-ledger",
            CliException { ExitCode: ExitCode.Integrity } => "alarm",
            CliException { InnerException: ApiException refused }
                when refused.Type == ProblemTypes.Of(JoinRefusal.UpgradeRequired) => "upgrade-required",
            HttpRequestException and not WrongKeyException => "unreachable",
            _ => "failed",
        };
        return Stopped(name, cause, line, exit, closed);
    }

    private Stage Stopped(string name, string cause, string detail, int exit, RunningClient? closed)
    {
        Console.Error.WriteLine($"{CliException.Prefix}{detail}");
        string folder = ClientFolder.PathOf(options.DataDirectory, name);
        StoredPayments stored = new(folder, closed?.Folder.Ledger, closed?.Folder.Intents.Unsettled ?? []);
        StoppedState stopped = new(name, cause, detail, folder)
        {
            Payments = stored.List(),
            Balance = closed is { Session.UnfinishedDownload: null, Folder: var own }
                ? own.Ledger.Find(own.Identity.Id)?.Balance.ToString()
                : null,
        };
        return new Stage(new PageState(Stopped: stopped), name, Exit: exit, Stored: stored);
    }

    private async Task StopAsync(Stage? next = null)
    {
        if (Interlocked.Exchange(ref _stage, next)?.Host is { } host)
        {
            await host.LeaveAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await platform.CloseAsync(host);
            if (host.Completion.Exception?.InnerException is StoreFaultException fault)
            {
                // Pending transfers may be lost. This also prints the error, in case another stage follows.
                _stage = Failed(host.FolderName, fault, host);
            }
        }
    }

    private sealed record Stage(
        PageState State, string? Name = null, RunningClient? Host = null, int? Exit = null,
        StoredPayments? Stored = null);
}
