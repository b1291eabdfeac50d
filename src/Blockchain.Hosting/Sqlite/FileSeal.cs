using System.Security.Cryptography;
using System.Text;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Hosting.Sqlite;

/// <summary>
/// SHA-256 of a whole file, written beside it when its owner closes it cleanly and taken away when it is opened. While
/// the file is closed the seal shows any changed byte, also one in space that SQLite does not use.
/// </summary>
public static class FileSeal
{
    /// <summary>Seals a closed file.</summary>
    /// <exception cref="StoreFaultException">The seal cannot be written.</exception>
    public static void Write(string file, string seal)
    {
        try
        {
            DurableFile.Replace(seal, Encoding.ASCII.GetBytes(Digest(file, FileShare.Read)));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, file);
        }
    }

    /// <summary>What is wrong with a sealed file, in words; null when it is as it was closed.</summary>
    /// <remarks>The caller may have the file open for writing, as SQLite does to read a log beside it.</remarks>
    public static string? FindFault(string file, string seal) =>
        File.ReadAllText(seal) == Digest(file, FileShare.ReadWrite)
            ? null
            : $"{Path.GetFileName(file)} has changed since it was closed: its SHA-256 does not match "
                + Path.GetFileName(seal);

    private static string Digest(string file, FileShare share)
    {
        using FileStream stream = new(file, FileMode.Open, FileAccess.Read, share);
        return Convert.ToHexStringLower(SHA256.HashData(stream)) + "\n";
    }
}
