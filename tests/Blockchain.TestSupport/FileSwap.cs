using System.Diagnostics;

namespace Blockchain.Tests;

/// <summary>What a user or a sync tool does to a file that is open. On macOS, .NET cannot open a database that is in
/// use, because it takes a <c>flock</c> that conflicts with SQLite's lock. So on Unix this uses <c>cp</c>.</summary>
internal static class FileSwap
{
    public static void Apply(string path, bool deletes = false)
    {
        if (deletes)
        {
            File.Delete(path);
            return;
        }

        Copy(path, $"{path}.part");
        File.Move($"{path}.part", path, overwrite: true);
    }

    /// <summary>An existing target is overwritten in place.</summary>
    public static void Copy(string source, string target)
    {
        if (OperatingSystem.IsWindows())
        {
            File.Copy(source, target, overwrite: true);
            return;
        }

        ProcessStartInfo start = new("cp", [source, target]) { RedirectStandardError = true };
        using Process cp = Process.Start(start)!;
        string errors = cp.StandardError.ReadToEnd();
        cp.WaitForExit();
        cp.ExitCode.Should().Be(0, errors);
    }

    public static byte[] Read(string path)
    {
        using TemporaryFolder folder = new();
        Copy(path, folder.File("copy"));
        return File.ReadAllBytes(folder.File("copy"));
    }

    public static void Write(string path, byte[] contents)
    {
        using TemporaryFolder folder = new();
        File.WriteAllBytes(folder.File("copy"), contents);
        Copy(folder.File("copy"), path);
    }

    /// <summary>The name and contents of each file but the lock.</summary>
    public static Dictionary<string, string> Contents(string folder) => Directory.GetFiles(folder)
        .Where(file => Path.GetFileName(file) != "lock")
        .ToDictionary(file => file, file => Convert.ToBase64String(Read(file)));
}

internal sealed class FileSwapTheoryAttribute : TheoryAttribute
{
    public FileSwapTheoryAttribute() => Skip = OperatingSystem.IsWindows() ? "The guard is off on Windows." : null;
}
