using System.Collections.Immutable;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Files;

/// <summary>The IDs of <see cref="ClientOutput.StoreHolds"/>, one per line.</summary>
internal static class HoldFile
{
    /// <param name="open">The transfers in the folder's intent log.</param>
    public static ImmutableHashSet<TransferId> Read(string folder, IEnumerable<Transfer> open)
    {
        HashSet<TransferId>? listed = IdFile.TryRead(PathIn(folder));

        // A damaged file may have named any of them.
        return [.. open.Select(each => each.Id).Where(id => listed?.Contains(id) != false)];
    }

    public static void Write(string folder, IEnumerable<TransferId> ids) => IdFile.Write(PathIn(folder), ids);

    /// <summary>For a chain that is replaced as a whole, so that the client sees none of its payments arrive.</summary>
    public static void HoldAll(string folder) =>
        Write(folder, IntentLog.Peek(ClientFolder.IntentsPath(folder)).Select(each => each.Transfer.Id));

    private static string PathIn(string folder) => Path.Combine(folder, "doubtful");
}
