using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Core.Bytes;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;

namespace Blockchain.Open.Node.Http;

/// <summary>The lines of an exported chain: one block each, readable, with its canonical bytes, and an end.</summary>
public static class ChainLine
{
    /// <summary>What the last line begins with.</summary>
    public static ReadOnlySpan<byte> EndMark => "{\"kind\":\"END\""u8;

    /// <summary>What the line of every block begins with.</summary>
    public static ReadOnlySpan<byte> BlockMark => "{\"header\":{\"height\":"u8;

    // What a kind of transaction does not have is left out: a person reads this.
    private static readonly NodeJson Json = new(new JsonSerializerOptions(NodeJson.Default.Options)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    });

    /// <summary>The line of a block, without its end.</summary>
    public static byte[] Of(Block block, int height) => JsonSerializer.SerializeToUtf8Bytes(
        new ChainLineDto(
            NodeConvert.ToDto(block.Header, block.Hash, height),
            [.. block.Transactions.Select(NodeConvert.ToDto)],
            Convert.ToHexStringLower(block.Canonical.Span)),
        Json.ChainLineDto);

    /// <summary>The last line, without its end.</summary>
    /// <param name="blocks">How many blocks stand before it.</param>
    /// <param name="tip">The last of them.</param>
    public static byte[] OfEnd(int blocks, BlockHash tip) =>
        [.. EndMark, .. System.Text.Encoding.UTF8.GetBytes($",\"blocks\":{blocks},\"tip\":\"{tip}\"}}")];

    /// <summary>The block of a line. Whether the rest of the line fits it, <see cref="Of"/> shows.</summary>
    /// <exception cref="FormatFaultException">It holds none.</exception>
    public static Block Read(ReadOnlySpan<byte> line)
    {
        try
        {
            ChainLineDto dto = JsonSerializer.Deserialize(line, Json.ChainLineDto)
                ?? throw new JsonException("it is empty");
            return Block.Decode(Convert.FromHexString(dto.Hex));
        }
        catch (Exception fault) when (fault is JsonException or FormatException)
        {
            throw new FormatFaultException($"it is not a valid block record: {fault.Message}");
        }
    }
}
