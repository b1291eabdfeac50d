using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Files;

/// <summary>A client on this machine whose name differs from a typed one only in case. A bank treats the two names as
/// one, but most file systems on Linux do not.</summary>
/// <param name="Name">The name of its folder.</param>
public sealed record Namesake(string Name, string PublicKey)
{
    /// <summary>The namesake that has an account and a key, of a folder that has no account. On a case-insensitive
    /// file system the two are one folder, so there is none.</summary>
    public static Namesake? Of(string folder)
    {
        try
        {
            string name = Path.GetFileName(folder);
            string? other = HasAccount(folder) ? null : Directory.EnumerateDirectories(Path.GetDirectoryName(folder)!)
                .Where(each => Path.GetFileName(each).Equals(name, StringComparison.OrdinalIgnoreCase))
                .FirstOrDefault(HasAccount);
            using KeyPair? keys = other is null ? null : ClientFolder.FindKeysOf(other);
            return keys is null ? null : new Namesake(Path.GetFileName(other!), keys.PublicKey.ToString());
        }
        catch (Exception error) when (error is StoreFaultException or IOException or UnauthorizedAccessException)
        {
            // Another client's damaged folder must not stop this one.
            return null;
        }
    }

    private static bool HasAccount(string folder) => ClientFolder.FindIdentity(folder) is { Id: > 0 };
}
