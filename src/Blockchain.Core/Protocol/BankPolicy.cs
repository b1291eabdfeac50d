using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol;

/// <summary>What the operator has decided. It is stored with the ledger but is not part of the chain.</summary>
/// <param name="Deposit">The opening balance of a new account.</param>
public sealed record BankPolicy(Money Deposit)
{
    /// <summary>The policy of a bank whose operator has changed nothing.</summary>
    public static BankPolicy Default { get; } = new(new Money(10_00));

    /// <summary>Whether new accounts can be opened.</summary>
    public bool IsAdmissionOpen { get; init; } = true;

    /// <summary>Names of the accounts that may not be members.</summary>
    public IReadOnlyList<string> Suspended { get; init; } = [];

    /// <summary>Names of the closed accounts whose keys have no access to the bank.</summary>
    public IReadOnlyList<string> Revoked { get; init; } = [];

    /// <summary>SHA-256 of the secret of each general invitation that a revocation has ended.</summary>
    public IReadOnlyList<string> RevokedInvitations { get; init; } = [];

    /// <summary>The accounts whose client could read format 3 when it last connected. Maintained only until the ledger
    /// has that format.</summary>
    public IReadOnlyList<int> UpgradedAccounts { get; init; } = [];

    /// <summary>The same for format 4.</summary>
    public IReadOnlyList<int> Format4Accounts { get; init; } = [];

    /// <summary>Set by a restore: the bank appends nothing of its own until every account has reported and handed
    /// over the blocks that the backup lacks.</summary>
    public bool AwaitsAllAccounts { get; init; }

    /// <summary>The accounts that the operator has stopped waiting for in the current restore.</summary>
    public IReadOnlyList<int> ReleasedAccounts { get; init; } = [];

    /// <summary>Whether an account is suspended.</summary>
    public bool IsSuspended(Account account) => Suspended.Contains(account.Name);

    /// <summary>Whether an account's access is revoked.</summary>
    public bool IsRevoked(Account account) => account.IsClosed && Revoked.Contains(account.Name);

    /// <summary>This policy at the start or the end of a restore.</summary>
    public BankPolicy WithRestore(bool isAwaiting) =>
        this with { AwaitsAllAccounts = isAwaiting, ReleasedAccounts = [] };
}
