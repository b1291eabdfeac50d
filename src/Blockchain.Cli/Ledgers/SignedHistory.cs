using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Errors;

namespace Blockchain.Cli.Ledgers;

/// <summary>The blocks that a valid source proves the bank to have signed. It holds the bank to them.</summary>
/// <param name="First">The index of the first of the <paramref name="Hashes"/>.</param>
/// <param name="Last">The index of the checkpoint.</param>
internal sealed record SignedHistory(
    SourceResult Source, Hash Ledger, long First, long Last, IReadOnlyList<Hash> Hashes)
{
    private Hash this[long index] => Hashes[(int)(index - First)];

    /// <summary>Fails each receipt for which another source has a different signed block. Whole ledgers are compared
    /// by <see cref="Verification.FindParting"/>.</summary>
    public static SourceResult[] CheckReceipts(SourceResult[] results)
    {
        SignedHistory[] all = [.. results.Select(Of).OfType<SignedHistory>()];
        return Array.ConvertAll(results, result => result is { Receipt: not null, Report: { Holds: true } report }
            ? result with { Report = report with { Fault = all.SelectMany(Of(result)!.Conflicts).FirstOrDefault() } }
            : result);
    }

    /// <summary>Fails a running bank that lacks signed blocks of another ledger.</summary>
    public static async Task<SourceResult> CheckBankAsync(
        UrlSource bank, SourceResult result, SourceResult[] all, CancellationToken cancellation)
    {
        long count = result.Hashes.Count;
        if (result is not { Kind: "bank", Report: { Holds: true } report, Hashes: [.., var head] }
            || all.Where(each => each.Receipt is null).Select(Of).OfType<SignedHistory>()
                .Where(each => each.Last >= count && each[count - 1] == head).MaxBy(each => each.Last) is not { } kept)
        {
            return result;
        }

        try
        {
            // In this order, a restore that ends meanwhile is not taken for a rollback.
            bool isRestoring = await bank.IsRestoringAsync(cancellation);

            // The bank may have grown since it was read.
            await foreach (Hash hash in bank.ReadHashesAsync(count, head, cancellation))
            {
                if (hash != kept[count])
                {
                    return result with { Report = report with { Fault = kept.ConflictAt(count) }, IsRolledBack = true };
                }

                if (++count > kept.Last)
                {
                    return result;
                }
            }

            string blocks = count == kept.Last ? $"block {count}" : $"blocks {count} to {kept.Last}";
            string lack = $"the bank lacks {blocks}, which it signed in {kept.Source.Title}";
            string advice = isRestoring ? ". It says that it is being restored, so verify again once it serves" : "";
            AuditFault fault = new(count, AuditFaultKind.WrongCheckpoint, lack + advice);
            return result with { Report = report with { Fault = fault }, IsRolledBack = !isRestoring };
        }
        catch (Exception fault) when (fault is not OperationCanceledException and not InvariantException)
        {
            (int exitCode, string line) = Failures.Explain(fault);
            return result with { Report = null, Failure = line, FailureCode = exitCode };
        }
    }

    private static SignedHistory? Of(SourceResult result)
    {
        if (result.Receipt is not { } receipt)
        {
            return result is { Report.Checkpoint: { } checkpoint, Hashes: [var ledger, ..] }
                ? new(result, ledger, 0, checkpoint.Index, result.Hashes)
                : null;
        }

        List<Hash> hashes = [receipt.Previous];
        foreach (ReadOnlyMemory<byte> block in receipt.Following.Prepend(receipt.Payment.Canonical))
        {
            hashes.Add(Hash.Link(hashes[^1], block.Span));
        }

        return new(result, receipt.Ledger, receipt.Index - 1, receipt.Checkpoint.Index, hashes);
    }

    private IEnumerable<AuditFault> Conflicts(SignedHistory other)
    {
        bool isSameBank = (Ledger, Source.BankKey) == (other.Ledger, other.Source.BankKey);
        (long from, long to) = (Math.Max(First, other.First), Math.Min(Last, other.Last));
        return isSameBank && from <= to
            ? Enumerable.Sequence(from, to, 1).Where(index => this[index] != other[index]).Select(other.ConflictAt)
            : [];
    }

    private AuditFault ConflictAt(long index) =>
        new(index, AuditFaultKind.Parted, $"the bank signed two histories: {Source.Title} has another block {index}");
}
