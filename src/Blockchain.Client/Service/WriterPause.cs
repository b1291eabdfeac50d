namespace Blockchain.Client.Service;

/// <summary>Lets a writer collect what nobody is waiting for, so that a stream of payments does not wake it for each.
/// A tab never pauses, because it can be frozen at any moment.</summary>
internal sealed class WriterPause
{
    private static readonly TimeSpan Length = TimeSpan.FromMilliseconds(20);

    private volatile TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Ends this pause or the next. Call it after queuing work that cannot wait.</summary>
    public void End() => _ended.TrySetResult();

    /// <summary>Only the writer calls this, before it takes its work.</summary>
    public async Task WaitAsync()
    {
        if (OperatingSystem.IsBrowser())
        {
            return;
        }

        await _ended.Task.WaitAsync(Length).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_ended.Task.IsCompleted)
        {
            _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }
}
