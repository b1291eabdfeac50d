using System.Globalization;
using System.Text;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>A download that has stored only some of its pages. It is a file in the client's folder, so that a partial
/// copy says so after a restart too.</summary>
/// <param name="From">How many blocks the chain had when it began.</param>
/// <param name="Target">How many blocks the bank has at least.</param>
public sealed record DownloadMark(long From, long Target)
{
    public static string PathIn(string folder) => Path.Combine(folder, "incomplete");

    /// <returns>Null if there is none, or if it is unreadable.</returns>
    public static DownloadMark? Read(string folder)
    {
        string path = PathIn(folder);
        try
        {
            return File.Exists(path) && File.ReadAllText(path).Split(' ') is [var first, var second]
                && long.TryParse(first, CultureInfo.InvariantCulture, out long from)
                && long.TryParse(second, CultureInfo.InvariantCulture, out long target)
                ? new DownloadMark(from, target)
                : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <exception cref="StoreFaultException">It cannot be deleted.</exception>
    public static void Delete(string folder)
    {
        string path = PathIn(folder);
        try
        {
            SharingRetry.Default.Run(() => FolderOwner.Delete(path));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
    }

    /// <exception cref="StoreFaultException">It cannot be written.</exception>
    public void Write(string folder) => DurableFile.Replace(
        PathIn(folder), Encoding.ASCII.GetBytes(FormattableString.Invariant($"{From} {Target}\n")));

    /// <returns>What to say about a chain of this length; null if it has reached the target.</returns>
    public string? Describe(long count) => count < Target
        ? $"this copy is incomplete: the client has downloaded {count} of at least {Target} blocks"
        : null;
}
