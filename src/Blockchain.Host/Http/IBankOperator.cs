using Refit;

namespace Blockchain.Host.Http;

/// <summary>More of the operator's commands. A released interface cannot gain members without breaking its
/// implementers, so those that <see cref="IBankAdmin"/> lacks are here.</summary>
public interface IBankOperator : IBankAdmin
{
    /// <summary>Stops waiting for one account after a restore.</summary>
    [Post(AdminRoutes.ReleaseAccount)]
    Task<ReleaseDto> ReleaseAccountAsync(string account, CancellationToken cancellationToken);

    /// <summary>Records the bank's time, so that statements up to a past day, month or year are final.</summary>
    /// <param name="tz">The time zone of the date; null for UTC.</param>
    [Post(AdminRoutes.Finalize)]
    Task<FinalizedDto> FinalizeAsync(string date, string? tz, CancellationToken cancellationToken);

    /// <summary>Moves the ledger to format 3 or 4.</summary>
    /// <param name="confirm">Whether to go ahead even if that locks out older clients.</param>
    [Post(AdminRoutes.Upgrade)]
    Task<UpgradeDto> UpgradeToAsync(int format, bool confirm, CancellationToken cancellationToken);

    /// <summary>Opens the accounts in a list of members, all or none, and writes their invitations.</summary>
    [Post(AdminRoutes.Import)]
    Task<ImportDto> ImportAsync([Body] ImportBody import, CancellationToken cancellationToken);

    /// <summary>Checks a list of deposits, and books nothing.</summary>
    [Post(AdminRoutes.CheckDeposits)]
    Task<DepositListDto> CheckDepositsAsync([Body] DepositListBody list, CancellationToken cancellationToken);

    /// <summary>Confirms the bank's clock, provided that it shows this day.</summary>
    /// <param name="tz">The time zone of the date; null for any.</param>
    [Post(AdminRoutes.ConfirmDate)]
    Task<ConfirmedTimeDto> ConfirmDateAsync(string date, string? tz, CancellationToken cancellationToken);
}
