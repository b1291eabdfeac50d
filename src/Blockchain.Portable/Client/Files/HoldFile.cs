using System.Collections.Immutable;
using System.Text;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Files;

namespace Blockchain.Client.Files;

/// <summary>The IDs of <see cref="ClientOutput.StoreHolds"/>, one per line.</summary>
internal static class HoldFile
{
    /// <param name="open">The transfers in the folder's intent log.</param>
    public static ImmutableHashSet<TransferId> Read(string folder, IEnumerable<Transfer> open)
    {
        HashSet<TransferId>? listed = TryRead(PathIn(folder));

        // A damaged file may have named any of them.
        return [.. open.Select(each => each.Id).Where(id => listed?.Contains(id) != false)];
    }

    public static void Write(string folder, IEnumerable<TransferId> ids) =>
        DurableFile.Replace(PathIn(folder), Encoding.ASCII.GetBytes(string.Concat(ids.Select(id => $"{id}\n"))));

    /// <summary>For a chain that is replaced as a whole, so that the client sees none of its payments arrive.</summary>
    public static void HoldAll(string folder) =>
        Write(folder, IntentLog.Peek(ClientFolder.IntentsPath(folder)).Select(each => each.Transfer.Id));

    private static HashSet<TransferId>? TryRead(string path)
    {
        try
        {
            HashSet<TransferId> ids = [];
            foreach (string line in File.Exists(path) ? File.ReadAllLines(path) : [])
            {
                if (!TransferId.TryParse(line, out TransferId id))
                {
                    return null;
                }

                ids.Add(id);
            }

            return ids;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string PathIn(string folder) => Path.Combine(folder, "doubtful");
}
