using Blockchain.Infrastructure.Files;

namespace Blockchain.Open.Applications.Nodes;

/// <summary>The node that a command uses on this machine: one that runs, else one of its own, also when the one before
/// has ended.</summary>
/// <param name="find">Finds one that runs; null when none does.</param>
internal sealed class NodeAtHand(
    Func<CancellationToken, Task<Uri?>> find, Func<CancellationToken, Task<LocalNode>> start) : IAsyncDisposable
{
    private const int Attempts = 20;
    private static readonly TimeSpan TryAgain = TimeSpan.FromMilliseconds(250);
    private LocalNode? _own;

    /// <summary>Where it is.</summary>
    /// <exception cref="StoreFaultException">The data folder cannot be used.</exception>
    public async Task<Uri> FindAsync(CancellationToken cancellation)
    {
        for (int attempt = 1; ; attempt++)
        {
            if (await find(cancellation) is { } found)
            {
                return found;
            }

            try
            {
                _own = await start(cancellation);
                return _own.Host.Address;
            }
            catch (StoreFaultException) when (attempt < Attempts)
            {
                // Another command was first with the folder, and its node listens in a moment.
                await Task.Delay(TryAgain, cancellation);
            }
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _own?.DisposeAsync() ?? ValueTask.CompletedTask;
}
