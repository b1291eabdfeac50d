using System.Diagnostics;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;

namespace Blockchain.Benchmarks.Backups;

/// <summary>What <c>bank --backup</c> needs for a ledger: for its first backup, for a later one, and on disk.</summary>
internal sealed record AutomaticTimes(TimeSpan First, TimeSpan Later, long Bytes)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromHours(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Runs the bank of a data folder until it has taken two backups.</summary>
    public static async Task<AutomaticTimes> MeasureAsync(string data, CancellationToken cancel)
    {
        string folder = Directory.CreateDirectory(Path.Combine(data, "automatic")).FullName;
        await using ChildProcess bank = Checkout.Own.Start(
            "a bank", "bank", "--with-parent", "--json", "--listen", "127.0.0.1:0", "--data", data, "--backup", folder);
        await bank.ReadAsync(Timeout, cancel);
        TimeSpan first = await TimeAsync(1);

        // A change of the treasurer's payers causes a backup, and leaves the ledger as it is.
        string treasurer = Directory.CreateDirectory(Path.Combine(data, "treasurer")).FullName;
        await File.WriteAllTextAsync(Path.Combine(treasurer, "downloads.json"), "{}", cancel);
        TimeSpan later = await TimeAsync(2);
        return new(first, later, Finished()[0].GetFiles().Sum(file => file.Length));

        DirectoryInfo[] Finished() => new DirectoryInfo(folder).GetDirectories("0*");

        async Task<TimeSpan> TimeAsync(int number)
        {
            await UntilAsync(() => Directory.Exists(Path.Combine(folder, "unfinished.tmp")) || IsDone());
            long start = Stopwatch.GetTimestamp();
            await UntilAsync(IsDone);
            return Stopwatch.GetElapsedTime(start);

            bool IsDone() => Finished().Length >= number;
        }

        async Task UntilAsync(Func<bool> holds)
        {
            using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            limit.CancelAfter(Timeout);
            while (!holds())
            {
                await Task.Delay(PollInterval, limit.Token);
            }
        }
    }
}
