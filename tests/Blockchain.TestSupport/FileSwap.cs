namespace Blockchain.Tests;

/// <summary>What a user or a sync tool does to a file that is open.</summary>
internal static class FileSwap
{
    public static void Apply(string path, bool deletes = false)
    {
        if (deletes)
        {
            File.Delete(path);
            return;
        }

        File.Copy(path, $"{path}.part");
        File.Move($"{path}.part", path, overwrite: true);
    }

    /// <summary>The name and contents of each file but the lock.</summary>
    public static Dictionary<string, string> Contents(string folder) => Directory.GetFiles(folder)
        .Where(file => Path.GetFileName(file) != "lock")
        .ToDictionary(file => file, file => Convert.ToBase64String(File.ReadAllBytes(file)));
}

internal sealed class FileSwapTheoryAttribute : TheoryAttribute
{
    public FileSwapTheoryAttribute() => Skip = OperatingSystem.IsWindows() ? "The guard is off on Windows." : null;
}
