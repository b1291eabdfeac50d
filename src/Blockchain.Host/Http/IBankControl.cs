using Refit;

namespace Blockchain.Host.Http;

/// <summary>The operator's commands, including those added since <see cref="IBankOperator"/> was released.</summary>
public interface IBankControl : IBankOperator
{
    /// <summary>Ends a closed account's access, and replaces the general invitation, which its client stores.</summary>
    [Post(AdminRoutes.Revoke)]
    Task<RevocationDto> RevokeAsync(string account, CancellationToken cancellationToken);

    /// <summary>Books the first deposits of a batch in one view change. A refusal concerns the very first.</summary>
    [Post(AdminRoutes.Deposits)]
    Task<DepositBatchDto> DepositBatchAsync([Body] DepositBatchBody batch, CancellationToken cancellationToken);

    /// <summary>Voids the personal invitation of an unclaimed account, and writes a new one.</summary>
    [Post(AdminRoutes.Reinvite)]
    Task<ReinvitationDto> ReinviteAsync(string account, CancellationToken cancellationToken);

    /// <summary>The fork that has stopped the bank, with what each side has.</summary>
    [Get(AdminRoutes.Fork)]
    Task<ForkDto> GetForkAsync(CancellationToken cancellationToken);

    /// <summary>Keeps the bank's history. Fails with 409 unless the fork with this id is stopping the bank.</summary>
    [Post(AdminRoutes.Resolve)]
    Task<ForkDto> ResolveForkAsync(string fork, CancellationToken cancellationToken);
}

/// <summary>The result of a reinvitation.</summary>
/// <param name="Block">The block that replaces the temporary key.</param>
/// <param name="Invitation">The file that holds the new invitation, on the bank's machine.</param>
/// <param name="Warnings">What the operator should check.</param>
public sealed record ReinvitationDto(int Id, string Name, long Block, string Invitation, string[] Warnings)
{
    /// <summary>The file that holds it as a link for a browser; null without a web listener.</summary>
    public string? Link { get; init; }
}
