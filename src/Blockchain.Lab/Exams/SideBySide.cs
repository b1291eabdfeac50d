namespace Blockchain.Lab.Exams;

/// <summary>Runs work that blocks on as many threads as there are cores.</summary>
public static class SideBySide
{
    /// <summary>Yields the result for each index in order, as soon as it and those before it are known. After a
    /// fault or the end of the enumeration, no more are begun, and those under way are waited for.</summary>
    public static IEnumerable<T> Run<T>(int count, Func<int, T> work, CancellationToken cancel)
    {
        TaskCompletionSource<T>[] results = [.. Enumerable.Range(0, count).Select(_ => new TaskCompletionSource<T>())];
        int begun = 0;
        Task[] workers =
        [
            .. Enumerable.Range(0, Math.Min(count, Environment.ProcessorCount)).Select(_ => Task.Factory.StartNew(
                Work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)),
        ];
        try
        {
            foreach (TaskCompletionSource<T> result in results)
            {
                cancel.ThrowIfCancellationRequested();
                yield return result.Task.WaitAsync(cancel).GetAwaiter().GetResult();
            }
        }
        finally
        {
            BeginNoMore();
            Task.WaitAll(workers, CancellationToken.None);
        }

        void BeginNoMore() => Volatile.Write(ref begun, count);

        void Work()
        {
            while (!cancel.IsCancellationRequested && Interlocked.Increment(ref begun) - 1 is var i && i < count)
            {
                try
                {
                    results[i].SetResult(work(i));
                }
                catch (Exception fault)
                {
                    BeginNoMore();
                    results[i].SetException(fault);
                }
            }
        }
    }
}
