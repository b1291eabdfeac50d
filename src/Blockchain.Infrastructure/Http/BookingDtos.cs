using System.Text.Json.Serialization;

namespace Blockchain.Infrastructure.Http;

/// <summary>A deposit. Unknown members are refused, because a misspelled key would let a retry count twice.</summary>
/// <param name="Account">The account's name or number.</param>
/// <param name="Key">The idempotency key.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record DepositBody(string Account, string Amount, string? Memo = null, string? Key = null)
{
    /// <summary>Whether to accept a deposit that resembles an earlier one of its account and amount: by its date, or by
    /// a key that differs only in letter case or quotation marks.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllowSimilar { get; init; }

    /// <summary>The value date, as YYYY-MM-DD; omitted for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Date { get; init; }

    /// <summary>Whether only to check the deposit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DryRun { get; init; }

    /// <summary>What all balances must add up to afterward; omitted for no check.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ExpectTotal { get; init; }
}

/// <summary>A credit limit; the members are those of <see cref="DepositBody"/>.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record LimitBody(string Account, string Amount);

/// <summary>An account to close.</summary>
/// <param name="Account">The account's name or number.</param>
/// <param name="Confirm">Whether to accept leaving a collection unpaid or an account unguarded.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record CloseBody(string Account, bool Confirm = false)
{
    /// <summary>Whether only to report what closing it would leave unpaid or unguarded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DryRun { get; init; }

    /// <summary>Whether to refuse if it would leave a collection unpaid or an account unguarded; true if omitted.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Strict { get; init; }
}

/// <summary>An account after a deposit, a change of its limit, or its closing. The result is on disk.</summary>
/// <param name="Changed">False if the ledger already had this deposit, limit or closing.</param>
/// <param name="Block">The block that records it; null for an unchanged limit or closing.</param>
/// <param name="Txid">The id of a deposit.</param>
public sealed record BookingDto(
    int Id, string Name, bool Changed, long? Block, string? Txid, string Balance, string CreditLimit, bool Closed)
{
    /// <summary>After a closing: the accounts that it guarded, which now have too few open guardians.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Unguarded { get; init; }

    /// <summary>After a closing: the unpaid collections by and from the account. Some may be forgiven.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OwedRow[]? Unpaid { get; init; }

    /// <summary>After a closing: the end of the account's access.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RevocationDto? Revocation { get; init; }

    /// <summary>Set if a clock was in doubt when the block was booked.</summary>
    public string? ClockWarning { get; init; }

    /// <summary>True if nothing was booked, and the balance is what it would be; otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DryRun { get; init; }

    /// <summary>How the sum of all balances compares with the expected total, and whether a repeated deposit has been
    /// reversed; omitted for neither.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Note { get; init; }
}

/// <summary>The result of a revocation.</summary>
/// <param name="Changed">False if the account's access was already revoked.</param>
/// <param name="InvitationReplaced">Whether this command replaced the general invitation.</param>
/// <param name="Warnings">What access remains.</param>
public sealed record RevocationDto(int Id, string Name, bool Changed, bool InvitationReplaced, string[] Warnings);

/// <summary>The ledger's format after an upgrade.</summary>
/// <param name="Changed">False if it already had that format.</param>
public sealed record UpgradeDto(int Format, bool Changed);
