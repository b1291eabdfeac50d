using System.Diagnostics;
using Blockchain.Benchmarks.Peers;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Support;

/// <summary>A test that needs signals, which Windows has not.</summary>
public sealed class UnixFactAttribute : FactAttribute
{
    public UnixFactAttribute()
    {
        Skip = OperatingSystem.IsWindows() ? "Windows has no Unix signals or shell" : null;
    }
}

/// <summary>A test of something that only Linux does.</summary>
internal sealed class LinuxFactAttribute : FactAttribute
{
    public LinuxFactAttribute()
    {
        Skip = OperatingSystem.IsLinux() ? null : "it tests a behavior of Linux";
    }
}

/// <summary>A test that starts a PostgreSQL server and stops processes.</summary>
public sealed class PostgresFactAttribute : FactAttribute
{
    public PostgresFactAttribute()
    {
        Skip = OperatingSystem.IsWindows() ? "there is no SIGSTOP on Windows"
            : PostgresServer.IsInstalled ? null
            : "no PostgreSQL server is on this machine (Debian: postgresql)";
    }
}

/// <summary>A test of the release archive.</summary>
public sealed class NativeFactAttribute : FactAttribute
{
    public NativeFactAttribute()
    {
        Skip = TestedProgram.Native is null ? "scripts/test --native runs it" : null;
    }
}

/// <summary>A test that needs strace.</summary>
public sealed class StraceFactAttribute : FactAttribute
{
    /// <param name="also">The attribute for whatever else the test needs.</param>
    public StraceFactAttribute(Type? also = null)
    {
        Skip = Strace.WhyNot ?? (also is null ? null : (FactAttribute?)Activator.CreateInstance(also))?.Skip;
    }
}

/// <summary>A test that mounts a small file system to fill.</summary>
public sealed class SmallDiskFactAttribute : FactAttribute
{
    public SmallDiskFactAttribute()
    {
        Skip = SmallDisk.WhyNot;
    }
}

/// <summary>A long test that makes networks of its own.</summary>
public sealed class NetworkSpacesFactAttribute : FactAttribute
{
    public NetworkSpacesFactAttribute()
    {
        Skip = LongRun.IsWanted ? NetworkSpaces.WhyNot() : new LongFactAttribute().Skip;
    }
}

/// <summary>A long test that needs a commit, which a shallow clone or a source archive may lack.</summary>
public sealed class CommitFactAttribute : FactAttribute
{
    public CommitFactAttribute(string commit)
    {
        Skip = !LongRun.IsWanted ? new LongFactAttribute().Skip
            : Exists(commit) ? null
            : $"this checkout has no git history for {commit}";
    }

    private static bool Exists(string commit)
    {
        using Process git = Process.Start(
            new ProcessStartInfo("git", ["-C", Repository.Root, "cat-file", "-e", commit])
            {
                RedirectStandardError = true,
            })!;
        git.WaitForExit();
        return git.ExitCode == 0;
    }
}
