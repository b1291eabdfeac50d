using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;

namespace Blockchain.IntegrationTests.Support;

/// <summary>Runs a program whose system calls fail, hang or are recorded.</summary>
public static class Strace
{
    private const string Writes = "write,writev,pwrite64,pwritev";

    /// <summary>Why it cannot be used here; null when it can.</summary>
    public static string? WhyNot { get; } = Probe();

    /// <summary>What to put before the program.</summary>
    /// <param name="from">The first flush of each thread that fails, from 1.</param>
    /// <param name="log">Takes what strace itself has to say.</param>
    /// <param name="file">The file whose flushes fail; null for every file.</param>
    public static string[] FailingFlushes(int from, string log, string? file = null) =>
    [
        "strace", "--follow-forks", "--seccomp-bpf", "--output", log, "--trace=fsync,fdatasync",
        .. file is null ? Array.Empty<string>() : ["--trace-path", file],
        string.Create(CultureInfo.InvariantCulture, $"--inject=fsync,fdatasync:error=EIO:when={from}+"),
    ];

    /// <summary>What to put before a program to kill it at a system call on a path.</summary>
    /// <param name="when">Which of a thread's matching calls, from 1.</param>
    public static string[] KilledAt(string calls, string path, int when, string log) =>
    [
        "strace", "--follow-forks", "--output", log, $"--trace={calls}", "--trace-path", path,
        string.Create(CultureInfo.InvariantCulture, $"--inject={calls}:signal=KILL:when={when}"),
    ];

    /// <summary>What to put before a program whose writes to a file never begin. The started process is the program
    /// itself; end it with <see cref="KillStalledAsync"/>.</summary>
    /// <param name="log">Gets a line for each write that hangs.</param>
    public static string[] StalledWrites(string file, string log) =>
    [
        "strace", "--daemonize", "--follow-forks", "--seccomp-bpf", "--output", log, $"--trace={Writes}",
        "--trace-path", file, $"--inject={Writes}:delay_enter=600s",
    ];

    /// <summary>Kills the program, and then its strace, which would keep it from exiting.</summary>
    public static async Task KillStalledAsync(ProcessRunner program)
    {
        string[] status = await File.ReadAllLinesAsync($"/proc/{program.Id}/status");
        string line = status.Single(each => each.StartsWith("TracerPid:", StringComparison.Ordinal));
        int id = int.Parse(line.Split(':')[1], CultureInfo.InvariantCulture);
        id.Should().BePositive("strace is attached");
        using Process tracer = Process.GetProcessById(id);
        program.Kill();
        tracer.Kill();
        await program.WaitForExitAsync();
    }

    /// <summary>What to put before a program to log its use of files and what it sends, with the path or address of
    /// each descriptor. The started process is the program itself.</summary>
    public static string[] Recorded(string log) =>
    [
        "strace", "--daemonize", "--follow-forks", "--seccomp-bpf", "--output", log, "--string-limit=12",
        "--decode-fds=path,socket",
        $"--trace=/^epoll_p?wait,%file,read,pread64,{Writes},fsync,fdatasync,ftruncate,sendto,sendmsg",
    ];

    /// <summary>The calls of the ".NET Sockets" threads in a <see cref="Recorded"/> log. They are the threads that wait
    /// in epoll: strace does not learn the names that the JIT runtime gives.</summary>
    public static IEnumerable<string> ReadSocketThreads(string log) => File.ReadLines(log)
        .Select(line => line.Split(' ', 2, StringSplitOptions.TrimEntries))
        .GroupBy(parts => parts[0], parts => parts[^1])
        .Where(thread => thread.Any(call => call.StartsWith("epoll_", StringComparison.Ordinal)))
        .SelectMany(thread => thread);

    private static string? Probe()
    {
        if (!OperatingSystem.IsLinux())
        {
            return "strace is a program for Linux";
        }

        try
        {
            ProcessStartInfo start = new("strace", [.. FailingFlushes(1, "/dev/null")[1..], "true"])
            {
                RedirectStandardError = true,
                UseShellExecute = false,
            };
            using Process process = Process.Start(start)!;
            string errors = process.StandardError.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode == 0 ? null : $"strace cannot trace here: {errors.Trim()}";
        }
        catch (Win32Exception)
        {
            return "strace is not installed";
        }
    }
}
