using System.Runtime.ExceptionServices;
using System.Text.Json.Serialization;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Lectures;
using Blockchain.Client.Links;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Loop;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Blockchain.Client;

/// <summary>Starts and stops a client in any host that has its <see cref="ClientParts"/>.</summary>
public sealed class RunningClient : IAsyncDisposable
{
    private readonly IHost _host;
    private readonly IHostApplicationLifetime _lifetime;
    private readonly ClientFolder _folder;
    private readonly Lazy<AlgorithmView> _algorithmView;
    private readonly Lazy<ClassView> _classView;

    private RunningClient(IHost host, ClientFolder folder)
    {
        (_host, _folder, HadAccount) = (host, folder, folder.Identity.Id > 0);
        _lifetime = Services.GetRequiredService<IHostApplicationLifetime>();
        Session = Services.GetRequiredService<ClientService>();
        Application = Services.GetRequiredService<ClientApplication>();
        _algorithmView = new(() => new(Application));
        _classView = new(() => new(Session, Application, AlgorithmView, Services.GetRequiredService<BankCalls>()));

        // A web server waits for open event streams, so they must end first.
        _lifetime.ApplicationStopping.Register(Session.Events.Complete);
        Completion = RunAsync();
    }

    public event Action? Disposing;

    public IServiceProvider Services => _host.Services;

    public ClientService Session { get; }

    public ClientApplication Application { get; }

    /// <summary>The Algorithm screen, which all pages of this client share. It is created on first use.</summary>
    public AlgorithmView AlgorithmView => _algorithmView.Value;

    /// <summary>The class screen, which all pages of this client share. It is created on first use.</summary>
    public ClassView ClassView => _classView.Value;

    public string Name => _folder.Identity.Name;

    /// <summary>Completes when the client has stopped, and fails with the error that stopped it.</summary>
    public Task Completion { get; }

    /// <summary>What selects this client in its data directory. It differs from the name if the user has renamed the
    /// folder.</summary>
    public string FolderName => Path.GetFileName(_folder.Path);

    /// <summary>Only the event loop may read its chain and intent log, until the client is disposed of.</summary>
    public ClientFolder Folder => _folder;

    public PublicKey PublicKey => _folder.Keys.PublicKey;

    /// <summary>Whether this run has made its key.</summary>
    public bool IsNew => _folder.IsNew;

    /// <summary>Whether it had joined its bank before this run.</summary>
    public bool HadAccount { get; }

    /// <summary>Whether it runs with a new key that the bank has not accepted yet.</summary>
    public bool IsKeyUnconfirmed => _folder.HasNextKeys;

    /// <summary>Why the start did not finish an interrupted key rotation; null if it did, or there was none.</summary>
    public string? KeyWarning { get; private init; }

    /// <summary>The bank, called with this account's key.</summary>
    public Infrastructure.Http.IBankApi Bank => Services.GetRequiredService<BankCalls>().Bank;

    /// <inheritdoc cref="BankCalls.Connect"/>
    public T ConnectBank<T>(JsonSerializerContext types) =>
        Services.GetRequiredService<BankCalls>().Connect<T>(types);

    /// <summary>Takes ownership of the folder, even if the start fails.</summary>
    /// <param name="start">Starts the host, and returns its endpoint for peers; empty for none.</param>
    public static async Task<RunningClient> StartAsync<THost>(
        ClientFolder folder, Func<THost> build, Func<THost, Task<string>> start, CancellationToken cancel)
        where THost : class, IHost
    {
        THost? host = null;
        try
        {
            string? warning = folder.HasNextKeys
                ? await KeyRotation.ResumeAsync(folder, cancel).ConfigureAwait(false)
                : null;
            host = build();
            string endpoint = await start(host).ConfigureAwait(false);
            RunningClient running = new(host, folder) { KeyWarning = warning };
            running.Session.Begin(endpoint);
            _ = running.Application.CarryOverAsync(running._lifetime.ApplicationStopping);
            return running;
        }
        catch
        {
            if (host is IAsyncDisposable built)
            {
                await built.DisposeAsync().ConfigureAwait(false);
            }

            folder.Dispose();
            throw;
        }
    }

    /// <summary>Leaves the view, runs <paramref name="last"/>, and stops.</summary>
    public async Task LeaveAsync(Func<Task>? last = null)
    {
        try
        {
            await Session.LeaveAsync().ConfigureAwait(false);
            await (last?.Invoke() ?? Task.CompletedTask).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // It has stopped already.
        }

        _lifetime.StopApplication();
        await Completion.ConfigureAwait(false);
    }

    /// <summary>Stops without leaving the view. It is idempotent.</summary>
    public async ValueTask DisposeAsync()
    {
        Disposing?.Invoke();
        if (_classView.IsValueCreated)
        {
            ClassView.Dispose();
        }

        _lifetime.StopApplication();
        await Completion.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await ((IAsyncDisposable)_host).DisposeAsync().ConfigureAwait(false);

        // A late listener first gets the event that stopped the client.
        using Broadcast<ClientEvent>.Listener told = Session.Events.Follow();
        bool isTaken = told.Reader.TryRead(out ClientEvent? first)
            && first is ClientEvent.JoinRefused { Reason: JoinRefusal.NameTaken };

        // No bank can have opened an account for a key that was never sent.
        if (_folder.IsNew && (isTaken || Session is { HasSentJoin: false, Namesake: not null }))
        {
            _folder.Discard();
        }
        else
        {
            _folder.Dispose();
        }
    }

    /// <summary>Runs until the client is told to stop, or a part of it fails.</summary>
    private async Task RunAsync()
    {
        await _host.WaitForShutdownAsync(CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Task parts = Task.WhenAll(Services.GetServices<IHostedService>().OfType<BackgroundService>()
            .Select(static part => part.ExecuteTask ?? Task.CompletedTask));
        await parts.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (parts.Exception is { } faults)
        {
            ExceptionDispatchInfo.Throw(faults.InnerExceptions[0]);
        }
    }
}
