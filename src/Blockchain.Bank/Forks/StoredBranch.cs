using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Forks;

/// <summary>A <see cref="Branch"/> as a JSON document.</summary>
internal sealed record StoredBranch(
    int Version, string Holder, CheckpointDto Checkpoint, string Previous, byte[][] Blocks, byte[][] Uncovered)
{
    private const int Format = 1;

    /// <returns>Null for a damaged document, which the next report replaces.</returns>
    public static Branch? Read(string text)
    {
        try
        {
            StoredBranch stored = VersionedJson.Parse(text, BranchJson.Default.StoredBranch, Format, "a fork report");
            Checkpoint checkpoint = WireConvert.ToCheckpoint(stored.Checkpoint);
            BlockRef shared = new(
                Parse.Range(checkpoint.Index - stored.Blocks.Length, "blocks"),
                Parse.Hash(stored.Previous, "previous"));
            Branch branch = new(stored.Holder, checkpoint, shared, Decode(stored.Blocks), Decode(stored.Uncovered));
            return branch.Report.Contains(new BlockRef(checkpoint.Index, checkpoint.Hash)) ? branch : null;
        }
        catch (Exception fault) when (fault is FormatFaultException or IntegrityException or StoreFaultException)
        {
            return null;
        }
    }

    public static string Serialize(Branch branch) => JsonSerializer.Serialize(
        new StoredBranch(
            Format, branch.Holder, WireConvert.ToDto(branch.Checkpoint)!, branch.Base.Hash.ToString(),
            Encode(branch.Blocks), Encode(branch.Uncovered)),
        BranchJson.Default.StoredBranch);

    private static Block[] Decode(byte[][] blocks) => [.. blocks.Select(bytes => Block.Decode(bytes))];

    private static byte[][] Encode(Block[] blocks) => [.. blocks.Select(block => block.Canonical.ToArray())];
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(StoredBranch))]
internal sealed partial class BranchJson : JsonSerializerContext;
