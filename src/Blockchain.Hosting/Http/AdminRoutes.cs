namespace Blockchain.Hosting.Http;

/// <summary>The routes of <c>IBankAdmin</c>.</summary>
public static class AdminRoutes
{
    /// <summary>GET.</summary>
    public const string Status = "/admin/status";

    /// <summary>POST, with <c>?account=</c>.</summary>
    public const string Evict = "/admin/evict";

    /// <summary>POST, with <c>?account=&amp;suspended=</c>.</summary>
    public const string Suspension = "/admin/suspension";

    /// <summary>POST, with <c>?account=</c>.</summary>
    public const string Revoke = "/admin/revoke";

    /// <summary>POST, with <c>?account=</c>.</summary>
    public const string Reinvite = "/admin/reinvite";

    /// <summary>POST, with <c>?open=</c>.</summary>
    public const string Admission = "/admin/admission";

    /// <summary>POST.</summary>
    public const string Release = "/admin/release";

    /// <summary>POST, with <c>?account=</c>.</summary>
    public const string ReleaseAccount = "/admin/release-account";

    /// <summary>GET.</summary>
    public const string Fork = "/admin/fork";

    /// <summary>POST, with <c>?fork=</c>.</summary>
    public const string Resolve = "/admin/resolve";

    /// <summary>POST.</summary>
    public const string ClearLosses = "/admin/clear-losses";

    /// <summary>POST, with a <c>DepositBody</c>.</summary>
    public const string Deposit = "/admin/deposit";

    /// <summary>POST, with a <c>DepositBatchBody</c>.</summary>
    public const string Deposits = "/admin/deposits";

    /// <summary>POST, with a <c>DepositListBody</c>.</summary>
    public const string CheckDeposits = "/admin/check-deposits";

    /// <summary>POST, with an <c>ImportBody</c>.</summary>
    public const string Import = "/admin/import";

    /// <summary>POST, with a <c>LimitBody</c>.</summary>
    public const string Limit = "/admin/limit";

    /// <summary>POST, with a <c>CloseBody</c>.</summary>
    public const string Close = "/admin/close";

    /// <summary>POST, with <c>?confirm=</c>.</summary>
    public const string Upgrade = "/admin/upgrade";

    /// <summary>POST, with <c>?date=</c>.</summary>
    public const string Finalize = "/admin/finalize";

    /// <summary>POST, with <c>?date=</c>.</summary>
    public const string ConfirmDate = "/admin/confirm-date";

    /// <summary>GET.</summary>
    public const string Snapshot = "/admin/snapshot";
}
