using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host.Files;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Forks;

/// <summary>Keeps the longest reported branch of each fork in the bank's folder, as evidence.</summary>
internal sealed class BranchFiles(LedgerFolder folder)
{
    private const int Format = 1;

    private readonly string _folder = Path.Combine(folder.Path, "forks");
    private readonly Lock _gate = new();

    public string PathOf(Branch branch) =>
        Path.Combine(_folder, $"{branch.First.Index}-{branch.First.Hash.ToString()[..16]}.json");

    /// <exception cref="StoreFaultException">It cannot be written.</exception>
    public void Keep(Branch branch)
    {
        lock (_gate)
        {
            if (Read(PathOf(branch)) is not { } kept || Extent(kept).CompareTo(Extent(branch)) < 0)
            {
                Write(branch);
            }
        }

        static (int, int) Extent(Branch each) => (each.Blocks.Length, each.Uncovered.Length);
    }

    public Branch[] ReadAll()
    {
        lock (_gate)
        {
            return Directory.Exists(_folder)
                ? [.. Directory.GetFiles(_folder, "*.json").Order(StringComparer.Ordinal).Select(Read).OfType<Branch>()]
                : [];
        }
    }

    // A damaged file counts as a missing one, which the next report replaces.
    private static Branch? Read(string path)
    {
        try
        {
            Document stored = VersionedJson.Parse(File.ReadAllText(path), BranchJson.Default.Document, Format, path);
            Checkpoint checkpoint = WireConvert.ToCheckpoint(stored.Checkpoint);
            BlockRef shared = new(
                Parse.Range(checkpoint.Index - stored.Blocks.Length, "blocks"),
                Parse.Hash(stored.Previous, "previous"));
            Branch branch = new(stored.Holder, checkpoint, shared, Decode(stored.Blocks), Decode(stored.Uncovered));
            return branch.Report.Contains(new BlockRef(checkpoint.Index, checkpoint.Hash)) ? branch : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or FormatFaultException
            or IntegrityException or StoreFaultException)
        {
            return null;
        }

        static Block[] Decode(byte[][] blocks) => [.. blocks.Select(bytes => Block.Decode(bytes))];
    }

    private void Write(Branch branch)
    {
        Document document = new(
            Format, branch.Holder, WireConvert.ToDto(branch.Checkpoint)!, branch.Base.Hash.ToString(),
            Encode(branch.Blocks), Encode(branch.Uncovered));
        byte[] bytes = JsonSerializer.SerializeToUtf8Bytes(document, BranchJson.Default.Document);
        try
        {
            Directory.CreateDirectory(_folder);
            DurableFile.Replace(PathOf(branch), bytes, isPrivate: true);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, _folder);
        }

        static byte[][] Encode(Block[] blocks) => [.. blocks.Select(block => block.Canonical.ToArray())];
    }

    internal sealed record Document(
        int Version, string Holder, CheckpointDto Checkpoint, string Previous, byte[][] Blocks, byte[][] Uncovered);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BranchFiles.Document))]
internal sealed partial class BranchJson : JsonSerializerContext;
