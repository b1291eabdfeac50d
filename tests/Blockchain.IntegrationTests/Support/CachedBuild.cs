using System.Security.Cryptography;

namespace Blockchain.IntegrationTests.Support;

/// <summary>A folder that is built again unless it matches the checksums of its last complete build.</summary>
internal static class CachedBuild
{
    private const string Manifest = "SHA256SUMS";

    /// <param name="build">Fills the folder that it is given.</param>
    public static async Task EnsureAsync(string folder, Func<string, Task> build)
    {
        if (IsComplete(folder))
        {
            return;
        }

        string staging = Directory.CreateDirectory($"{folder}.{Guid.NewGuid():N}").FullName;
        try
        {
            await build(staging);
            File.WriteAllLines(Path.Combine(staging, Manifest), Checksums(staging));

            // Another checkout may have finished first, and be running its build.
            if (!IsComplete(folder))
            {
                Delete(folder);
                Directory.Move(staging, folder);
            }
        }
        finally
        {
            Delete(staging);
        }
    }

    private static bool IsComplete(string folder) => File.Exists(Path.Combine(folder, Manifest))
        && File.ReadLines(Path.Combine(folder, Manifest)).SequenceEqual(Checksums(folder));

    private static IEnumerable<string> Checksums(string folder) =>
        from path in Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
        let name = Path.GetRelativePath(folder, path)
        where name != Manifest
        select $"{Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)))}  {name}";

    private static void Delete(string folder)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
