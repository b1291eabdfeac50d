using Microsoft.Win32.SafeHandles;

namespace Blockchain.Cli.Verbs;

/// <summary>Keeps a client working, and able to stop, when nobody reads its output.</summary>
internal static class BlockedOutput
{
    private const int StandardError = 2;
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(2);
    private static readonly Lazy<TextWriter> Errors = new(OpenErrors);

    /// <summary>Writes to standard error without blocking standard output.</summary>
    public static void WriteError(string line) => Errors.Value.WriteLine(line);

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

    // On Unix, both console streams share one lock. A regular file does not block, and must go through the console:
    // a FileStream would keep an offset of its own and overwrite other output.
    private static TextWriter OpenErrors() => !OperatingSystem.IsWindows()
        && new FileStream(new SafeFileHandle(StandardError, ownsHandle: false), FileAccess.Write, bufferSize: 0)
            is { CanSeek: false } pipe
        ? new StreamWriter(pipe) { AutoFlush = true }
        : Console.Error;
}
