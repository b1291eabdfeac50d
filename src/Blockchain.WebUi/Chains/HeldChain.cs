using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.WebUi.Chains;

/// <summary>The ledger as one party holds it.</summary>
/// <param name="Holder">Number of the party, 0 for the bank.</param>
/// <param name="Blocks">Its settled blocks, from the first on.</param>
/// <param name="Checkpoint">The last block that the bank has signed, as this party knows it; null for none.</param>
internal sealed record HeldChain(int Holder, IReadOnlyList<Block> Blocks, Checkpoint? Checkpoint)
{
    /// <inheritdoc cref="Authentication.Caveat"/>
    public string? Caveat { get; private init; }

    /// <summary>The part that counts of the copy in which the bank has signed the most; null if no copy is valid.
    /// </summary>
    /// <param name="bankKey">The hash of the bank's key; null if it is not known.</param>
    public static HeldChain? MostAuthentic(IEnumerable<HeldChain> copies, string? bankKey) => copies
        .Select(copy => copy.Authenticate(bankKey)).OfType<HeldChain>()
        .MaxBy(copy => (copy.Checkpoint is not null, copy.Blocks.Count));

    private HeldChain? Authenticate(string? bankKey)
    {
        ParallelAudit audit = new();
        audit.Run(Blocks.Select((block, index) => new RawBlock(index, block.Canonical, null)), default);
        AuditReport whole = audit.Ledger.Finish(Checkpoint, mayEndInsideRequest: true);
        Authentication counted = Authentication.Of(audit.Ledger, whole, isForeign: true, bankKey);
        return counted.Report.Holds
            ? this with { Blocks = [.. Blocks.Take((int)counted.Report.Count)], Caveat = counted.Caveat }
            : null;
    }
}
