using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Hosting;

namespace Blockchain.Hosting.Http;

/// <summary>A web application around one loop. When the loop ends, the application does, and the other way round.
/// </summary>
public abstract class LoopHost(WebApplication app, BackgroundService loop) : IAsyncDisposable
{
    private bool _disposed;

    /// <summary>Where the host listens, once it does: http://127.0.0.1:8000.</summary>
    public Uri Address { get; protected set; } = new("http://127.0.0.1");

    /// <summary>Runs until told to stop or until the loop cannot go on, then stops.</summary>
    /// <exception cref="Infrastructure.Files.StoreFaultException">The disk failed.</exception>
    /// <exception cref="Core.Bytes.InvariantException">The program contradicts itself.</exception>
    public async Task WaitAsync(CancellationToken stop)
    {
        await using CancellationTokenRegistration registration = stop.Register(app.Lifetime.StopApplication);
        try
        {
            await loop.ExecuteTask!;
        }
        finally
        {
            // What ended the loop must not be hidden by what happens afterwards.
            await app.StopAsync(CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Stops: what was taken becomes durable, connections and store are closed.</summary>
    public async Task StopAsync()
    {
        app.Lifetime.StopApplication();
        if (loop.ExecuteTask is not null)
        {
            await WaitAsync(CancellationToken.None);
        }
    }

    /// <inheritdoc/>
    public virtual async ValueTask DisposeAsync()
    {
        if (!_disposed)
        {
            _disposed = true;

            // The loop's fault, if any, was for the one who waited for it.
            await StopAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await app.DisposeAsync();
        }
    }

    /// <summary>Completes when the loop has begun; fails with what ended it before.</summary>
    protected async Task UntilAsync(Task begun, CancellationToken cancel) =>
        await await Task.WhenAny(loop.ExecuteTask!, begun).WaitAsync(cancel);
}
