using Blockchain.Bookkeeping.Statements;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Ledgers;

/// <summary>The statement of a member who has left, for the treasurer's page.</summary>
internal static class LeaverStatement
{
    /// <summary>Audits a bank's ledger, and reads the whole statement of a closed account from it.</summary>
    /// <returns>Null if no closed account has that name.</returns>
    public static async Task<Statement?> ReadAsync(Uri bank, string name, CancellationToken cancellation)
    {
        using UrlSource source = new("the bank", new ReadAccess(bank));
        VerifiedLedger ledger = await VerifiedLedger.AuditAsync(source, bankKey: null, cancellation);
        if (ledger.State.FindNamed(name) is not { IsClosed: true } account)
        {
            return null;
        }

        StatementBuilder statement = new(ledger.State, ledger.Count, account.Id, default);
        await ledger.ReadAsync([statement], cancellation);
        return statement.Build();
    }
}
