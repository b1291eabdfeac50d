using Refit;

namespace Blockchain.Host.Http;

/// <summary>All of the operator's commands. New ones go here, because a released interface cannot gain members.
/// </summary>
internal interface IBankCommands : IBankControl
{
    /// <summary>Clears the reports of entries that a failover has lost.</summary>
    [Post(AdminRoutes.ClearLosses)]
    Task<ClearedLossesDto> ClearLossesAsync(CancellationToken cancellationToken);
}

/// <summary>A block or an operator's setting that a bank confirmed, and that a failover has lost.</summary>
/// <param name="Block">Its index in the lost history; null for a setting.</param>
/// <param name="Repeated">Whether the ledger has the same transfer or deposit again, in another block.</param>
public sealed record LostEntryDto(long? Block, string Text, bool Repeated);

/// <summary>The reports that the operator has cleared.</summary>
public sealed record ClearedLossesDto(LostEntryDto[] Cleared);
