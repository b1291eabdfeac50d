using System.Runtime.CompilerServices;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Commands.Json;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Chains;

/// <summary>A file that <see cref="ChainSource.WriteAsync"/> wrote. Each of its values counts: a block is good only
/// when the same members and values would be written for it.</summary>
internal sealed class ChainFile(ExportFile file) : ChainSource
{
    // A full block of short messages takes about eight times its bytes.
    private const int LongestLine = 16 << 20;

    /// <inheritdoc/>
    public override bool IsFile => true;

    /// <inheritdoc/>
    public override string Note =>
        "anyone who did this much work could have made the file. To check that the network has the same blocks, verify "
            + "it together with nodes";

    private protected override async IAsyncEnumerable<Block> ReadBlocksAsync(
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        using ExportFile reading = file;
        BlockHash tip = BlockHash.Zero;
        for (int height = 0; ; height++)
        {
            cancellation.ThrowIfCancellationRequested();
            if (Read(height, tip) is not { } block)
            {
                yield break;
            }

            tip = block.Hash;
            yield return block;
        }
    }

    /// <returns>Null after the last block.</returns>
    private Block? Read(int height, BlockHash tip)
    {
        try
        {
            byte[] line = file.Read(LongestLine);
            if (JsonValues.Has(line, "kind", "END"))
            {
                CheckEnd(line, height, tip);
                return null;
            }

            Block block = ChainLine.Read(line);
            return JsonValues.FindDifference(line, ChainLine.Of(block, height)) is { } difference
                ? throw new IntegrityException(
                    height, $"its text is not what 'export' writes for this block here: {difference}")
                : block;
        }
        catch (FormatFaultException fault)
        {
            throw new IntegrityException(height, fault.Message);
        }
    }

    private void CheckEnd(byte[] line, int blocks, BlockHash tip)
    {
        if (JsonValues.FindDifference(line, ChainLine.OfEnd(blocks, tip)) is { } difference)
        {
            throw new IntegrityException(
                blocks, $"it does not match the {blocks} blocks before it, which end with {tip}: {difference}");
        }

        if (!file.ReadEnd())
        {
            throw new IntegrityException(blocks, "unexpected data follows the end record");
        }
    }
}
