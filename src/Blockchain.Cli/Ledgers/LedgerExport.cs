using System.Text.Json;
using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Ledgers;

/// <summary>Writes a ledger as lines of JSON: one settled block a line, and at the end how many there are, with the
/// bank's signature. No more than a request is held in memory.</summary>
public static class LedgerExport
{
    /// <summary>Writes all settled blocks.</summary>
    /// <param name="output">Where they go; it had better be buffered.</param>
    /// <exception cref="IntegrityException">A block is not what its place or its hash says; those before it are
    /// written.</exception>
    public static async Task WriteAsync(LedgerSource source, Stream output, CancellationToken cancellation)
    {
        // A running process moves on: what it has signed now may cover more than what it gives.
        Checkpoint? earlier = await source.ReadCheckpointAsync(null, cancellation);
        using MemoryStream request = new();
        (Hash previous, Hash head) = (Hash.Empty, Hash.Empty);
        (long next, long written) = (0, 0);
        List<Block> group = [];
        List<bool> mayEndAt = [];
        LedgerState format1 = new();
        await foreach (RawBlock raw in source.ReadAsync(RawBlocks.Refuse, cancellation))
        {
            Hash hash = Check(raw, next, previous);
            Block block = RawBlocks.Decode(raw);
            if (group.Count > 0 && !BlockGroup.Continues(group[0], block))
            {
                WriteGroup();
            }

            if (block.Format == 1 && format1.TryAppend(block, hash) is var fault and not LedgerFault.None)
            {
                throw new IntegrityException(next, fault.Describe());
            }

            Line(request, Bytes(block, next, previous, hash));
            (previous, next) = (hash, next + 1);
            group.Add(block);
            if (BlockGroup.IsFull(group[0], group.Count))
            {
                WriteGroup();
            }
        }

        if (group is [{ Format: 1 }, ..] && BlockGroup.Check(group, format1, new EcdsaP256()) == LedgerFault.None)
        {
            WriteGroup();
        }

        // What a client had of a request when it was killed is no part of its ledger.
        if (group is [{ Format: 1 }, ..] && (source.Kind != "client" || earlier?.Index >= written))
        {
            throw new IntegrityException(written, "the last request is truncated or unsigned");
        }

        // Without its checkpoint, a truncated file would pass as an unsigned one.
        if (source.Kind == "file" && earlier?.Index >= written)
        {
            throw new IntegrityException(written, $"it is missing: the bank has signed up to block {earlier.Index}");
        }

        Checkpoint? fitting =
            written == 0 ? null : await FindCheckpointAsync(source, written - 1, head, earlier, cancellation);
        long counted = fitting is null ? written : mayEndAt.LastIndexOf(true, (int)fitting.Index) + 1;
        source.ExportCaveat = Authentication.Describe(counted, written, fitting);
        Line(output, Bytes(written, head, fitting));

        void WriteGroup()
        {
            request.WriteTo(output);
            request.SetLength(0);
            source.LastExportedMs = group[^1].BookedMs ?? group[^1].UnixMs;
            mayEndAt.AddRange(group.Select(block => block == group[^1] && !AuditHistory.AwaitsView(block)));
            group.Clear();
            (written, head) = (next, previous);
        }
    }

    /// <summary>The line of a block, without its end.</summary>
    internal static byte[] Bytes(Block block, long index, Hash previous, Hash hash) =>
        JsonSerializer.SerializeToUtf8Bytes(
            BlockJson.From(block, index, previous, hash, settled: true), WireJson.Default.BlockDto);

    /// <summary>The last line, without its end.</summary>
    internal static byte[] Bytes(long blocks, Hash head, Checkpoint? checkpoint) => JsonSerializer.SerializeToUtf8Bytes(
        new LedgerEndDto(EndKind, blocks, head.ToString(), WireConvert.ToDto(checkpoint)),
        WireJson.Default.LedgerEndDto);

    /// <summary>What the last line says it is.</summary>
    internal const string EndKind = "END";

    private static async Task<Checkpoint?> FindCheckpointAsync(
        LedgerSource source, long last, Hash head, Checkpoint? earlier, CancellationToken cancellation)
    {
        Checkpoint? latest = await source.ReadCheckpointAsync(last, cancellation);
        Checkpoint? own = Array.Find([latest, earlier], checkpoint => checkpoint?.Index <= last);
        if (own?.Index == last)
        {
            return own;
        }

        // A client that has diverged from the bank keeps its own checkpoint, which is the evidence.
        Checkpoint? fresh = await source.RequestCheckpointAsync(last, cancellation);
        return fresh?.Index == last && fresh.Hash == head ? fresh : own;
    }

    private static void Line(Stream output, byte[] bytes)
    {
        output.Write(bytes);
        output.WriteByte((byte)'\n');
    }

    private static Hash Check(RawBlock raw, long expected, Hash previous)
    {
        Hash hash = Hash.Link(previous, raw.Canonical.Span);
        if (raw.Index != expected)
        {
            throw new IntegrityException(expected, $"found block {raw.Index} in its place");
        }

        return raw.Hash is { } stored && stored != hash
            ? throw new IntegrityException(
                expected, $"its stored hash is {stored.Beside(hash)} but its content hashes to {hash.Beside(stored)}")
            : hash;
    }
}
