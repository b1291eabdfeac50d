using System.Text.Json.Serialization;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Refit;

namespace Blockchain.Bank.Contracts;

/// <summary>The operator's commands. The bank implements them; Refit implements them over HTTP. Both throw
/// <see cref="Infrastructure.Http.ApiException"/> for a refusal.</summary>
public interface IBankAdmin
{
    /// <summary>The state of the bank, its accounts and the lock.</summary>
    [Get(AdminRoutes.Status)]
    Task<BankStatusDto> GetStatusAsync(CancellationToken cancellationToken);

    /// <summary>Removes a member from the view. It may rejoin.</summary>
    [Post(AdminRoutes.Evict)]
    Task<AccountChangeDto> EvictAsync(string account, CancellationToken cancellationToken);

    /// <summary>Keeps an account out of the view, or lets it join again.</summary>
    [Post(AdminRoutes.Suspension)]
    Task<AccountChangeDto> SetSuspendedAsync(string account, bool suspended, CancellationToken cancellationToken);

    /// <summary>Allows or refuses new accounts.</summary>
    [Post(AdminRoutes.Admission)]
    Task<AdmissionDto> SetAdmissionAsync(bool open, CancellationToken cancellationToken);

    /// <summary>Stops waiting for accounts after a restore.</summary>
    [Post(AdminRoutes.Release)]
    Task<ReleaseDto> ReleaseAsync(CancellationToken cancellationToken);

    /// <summary>Credits an account, at most once per idempotency key.</summary>
    [Post(AdminRoutes.Deposit)]
    Task<BookingDto> DepositAsync([Body] DepositBody deposit, CancellationToken cancellationToken);

    /// <summary>Sets an account's credit limit.</summary>
    [Post(AdminRoutes.Limit)]
    Task<BookingDto> SetLimitAsync([Body] LimitBody limit, CancellationToken cancellationToken);

    /// <summary>Closes an account whose balance is zero.</summary>
    [Post(AdminRoutes.Close)]
    Task<BookingDto> CloseAsync([Body] CloseBody close, CancellationToken cancellationToken);

    /// <summary>Upgrades an older ledger now, instead of at the bank's first write.</summary>
    [Post(AdminRoutes.Upgrade)]
    Task<UpgradeDto> UpgradeAsync(CancellationToken cancellationToken);

    /// <summary>Where a backup taken now ends.</summary>
    [Get(AdminRoutes.Snapshot)]
    Task<SnapshotDto> GetSnapshotAsync(CancellationToken cancellationToken);

    /// <summary>Stops waiting for one account after a restore.</summary>
    [Post(AdminRoutes.ReleaseAccount)]
    Task<ReleaseDto> ReleaseAccountAsync(string account, CancellationToken cancellationToken);

    /// <summary>Records the bank's time, so that statements up to a past day, month or year are final.</summary>
    /// <param name="tz">The time zone of the date; null for UTC.</param>
    [Post(AdminRoutes.Finalize)]
    Task<FinalizedDto> FinalizeAsync(string date, string? tz, CancellationToken cancellationToken);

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

    /// <summary>Clears the reports of entries that a failover has lost.</summary>
    [Post(AdminRoutes.ClearLosses)]
    Task<ClearedLossesDto> ClearLossesAsync(CancellationToken cancellationToken);
}

/// <summary>The state of a bank.</summary>
/// <param name="State">One of <see cref="BankStates"/>.</param>
/// <param name="LockHolder">The member in the critical section; null for none.</param>
/// <param name="Awaited">Accounts that a restored bank is waiting for.</param>
public sealed record BankStatusDto(
    string State, string Version, long Blocks, int Epoch, string Deposit, bool AdmissionOpen, string? LockHolder,
    string[] Awaited, AccountStatusDto[] Accounts, int Format)
{
    /// <summary>Why the bank accepts no transfers; null if it does.</summary>
    public string? Reason { get; init; }

    /// <summary>What is wrong with the clocks of the bank and its clients.</summary>
    public string[]? ClockWarnings { get; init; }

    /// <summary>Clients that have proven that the ledger lacks blocks.</summary>
    public string[]? MissingFrom { get; init; }

    /// <summary>Suspended names that no account has.</summary>
    public string[]? SuspendedUnknown { get; init; }

    /// <summary>Confirmed entries that a failover has lost.</summary>
    public LostEntryDto[]? Lost { get; init; }

    /// <summary>When the bank took its newest backup, in UTC; null if it has taken none since its start.</summary>
    public string? BackupTime { get; init; }

    /// <summary>Why there is no current backup; null if there is one, or if play money needs none.</summary>
    public string? BackupWarning { get; init; }

    /// <summary>Set while a restored bank waits for <c>admin release</c>.</summary>
    public RestoreDto? Restore { get; init; }
}

/// <summary>What a bank was restored from.</summary>
/// <param name="BackupTime">The time of the backup, or of a copied ledger's last entry; null if it is unknown.</param>
/// <param name="NewerBackup">An automatic backup with more blocks than the bank started with, or null.</param>
public sealed record RestoreDto(string? BackupTime, string? NewerBackup = null);

/// <summary>One account in <see cref="BankStatusDto"/>.</summary>
/// <param name="Version">Its client's release; null if it has not connected since the bank started.</param>
/// <param name="UnrecoveredBlocks">Blocks that it holds and a restored bank still lacks.</param>
/// <param name="WaitingFor">The members that its transfer is waiting for.</param>
public sealed record AccountStatusDto(
    int Id, string Name, bool Member, bool Connected, bool Suspended, string? Version, long UnrecoveredBlocks,
    string[] WaitingFor, string CreditLimit, bool Closed)
{
    /// <summary>Whether its client is connected as a follower outside the view.</summary>
    public bool Follower { get; init; }

    /// <summary>Whether it was imported and is not claimed yet, so that the treasurer holds its key.</summary>
    public bool Managed { get; init; }

    /// <summary>Whether it is closed, and its key has no access to the bank.</summary>
    public bool Revoked { get; init; }

    /// <summary>Whether it is claimed, but the treasurer can replace its key through its guardians.</summary>
    public bool RecoverableByTreasurer { get; init; }

    /// <summary>Accounts that can each replace its key alone, by first taking over its guardians; at most 16.
    /// </summary>
    public string[]? RecoverableBy { get; init; }

    /// <summary>The members that its client says it ignores; omitted for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IgnoredPeerDto[]? Ignored { get; init; }
}

/// <summary>The result of a command on one account.</summary>
/// <param name="Id">0 for a suspended name that no account has.</param>
/// <param name="Changed">False if the account was already in the requested state.</param>
public sealed record AccountChangeDto(int Id, string Name, bool Changed)
{
    /// <summary>What else the command affects; omitted for nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Warnings { get; init; }
}

/// <summary>Whether new accounts can be opened.</summary>
public sealed record AdmissionDto(bool AdmissionOpen);

/// <summary>The result of a release.</summary>
/// <param name="Changed">False if the bank was not waiting.</param>
/// <param name="Skipped">The accounts that it was still waiting for.</param>
public sealed record ReleaseDto(bool Changed, string[] Skipped);

/// <summary>The result of finalizing a period.</summary>
/// <param name="Through">Its last day.</param>
/// <param name="Changed">False if it was already final.</param>
public sealed record FinalizedDto(string Through, bool Changed);

/// <summary>The bank's time, which the operator has confirmed.</summary>
public sealed record ConfirmedTimeDto(string Time);

/// <summary>The end of the durable ledger, with the stored policy at that moment.</summary>
public sealed record SnapshotDto(CheckpointDto Checkpoint, string Policy);

/// <summary>The JSON types of <see cref="IBankAdmin"/>.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BankStatusDto))]
[JsonSerializable(typeof(AccountChangeDto))]
[JsonSerializable(typeof(RevocationDto))]
[JsonSerializable(typeof(ReinvitationDto))]
[JsonSerializable(typeof(AdmissionDto))]
[JsonSerializable(typeof(ReleaseDto))]
[JsonSerializable(typeof(ForkDto))]
[JsonSerializable(typeof(ClearedLossesDto))]
[JsonSerializable(typeof(DepositBody))]
[JsonSerializable(typeof(DepositBatchBody))]
[JsonSerializable(typeof(DepositBatchDto))]
[JsonSerializable(typeof(DepositListBody))]
[JsonSerializable(typeof(DepositListDto))]
[JsonSerializable(typeof(ImportBody))]
[JsonSerializable(typeof(ImportDto))]
[JsonSerializable(typeof(LimitBody))]
[JsonSerializable(typeof(CloseBody))]
[JsonSerializable(typeof(BookingDto))]
[JsonSerializable(typeof(UpgradeDto))]
[JsonSerializable(typeof(FinalizedDto))]
[JsonSerializable(typeof(ConfirmedTimeDto))]
[JsonSerializable(typeof(SnapshotDto))]
public sealed partial class AdminJson : JsonSerializerContext;

/// <summary>The result of a reinvitation.</summary>
/// <param name="Block">The block that replaces the temporary key.</param>
/// <param name="Invitation">The file that holds the new invitation, on the bank's machine.</param>
/// <param name="Warnings">What the operator should check.</param>
public sealed record ReinvitationDto(int Id, string Name, long Block, string Invitation, string[] Warnings)
{
    /// <summary>The file that holds it as a link for a browser; null without a web listener.</summary>
    public string? Link { get; init; }
}

/// <summary>A block or an operator's setting that a bank confirmed, and that a failover has lost.</summary>
/// <param name="Block">Its index in the lost history; null for a setting.</param>
/// <param name="Repeated">Whether the ledger has the same transfer or deposit again, in another block.</param>
public sealed record LostEntryDto(long? Block, string Text, bool Repeated);

/// <summary>The reports that the operator has cleared.</summary>
public sealed record ClearedLossesDto(LostEntryDto[] Cleared);
