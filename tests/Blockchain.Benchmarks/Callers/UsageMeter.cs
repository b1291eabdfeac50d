using System.Globalization;
using System.Runtime.InteropServices;

namespace Blockchain.Benchmarks.Callers;

/// <summary>Reads the CPU time and context switches of some processes and their children on Linux.</summary>
/// <remarks>A process's CPU clock includes threads that have exited, but /proc shows context switches only for live
/// ones. The meter keeps the last reading of every process and thread, so it must be read regularly.</remarks>
internal sealed class UsageMeter(IReadOnlyList<int> processIds)
{
    private const int UsageOfChildren = -1;

    private readonly Dictionary<int, double> _cpuMs = [];
    private readonly Dictionary<string, long> _switches = [];

    /// <summary>The totals so far. Switches are both voluntary and involuntary.</summary>
    public (double CpuMs, long Switches) Read()
    {
        foreach (string process in Directory.EnumerateDirectories("/proc"))
        {
            if (int.TryParse(Path.GetFileName(process), out int id))
            {
                UnlessExited(() => ReadProcess(process, id));
            }
        }

        return (_cpuMs.Values.Sum(), _switches.Values.Sum());
    }

    /// <summary>The total for the children of this process that have exited, and have been waited for.</summary>
    public static double CpuSecondsOfReapedChildren()
    {
        // It begins with the user and system times, each as seconds and microseconds.
        nint[] usage = new nint[18];
        _ = GetUsage(UsageOfChildren, usage);
        return usage[0] + usage[2] + ((usage[1] + usage[3]) / 1e6);
    }

    private void ReadProcess(string process, int id)
    {
        // After the name, field 1 is the parent.
        string stat = File.ReadAllText($"{process}/stat");
        string[] fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
        if (!processIds.Contains(id) && !processIds.Contains((int)Number(fields[1])))
        {
            return;
        }

        foreach (string thread in Directory.EnumerateDirectories($"{process}/task"))
        {
            UnlessExited(() => _switches[thread] = File.ReadLines($"{thread}/status")
                .Where(line => line.Contains("voluntary_ctxt_switches:", StringComparison.Ordinal))
                .Sum(line => Number(line.Split(':')[1])));
        }

        // The times in /proc are in ticks of 10 ms, which is more than one of many connections uses in a round.
        nint[] time = new nint[2];
        if (GetCpuClock(id, out int clock) == 0 && GetTime(clock, time) == 0)
        {
            _cpuMs[id] = (time[0] * 1e3) + (time[1] / 1e6);
        }
    }

    [DllImport("libc", EntryPoint = "clock_getcpuclockid")]
    private static extern int GetCpuClock(int process, out int clock);

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int GetTime(int clock, [Out] nint[] secondsAndNanoseconds);

    [DllImport("libc", EntryPoint = "getrusage")]
    private static extern int GetUsage(int who, [Out] nint[] usage);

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
