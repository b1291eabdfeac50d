using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>Replaces a client's chain with another history. After a crash the folder has one of the two chains, whole.
/// If it is the new one, the evidence is on disk and the pending transfers are held.</summary>
internal static class ChainSwap
{
    /// <summary>Named after the old chain's head, so that a second attempt completes the same directory.</summary>
    public static string EvidencePath(ClientFolder folder) =>
        Path.Combine(folder.Path, "evidence", $"{folder.Ledger.Count - 1}-{folder.Ledger.Head.ToString()[..16]}");

    /// <summary>The stored blocks from <paramref name="from"/> up to, but not including, <paramref name="end"/>.
    /// </summary>
    public static IEnumerable<Block> Blocks(ClientFolder folder, long from, long end)
    {
        for (; from < end; from += Limits.FetchBlocks)
        {
            foreach (Block block in folder.Chain.Read(from, (int)Math.Min(Limits.FetchBlocks, end - from)))
            {
                yield return block;
            }
        }
    }

    /// <summary>Afterward the folder's chain is closed.</summary>
    /// <param name="branch">The blocks of <paramref name="ledger"/> after those that both histories share.</param>
    public static void Run(ClientFolder folder, LedgerState ledger, IReadOnlyList<Block> branch, Checkpoint signed)
    {
        string chain = ClientFolder.ChainPath(folder.Path);
        try
        {
            KeepEvidence(folder);
            string next = Stage(chain, Blocks(folder, 0, ledger.Count - branch.Count).Concat(branch), ledger);
            folder.Intents.HoldAll(folder.Ledger);

            // An empty mark fits both chains.
            folder.WriteMark(new StoredMark(0, Core.Bytes.Hash.Empty, null));
            folder.Chain.Dispose();
            Install(next, chain);
            folder.WriteMark(new StoredMark(ledger.Count, ledger.Head, signed));
            DownloadMark.Delete(folder.Path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, folder.Path);
        }
    }

    private static void KeepEvidence(ClientFolder folder)
    {
        DirectoryInfo evidence = FolderOwner.CreateFolder(EvidencePath(folder));
        string copy = ClientFolder.ChainPath(evidence.FullName);
        Install(Stage(copy, Blocks(folder, 0, folder.Ledger.Count), folder.Ledger), copy);
        DownloadMark.Read(folder.Path)?.Write(evidence.FullName);
        if (folder.Mark is { Checkpoint: not null } mark)
        {
            CheckpointFile.Write(ClientFolder.MarkPath(evidence.FullName), mark);
        }

        DurableFile.FlushFolder(evidence.Parent!.FullName);
        DurableFile.FlushFolder(folder.Path);
    }

    /// <summary>Writes a chain beside the file at <paramref name="path"/>, and returns its own path.</summary>
    public static string Stage(string path, IEnumerable<Block> blocks, LedgerState ledger)
    {
        string staged = $"{path}.next";
        FolderOwner.Delete(staged);
        using ChainFile file = ChainFile.Open(staged, null, out _);
        foreach (Block[] page in blocks.Chunk(Limits.FetchBlocks))
        {
            long from = file.Count;
            file.Append(from, page, [.. page.Select((_, i) => ledger.HashAt(from + i))]);
        }

        file.Flush();
        return staged;
    }

    public static void Install(string staged, string path)
    {
        SharingRetry.Default.Run(() => FolderOwner.Move(staged, path, overwrite: true));
        DurableFile.FlushRename(path, SharingRetry.Default);
    }
}
