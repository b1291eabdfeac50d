using System.Globalization;

namespace Blockchain.Benchmarks.Callers;

/// <summary>Reads the CPU time and context switches of some processes and their children from Linux's /proc.</summary>
/// <remarks>The kernel's CPU totals include threads and children that have exited. It shows context switches only for
/// live threads, so the meter keeps each thread's last count and must be read regularly.</remarks>
internal sealed class UsageMeter(IReadOnlyList<int> processIds)
{
    private const int MillisecondsPerTick = 10;

    private readonly Dictionary<string, long> _switches = [];

    /// <summary>The totals so far. Switches are both voluntary and involuntary.</summary>
    public (long CpuMs, long Switches) Read()
    {
        long ticks = 0;
        foreach (string process in Directory.EnumerateDirectories("/proc"))
        {
            if (int.TryParse(Path.GetFileName(process), out int id))
            {
                UnlessExited(() => ticks += ReadProcess(process, id));
            }
        }

        return (ticks * MillisecondsPerTick, _switches.Values.Sum());
    }

    private long ReadProcess(string process, int id)
    {
        // After the name, field 1 is the parent, and 11 to 14 are utime, stime, cutime and cstime.
        string stat = File.ReadAllText($"{process}/stat");
        string[] fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
        if (!processIds.Contains(id) && !processIds.Contains((int)Number(fields[1])))
        {
            return 0;
        }

        foreach (string thread in Directory.EnumerateDirectories($"{process}/task"))
        {
            UnlessExited(() => _switches[thread] = File.ReadLines($"{thread}/status")
                .Where(line => line.Contains("voluntary_ctxt_switches:", StringComparison.Ordinal))
                .Sum(line => Number(line.Split(':')[1])));
        }

        return fields[11..15].Sum(Number);
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static void UnlessExited(Action read)
    {
        try
        {
            read();
        }
        catch (IOException)
        {
            // It exited after it was listed.
        }
    }
}
