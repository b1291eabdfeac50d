using Blockchain.Benchmarks.Network;

namespace Blockchain.Benchmarks;

/// <summary>Gives a benchmark a data folder of its own, and deletes it afterward.</summary>
internal static class ScratchFolder
{
    public static async Task<int> UseAsync(BenchOptions options, Func<BenchOptions, Task<int>> measure)
    {
        string path = Path.Combine(Path.GetFullPath(options.Data), $"blockchain-bench-{Environment.ProcessId}");
        Directory.CreateDirectory(path);
        try
        {
            return await measure(options with { Data = path });
        }
        finally
        {
            Directory.Delete(path, recursive: true);
        }
    }
}
