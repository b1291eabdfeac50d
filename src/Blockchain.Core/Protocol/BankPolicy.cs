using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol;

/// <summary>What the operator has decided, and the evidence that keeps the bank from writing. It is stored with the
/// ledger but is not part of the chain.</summary>
/// <param name="Deposit">The opening balance of a new account; see <see cref="OpeningBalance"/>.</param>
public sealed record BankPolicy(Money Deposit)
{
    /// <summary>The policy of a bank whose operator has changed nothing.</summary>
    public static BankPolicy Default { get; } = new(new Money(10_00));

    /// <summary>Whether the operator has named <see cref="Deposit"/>. That matters only if it equals the default.
    /// </summary>
    public bool IsDepositChosen { get; init; }

    /// <summary>Whether new accounts can be opened.</summary>
    public bool IsAdmissionOpen { get; init; } = true;

    /// <summary>Names of the accounts that may not be members.</summary>
    public IReadOnlyList<string> Suspended { get; init; } = [];

    /// <summary>Names of the closed accounts whose keys have no access to the bank.</summary>
    public IReadOnlyList<string> Revoked { get; init; } = [];

    /// <summary>SHA-256 of the secret of each general invitation that a revocation has ended.</summary>
    public IReadOnlyList<string> RevokedInvitations { get; init; } = [];

    /// <summary>Set by a restore: the bank appends nothing of its own until every account has reported and handed
    /// over the blocks that the backup lacks.</summary>
    public bool AwaitsAllAccounts { get; init; }

    /// <summary>The accounts that the operator has stopped waiting for in the current restore.</summary>
    public IReadOnlyList<int> ReleasedAccounts { get; init; } = [];

    /// <summary>Set from a restore until the operator releases the bank, which writes nothing meanwhile.</summary>
    public RestoreHold? Hold { get; init; }

    /// <summary>Whether the ledger was copied to another store, where it continues.</summary>
    public bool IsRetired { get; init; }

    /// <summary>Proof that the ledger lacks blocks, at most one per holder. The bank appends nothing of its own until
    /// it has recovered them or the operator gives them up.</summary>
    public IReadOnlyList<HeldCheckpoint> Missing { get; init; } = [];

    /// <summary>The cause of the ALARM; null if there is none.</summary>
    public HeldCheckpoint? Fork { get; init; }

    /// <summary>Blocks of the histories that the operator has rejected. A chain with one of them raises no ALARM.
    /// </summary>
    public IReadOnlyList<BlockRef> Abandoned { get; init; } = [];

    /// <summary>What the next new account gets. The default is play money, which real books must not have.</summary>
    public Money OpeningBalance(LedgerState ledger) =>
        ledger.KeepsRealBooks && !IsDepositChosen && Deposit == Default.Deposit ? Money.Zero : Deposit;

    /// <summary>Whether an account is suspended.</summary>
    public bool IsSuspended(Account account) => IsSuspendedName(account.Name);

    /// <summary>Whether an account is unclaimed and suspended. Its invitation may have leaked, and a claim is final.
    /// </summary>
    public bool BarsClaim(Account account) => account.IsManaged && IsSuspended(account);

    /// <summary>A restore can suspend a name that the backup lacks.</summary>
    public bool IsSuspendedName(string name) => Suspended.Contains(name, StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether an account's access is revoked.</summary>
    public bool IsRevoked(Account account) => account.IsClosed && Revoked.Contains(account.Name);

    /// <summary>This policy at the start or the end of a restore.</summary>
    public BankPolicy WithRestore(bool isAwaiting) =>
        this with { AwaitsAllAccounts = isAwaiting, ReleasedAccounts = [], Hold = null };

    /// <summary>This policy at the start of a restore that only the operator can end.</summary>
    /// <param name="backupMs">See <see cref="RestoreHold.BackupMs"/>.</param>
    public BankPolicy WithHold(long backupMs) =>
        WithRestore(isAwaiting: true) with { Hold = new RestoreHold(backupMs, []), IsRetired = false };

    /// <summary>The operator stops waiting for everyone.</summary>
    public BankPolicy WithAllReleased() => WithRestore(isAwaiting: false) with { Missing = [] };

    /// <summary>The operator stops waiting for one client.</summary>
    /// <param name="account">Null if the ledger has no account with that name.</param>
    public BankPolicy WithReleased(string name, int? account) => this with
    {
        Missing = [.. Missing.Where(each => !each.Holder.Equals(name, StringComparison.OrdinalIgnoreCase))],
        ReleasedAccounts =
            AwaitsAllAccounts && account is { } id ? [.. ReleasedAccounts.Union([id])] : ReleasedAccounts,
    };

    /// <summary>The operator keeps the bank's history, which ends the ALARM.</summary>
    public BankPolicy WithForkResolved() => Fork is null ? this : WithAbandoned(Fork) with { Fork = null };

    internal BankPolicy WithAbandoned(HeldCheckpoint history) =>
        this with { Abandoned = [.. Abandoned.Union([history.Block, history.Divergence ?? history.Block])] };
}
