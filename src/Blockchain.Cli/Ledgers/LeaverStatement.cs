using Blockchain.Bookkeeping.Statements;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Ledgers;

/// <summary>The statements of members who have left, for the treasurer's page. Every call hashes and replays the whole
/// ledger, but skips the signatures that an earlier one has checked. It serves one call at a time.</summary>
internal sealed class LeaverStatement
{
    private (long Count, Hash Head) _checked;

    /// <summary>Audits a bank's ledger, and reads the whole statement of a closed account from it.</summary>
    /// <returns>Null if no closed account has that name.</returns>
    public async Task<Statement?> ReadAsync(Uri bank, string name, CancellationToken cancellation)
    {
        using UrlSource source = new("the bank", new ReadAccess(bank));
        return await ReadAsync(source, name, cancellation);
    }

    /// <inheritdoc cref="ReadAsync(Uri, string, CancellationToken)"/>
    public async Task<Statement?> ReadAsync(LedgerSource source, string name, CancellationToken cancellation)
    {
        (long count, Hash head) = _checked;
        VerifiedLedger ledger = await VerifiedLedger.AuditAsync(
            source, bankKey: null, new ParallelAudit { CheckedBlocks = count }, cancellation);
        if (count > 0 && (ledger.Count < count || ledger.State.HashAt(count - 1) != head))
        {
            // The skipped signatures were those of other blocks, as after a restore.
            ledger = await VerifiedLedger.AuditAsync(source, bankKey: null, cancellation);
        }

        if (ledger.State.FindNamed(name) is not { IsClosed: true } account)
        {
            return null;
        }

        // A ledger with a closed account is past format 1, in which a later block could extend the last request.
        _checked = (ledger.Count, ledger.State.Head);
        StatementBuilder statement = new(ledger.State, ledger.Count, account.Id, default);
        await ledger.ReadAsync([statement], cancellation);
        return statement.Build();
    }
}
