namespace Blockchain.Cli.Verbs;

/// <summary>Lets a signal stop a client when nobody reads its output.</summary>
internal static class BlockedOutput
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>Runs a task that writes to the console, where a blocked write cannot be canceled.</summary>
    /// <returns>Its result; null if it did not end soon after <paramref name="stopping"/>.</returns>
    public static async Task<int?> RunAsync(Func<Task<int>> run, CancellationToken stopping)
    {
        Task<int> running = Task.Run(run, CancellationToken.None);
        await ((Task)running).WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await ((Task)running).WaitAsync(StopTimeout, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return running.IsCompleted ? await running : null;
    }
}
