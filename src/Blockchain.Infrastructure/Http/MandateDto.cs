using Blockchain.Core.Ledger;

namespace Blockchain.Infrastructure.Http;

/// <summary>What an account's owner has authorized, and what its guardians have approved so far.</summary>
/// <param name="Threshold">How many of the guardians must approve; 0 if there are none.</param>
public sealed record MandateDto(int Threshold, int[] Guardians, AllowanceDto[] Allowances, ApprovalDto[] Approvals)
{
    /// <summary>Converts a mandate; null if it authorizes nothing.</summary>
    public static MandateDto? From(Mandate mandate) => mandate is { Guardians.Threshold: 0, Allowances.IsEmpty: true }
        ? null
        : new(
            mandate.Guardians.Threshold, [.. mandate.Guardians.Members],
            [.. mandate.Allowances.Select(each => new AllowanceDto(
                each.Key, each.Value.Remaining.ToString(), each.Value.Collected.ToString()))],
            [.. mandate.Approvals.Select(open => new ApprovalDto(open.Guardian, SettingDto.From(open.Approval)))]);
}

/// <summary>What a collector may still take, and what it has taken since the allowance was granted.</summary>
public sealed record AllowanceDto(int Collector, string Remaining, string Collected);

/// <summary>A guardian's open approval.</summary>
public sealed record ApprovalDto(int Guardian, SettingDto Setting);
