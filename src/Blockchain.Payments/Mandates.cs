using System.Text.Json.Serialization;

namespace Blockchain.Payments;

/// <summary>An allowance. Accounts are given by name or number, and a dry run changes nothing.</summary>
public sealed record AllowanceRequest(string Collector, string Amount, bool DryRun = false);

/// <summary>Money to collect.</summary>
/// <param name="Key">The idempotency key. Each row of a list needs its own.</param>
public sealed record CollectionRequest(
    string Payer, string Amount, string? Memo = null, string? Key = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool DryRun = false)
{
    /// <summary>Whether to hold the retry of a failed collection if its payer has sent anything since. It is only for
    /// a single collection, and is true by default.</summary>
    [JsonIgnore]
    public bool Strict { get; init; } = true;

    /// <summary>False to retry a failed collection although its payer has sent something since.</summary>
    [JsonInclude]
    [JsonPropertyName("strict")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal bool? StrictField => Strict ? null : false;
}

/// <summary>1 to 1,000 collections.</summary>
public sealed record CollectionListRequest(IReadOnlyList<CollectionRequest> Transfers, bool DryRun = false);

/// <summary>Guardians, of whom <paramref name="Threshold"/> must approve. 0 and an empty list remove them.</summary>
public sealed record GuardiansRequest(int Threshold, IReadOnlyList<string> Guardians, bool DryRun = false);

/// <summary>A display name of at most 70 characters. An empty one removes it.</summary>
public sealed record DisplayNameRequest(string Text, bool DryRun = false);

/// <summary>A new key to approve, as <c>blockchain client recover</c> printed it.</summary>
public sealed record KeyApprovalRequest(string Account, string PublicKey, bool DryRun = false);

/// <summary>A correction to approve.</summary>
/// <param name="Original">The deposit's id or block index.</param>
/// <param name="Amount">How much is to be reversed in total, earlier corrections included; null for all.</param>
public sealed record CorrectionApprovalRequest(string Original, string? Amount = null, bool DryRun = false);

/// <summary>What an account has authorized, and what others have entrusted to it. Accounts are given by name.</summary>
/// <param name="Managed">Whether it was imported and its member has not claimed it.</param>
/// <param name="Threshold">How many of its guardians must approve; 0 if it has none.</param>
/// <param name="GuardianOf">The accounts that have named it as a guardian.</param>
/// <param name="Allowances">Those that it has granted or received.</param>
/// <param name="Approvals">Those that are open for it, or for an account that it guards.</param>
public sealed record AccountMandate(
    int Account, string Name, string? DisplayName, bool Managed, int Threshold, IReadOnlyList<string> Guardians,
    IReadOnlyList<string> GuardianOf, IReadOnlyList<AllowanceStatus> Allowances, IReadOnlyList<OpenApproval> Approvals)
{
    /// <summary>Who can take it over alone through a chain of guardians, in sentences.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }

    /// <inheritdoc cref="Payment.LocalCopy"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LocalCopy { get; init; }

    /// <inheritdoc cref="Payment.Incomplete"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Incomplete { get; init; }
}

/// <summary>What a collector may still take, and what it has taken since the allowance was granted.</summary>
public sealed record AllowanceStatus(string Payer, string Collector, string Remaining, string Collected);

/// <summary>A new key or a correction that has approvals but has not taken effect.</summary>
/// <param name="PublicKey">The new key; null for a correction.</param>
/// <param name="Deposit">The block of the deposit to correct; null for a key.</param>
/// <param name="Remaining">What would be left of that deposit.</param>
public sealed record OpenApproval(
    string Account, IReadOnlyList<string> Approvers, int Threshold, string? PublicKey, long? Deposit,
    string? Remaining);
