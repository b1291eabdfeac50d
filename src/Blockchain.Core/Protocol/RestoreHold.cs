namespace Blockchain.Core.Protocol;

/// <summary>Keeps a restored bank from serving. Its ledger may lack settings, such as a suspension, that no client can
/// supply, and an account that has reported may have newer blocks on another device.</summary>
/// <param name="BackupMs">The Unix time up to which the ledger is known to be complete; 0 if that is unknown.</param>
/// <param name="Reported">The accounts that have reported, and whose blocks are all on disk.</param>
public sealed record RestoreHold(long BackupMs, IReadOnlyList<int> Reported);
