using Blockchain.Bank.Store;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Prompt;

/// <summary>Audits the ledger of a running bank from its stored bytes, signatures included, as a stranger
/// would.</summary>
internal static class LedgerCheck
{
    /// <summary>Audits what is durable now.</summary>
    /// <exception cref="IntegrityException">Rows cannot be read.</exception>
    public static AuditReport Run(ILedgerStore store, CancellationToken cancel)
    {
        ParallelAudit audit = new();
        Checkpoint? checkpoint = store.Checkpoint;
        long count = store.Count;
        audit.Run(LedgerReplay.Records(store.Read).TakeWhile(record => record.Index < count), cancel);
        if (audit.Ledger.Hashes.Count < count)
        {
            audit.Ledger.Fail(
                audit.Ledger.Hashes.Count, AuditFaultKind.WrongIndex, "blocks are missing from here on");
        }

        return audit.Ledger.Finish(checkpoint);
    }
}
