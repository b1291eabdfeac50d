namespace Blockchain.Client.Application;

/// <summary>Orders the operations that share an idempotency key, and lets all others run concurrently. An operation
/// queues for all of its keys at once, so two batches cannot deadlock.</summary>
public sealed class KeyLocks
{
    private readonly Dictionary<string, Task> _last = [];

    /// <param name="keys">Empty keys are ignored.</param>
    public async Task<IDisposable> AcquireAsync(IEnumerable<string> keys)
    {
        Lease lease = new(_last, [.. keys.Where(key => key.Length > 0)]);
        await Task.WhenAll(lease.Enqueue());
        return lease;
    }

    private sealed class Lease(Dictionary<string, Task> last, HashSet<string> keys) : IDisposable
    {
        private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <returns>The releases to wait for.</returns>
        public HashSet<Task> Enqueue()
        {
            HashSet<Task> earlier = [];
            lock (last)
            {
                foreach (string key in keys)
                {
                    earlier.Add(last.GetValueOrDefault(key, Task.CompletedTask));
                    last[key] = _released.Task;
                }
            }

            return earlier;
        }

        public void Dispose()
        {
            lock (last)
            {
                foreach (string key in keys.Where(key => last.GetValueOrDefault(key) == _released.Task))
                {
                    last.Remove(key);
                }
            }

            _released.TrySetResult();
        }
    }
}
