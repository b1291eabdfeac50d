using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Json;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Ledgers;

/// <summary>A file that <c>export</c> wrote. Each of its values counts: a block is good only when <c>export</c>
/// would write the same members and values for it.</summary>
public sealed class ExportSource(string title, ExportFile file) : LedgerSource(title)
{
    private const int LongestLine = ExportFile.MaxBlockLength;

    // An export of 0.1.0 is recognized by the absence of these members. It is all format 1 and has no END line.
    private static readonly string[] LaterMembers = ["format", "paymentKey", "transfers"];

    private Checkpoint? _checkpoint;
    private bool _isScanned;

    /// <summary>The export at a path.</summary>
    public ExportSource(string title, string path)
        : this(title, new ExportFile(path))
    {
    }

    /// <inheritdoc/>
    public override long? LineOf(long index) => file.LineOf(index);

    /// <inheritdoc/>
    public override string Kind => "file";

    /// <inheritdoc/>
    public override async IAsyncEnumerable<RawBlock> ReadAsync(
        Action<AuditFault> fault, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using ExportFile reading = file;
        Hash previous = Hash.Empty;
        bool isLegacy = false;
        for (long index = 0; ; index++)
        {
            cancellation.ThrowIfCancellationRequested();
            byte[]? line;
            try
            {
                line = isLegacy ? file.ReadOrEnd(LongestLine) : file.Read(LongestLine);
            }
            catch (FormatFaultException broken)
            {
                fault(new AuditFault(index, AuditFaultKind.Unreadable, broken.Message));
                yield break;
            }

            if (line is null)
            {
                Note = "this is a 0.1.0 export: the bank has not signed the file, so blocks may be missing";
                yield break;
            }

            isLegacy |= index == 0 && !LaterMembers.Any(member => JsonValues.Has(line, member));
            if (JsonValues.Has(line, "kind", LedgerExport.EndKind))
            {
                if (FaultOfEnd(line, index, previous) is { } wrong)
                {
                    fault(new AuditFault(index, AuditFaultKind.Unreadable, wrong));
                }

                yield break;
            }

            (RawBlock block, string? other) = Read(line, index, previous, isLegacy);
            if (other is not null)
            {
                fault(new AuditFault(index, AuditFaultKind.NotABlock, other));
                yield break;
            }

            previous = Hash.Link(previous, block.Canonical.Span);
            yield return block;
        }
    }

    /// <inheritdoc/>
    public override async Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation)
    {
        await FeedAsync(audit, cancellation);
        AuditReport report = audit.Ledger.Finish(_checkpoint);
        if (report.Fault is { Kind: AuditFaultKind.WrongCheckpoint or AuditFaultKind.UnsignedCheckpoint } fault)
        {
            // It stands in the last line, whatever block it is for.
            string explanation = $"the bank's checkpoint for block {fault.Index} does not match: {fault.Explanation}";
            return report with { Fault = fault with { Index = report.Count, Explanation = explanation } };
        }

        return report;
    }

    /// <inheritdoc/>
    public override async Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation)
    {
        // Only once: a later call may come in the middle of another pass over the file.
        if (!_isScanned)
        {
            await foreach (RawBlock _ in ReadAsync(static _ => { }, cancellation))
            {
                // It stands at the end.
            }

            _isScanned = true;
        }

        return _checkpoint;
    }

    private static (RawBlock Block, string? Fault) Read(byte[] line, long index, Hash previous, bool isLegacy)
    {
        try
        {
            BlockDto dto = JsonSerializer.Deserialize(line, WireJson.Default.BlockDto)
                ?? throw new JsonException("it is empty");
            Block block = BlockJson.ToBlock(isLegacy ? dto with { Format = 1 } : dto);
            Hash hash = block.HashAfter(previous);
            RawBlock raw = new(dto.Index, block.Canonical, Hash.TryParse(dto.Hash, out Hash stated) ? stated : null);

            // A wrong place and a wrong hash are better explained by the audit.
            bool isExplained = dto.Index != index || (raw.Hash is not null && stated != hash);
            byte[] expected = LedgerExport.Bytes(block, index, previous, hash);
            expected = isLegacy ? WithoutLaterMembers(expected) : expected;
            return !isExplained && JsonValues.FindDifference(line, expected) is { } difference
                ? (raw, $"its text is not what 'export' writes for this block: {difference}")
                : (raw, null);
        }
        catch (JsonException)
        {
            return (default, "it is not a block in the format of 'export'");
        }
        catch (Exception fault)
            when (fault is (FormatFaultException and not NewerFormatException) or InvariantException)
        {
            return (default, $"it is not a valid block: {fault.Message}");
        }
    }

    private static byte[] WithoutLaterMembers(byte[] line)
    {
        JsonObject block = JsonNode.Parse(line)!.AsObject();
        Array.ForEach(LaterMembers, member => block.Remove(member));
        return Encoding.UTF8.GetBytes(block.ToJsonString());
    }

    private string? FaultOfEnd(byte[] line, long blocks, Hash head)
    {
        try
        {
            LedgerEndDto? end = JsonSerializer.Deserialize(line, WireJson.Default.LedgerEndDto);
            _checkpoint = end?.Checkpoint is { } signed ? WireConvert.ToCheckpoint(signed) : null;
        }
        catch (Exception fault) when (fault is JsonException or FormatFaultException)
        {
            return $"it is not a valid end record: {fault.Message}";
        }

        if (JsonValues.FindDifference(line, LedgerExport.Bytes(blocks, head, _checkpoint)) is { } difference)
        {
            return $"it does not match the {blocks} blocks before it, which end with hash {head}: {difference}";
        }

        return file.ReadEnd() ? null : "unexpected data follows the end record";
    }
}
