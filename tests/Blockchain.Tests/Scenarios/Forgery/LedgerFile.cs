using Blockchain.Cli.Ledgers;
using Blockchain.Client.Files;
using Blockchain.Client.Receipts;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>Any blocks and any checkpoint, written with correct hashes.</summary>
internal sealed record LedgerFile(IReadOnlyList<Block> Blocks, Checkpoint? Checkpoint)
{
    public static Hash[] HashesOf(IEnumerable<Block> blocks)
    {
        Hash head = Hash.Empty;
        return [.. blocks.Select(block => head = block.HashAfter(head))];
    }

    /// <summary>The state after those of the blocks that the rules allow. It ignores signatures.</summary>
    public static LedgerState Replay(IEnumerable<Block> blocks)
    {
        LedgerState state = new();
        foreach (Block block in blocks)
        {
            state.TryAppend(block);
        }

        return state;
    }

    /// <summary>Writes it as an export, and returns the path.</summary>
    public string WriteExport(string path)
    {
        Hash[] hashes = [Hash.Empty, .. HashesOf(Blocks)];
        IEnumerable<byte[]> lines = Blocks.Select((block, i) => LedgerExport.Bytes(block, i, hashes[i], hashes[i + 1]))
            .Append(LedgerExport.Bytes(Blocks.Count, hashes[^1], Checkpoint));
        using FileStream file = File.Create(path);
        foreach (byte[] line in lines)
        {
            file.Write(line);
            file.WriteByte((byte)'\n');
        }

        return path;
    }

    /// <summary>Writes it as a client's folder, and returns the path.</summary>
    public string WriteClientFolder(string path)
    {
        Hash[] hashes = HashesOf(Blocks);
        File.Delete(ClientFolder.ChainPath(Directory.CreateDirectory(path).FullName));
        using ChainFile chain = ChainFile.Open(ClientFolder.ChainPath(path), null, out _);
        chain.Append(0, Blocks, hashes);
        CheckpointFile.Write(ClientFolder.MarkPath(path), new StoredMark(hashes.Length, hashes[^1], Checkpoint));
        string identity = Path.Combine(path, BackupContents.ClientIdentityFile);
        ClientIdentity client = ClientIdentity.Read(identity) ?? new("client", "http://127.0.0.1:1", 1, null, null);
        (client with { Ledger = hashes[0], BankKey = ((Block.View)Blocks[0]).BankKey }).Write(identity);
        return path;
    }

    /// <summary>Writes a data folder whose client knows this bank, and returns the option that names it.</summary>
    public string WriteDataFolder(string path)
    {
        WriteClientFolder(ClientFolder.PathOf(path, "client"));
        return $"--data={path}";
    }
}
