using Blockchain.Client.Service;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Application;

/// <summary>The pause between two looks at a client, which an event ends early. Create it before the first look, so
/// that it misses none.</summary>
public sealed class Lookout(IClientSession session, TimeProvider time, Func<ClientEvent, bool> isNews) : IDisposable
{
    private readonly Broadcast<ClientEvent>.Listener _listener = session.Events.Follow(isNews);
    private Task? _news;

    /// <summary>Whether the client has become a participant or a follower.</summary>
    public static bool IsJoin(ClientEvent happened) => happened is ClientEvent.Installed or ClientEvent.Following;

    /// <summary>Whether a transfer is no longer pending.</summary>
    public static bool IsOutcome(ClientEvent happened) =>
        happened is ClientEvent.Settled or ClientEvent.Rejected or ClientEvent.Held;

    /// <summary>Completes when there has been news since the last pause, or the time is up.</summary>
    public async Task PauseAsync(TimeSpan atMost, CancellationToken cancellation)
    {
        _news ??= NextAsync();
        await _news.WaitAsync(atMost, time, cancellation)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        cancellation.ThrowIfCancellationRequested();
        while (_listener.Reader.TryRead(out _))
        {
        }

        _news = _news.IsCompleted ? null : _news;
    }

    /// <inheritdoc/>
    public void Dispose() => _listener.Dispose();

    // A listener that has ended has no more news, and must not turn the pauses into a busy loop.
    private async Task NextAsync()
    {
        if (!await _listener.Reader.WaitToReadAsync())
        {
            await new TaskCompletionSource().Task;
        }
    }
}
