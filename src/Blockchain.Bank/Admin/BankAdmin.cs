using Blockchain.Bank.Contracts;
using Blockchain.Bank.Failover;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Carries out the operator's commands, for the bank's prompt and for <c>blockchain admin</c>.</summary>
/// <param name="importer">Null if the caller has no access to the bank's key and folder.</param>
/// <param name="revoker">Null in the same case.</param>
/// <param name="forks">Null in the same case.</param>
/// <param name="losses">Null unless the ledger is in PostgreSQL.</param>
public sealed class BankAdmin(
    BankService service, Importer? importer = null, Revoker? revoker = null, ForkResolver? forks = null,
    LossMonitor? losses = null, BackupMonitor? backups = null) : IBankAdmin
{
    private static readonly StringComparer Names = StringComparer.OrdinalIgnoreCase;

    private readonly Bookkeeper _books = new(service, Find);
    private readonly Timekeeper _time = new(service);

    /// <inheritdoc/>
    public async Task<BankStatusDto> GetStatusAsync(CancellationToken cancellationToken)
    {
        BankStatusDto status = await BankStatus.CollectAsync(service, cancellationToken);
        return status with
        {
            Lost = losses is null ? [] : await losses.ListAsync(cancellationToken),
            BackupTime = backups?.Newest,
            BackupWarning = backups?.Warning,
            Restore = status.Restore is { } restore ? restore with { NewerBackup = backups?.Newer } : null,
        };
    }

    /// <inheritdoc/>
    public async Task<ClearedLossesDto> ClearLossesAsync(CancellationToken cancellationToken) =>
        new(losses is null ? [] : await losses.ClearAsync(cancellationToken));

    /// <inheritdoc/>
    public Task<AccountChangeDto> EvictAsync(string account, CancellationToken cancellationToken) =>
        service.ChangeAsync(
            bank =>
            {
                Account found = Find(bank, account);
                service.Log.AdminCommand("evict", found.Name);
                AccountChangeDto result = new(found.Id, found.Name, bank.Ledger.IsMember(found.Id));
                return (new BankInput.Evict(found.Id), result);
            },
            cancellationToken);

    /// <inheritdoc/>
    public Task<AccountChangeDto> SetSuspendedAsync(
        string account, bool suspended, CancellationToken cancellationToken) => service.ChangeAsync(
        bank =>
        {
            Account? found = FindUnless(MayLackAccount(bank, account), bank, account);
            if (!suspended && found is not null && bank.Policy.IsRevoked(found))
            {
                throw OrderRunner.Conflict("refused", $"the access of {found.Name} is revoked, which is permanent.");
            }

            string name = found?.Name ?? account;
            service.Log.AdminCommand(suspended ? "suspend" : "resume", name);
            IReadOnlyList<string> before = bank.Policy.Suspended;
            string[] after = [.. suspended ? before.Union([name], Names) : before.Except([name], Names)];
            string[] warnings = found switch
            {
                null => suspended ? [DescribeUnknown(name)] : [],
                _ => DescribeApprovals(bank.Ledger, found, suspended),
            };
            AccountChangeDto result = new(found?.Id ?? 0, name, after.Length != before.Count)
            {
                Warnings = warnings is [] ? null : warnings,
            };
            return (service.Decide(PolicySettings.SuspensionOf(name), bank.Policy with { Suspended = after }), result);
        },
        cancellationToken);

    /// <inheritdoc/>
    public Task<RevocationDto> RevokeAsync(string account, CancellationToken cancellationToken) =>
        revoker?.RevokeAsync(account, cancellationToken) ?? throw Unavailable("revoke");

    /// <inheritdoc/>
    public Task<ReinvitationDto> ReinviteAsync(string account, CancellationToken cancellationToken) =>
        revoker?.ReinviteAsync(account, cancellationToken) ?? throw Unavailable("reinvite");

    /// <inheritdoc/>
    public Task<AdmissionDto> SetAdmissionAsync(bool open, CancellationToken cancellationToken) => service.ChangeAsync(
        bank =>
        {
            service.Log.AdminCommand("admission", open ? "open" : "closed");
            BankPolicy policy = bank.Policy with { IsAdmissionOpen = open };
            return (service.Decide(PolicySettings.Admission, policy), new AdmissionDto(open));
        },
        cancellationToken);

    /// <inheritdoc/>
    public Task<ReleaseDto> ReleaseAsync(CancellationToken cancellationToken) => service.ChangeAsync(
        bank =>
        {
            service.Log.AdminCommand("release", string.Empty);
            string[] skipped = [.. BankStatus.Names(bank, bank.Awaited).Union(BankStatus.Holders(bank), Names)];
            ReleaseDto result = new(bank.Policy.AwaitsAllAccounts || bank.Policy.Missing.Count > 0, skipped);
            return (new BankInput.SetPolicy(bank.Policy.WithAllReleased()), result);
        },
        cancellationToken);

    /// <inheritdoc/>
    public Task<ReleaseDto> ReleaseAccountAsync(string account, CancellationToken cancellationToken) =>
        service.ChangeAsync(
            bank =>
            {
                string[] holders = BankStatus.Holders(bank);
                Account? found = FindUnless(holders.Contains(account, Names), bank, account);
                string name = found?.Name ?? account;
                service.Log.AdminCommand("release", name);
                bool isAwaited = holders.Contains(name, Names)
                    || (found is not null && bank.Policy.AwaitsAllAccounts && bank.Awaited.Contains(found.Id));
                return (
                    new BankInput.SetPolicy(isAwaited ? bank.Policy.WithReleased(name, found?.Id) : bank.Policy),
                    new ReleaseDto(isAwaited, isAwaited ? [name] : []));
            },
            cancellationToken);

    /// <inheritdoc/>
    public Task<ForkDto> GetForkAsync(CancellationToken cancellationToken) =>
        forks?.DescribeAsync(cancellationToken) ?? throw Unavailable("resolve");

    /// <inheritdoc/>
    public Task<ForkDto> ResolveForkAsync(string fork, CancellationToken cancellationToken) =>
        forks?.ResolveAsync(fork, cancellationToken) ?? throw Unavailable("resolve");

    /// <inheritdoc/>
    public Task<SnapshotDto> GetSnapshotAsync(CancellationToken cancellationToken) => service.ReadAsync(
        bank => new SnapshotDto(
            WireConvert.ToDto(service.Sign(bank.DurableCount - 1, bank.Ledger.HashAt(bank.DurableCount - 1)))!,
            StoredPolicy.Serialize(bank.Policy)),
        cancellationToken);

    /// <inheritdoc/>
    public Task<BookingDto> DepositAsync(DepositBody deposit, CancellationToken cancellationToken) =>
        _books.DepositAsync(deposit, cancellationToken);

    /// <inheritdoc/>
    public Task<DepositBatchDto> DepositBatchAsync(DepositBatchBody batch, CancellationToken cancellationToken) =>
        _books.DepositAsync(batch, cancellationToken);

    /// <inheritdoc/>
    public Task<DepositListDto> CheckDepositsAsync(DepositListBody list, CancellationToken cancellationToken) =>
        DepositPlanner.PlanAsync(service, list, cancellationToken);

    /// <inheritdoc/>
    public Task<ImportDto> ImportAsync(ImportBody import, CancellationToken cancellationToken) =>
        importer?.ImportAsync(import, cancellationToken) ?? throw Unavailable("import");

    /// <inheritdoc/>
    public Task<BookingDto> SetLimitAsync(LimitBody limit, CancellationToken cancellationToken) =>
        _books.SetLimitAsync(limit, cancellationToken);

    /// <inheritdoc/>
    public async Task<BookingDto> CloseAsync(CloseBody close, CancellationToken cancellationToken)
    {
        BookingDto closed = await _books.CloseAsync(close, cancellationToken);

        // A caller that hangs up must not leave the account closed and its key valid.
        return close.DryRun || revoker is null
            ? closed
            : closed with { Revocation = await revoker.RevokeAsync(closed.Name, CancellationToken.None) };
    }

    /// <inheritdoc/>
    public Task<UpgradeDto> UpgradeAsync(CancellationToken cancellationToken) => _books.UpgradeAsync(cancellationToken);

    /// <inheritdoc/>
    public Task<FinalizedDto> FinalizeAsync(string date, string? tz, CancellationToken cancellationToken) =>
        _time.FinalizeAsync(date, tz, cancellationToken);

    /// <inheritdoc/>
    public Task<ConfirmedTimeDto> ConfirmDateAsync(string date, string? tz, CancellationToken cancellationToken) =>
        _time.ConfirmAsync(date, tz, cancellationToken);

    /// <summary>The warning for a suspended name that the ledger lacks. Whoever prints it adapts its command, because
    /// the operator may start the program in another way than the bank.</summary>
    public static string DescribeUnknown(string name) =>
        $"the ledger has no account named {name}. The suspension applies if one is recovered. If the name is a typo, "
            + $"run 'blockchain admin resume {name}' and suspend the right one.";

    private static string[] DescribeApprovals(LedgerState ledger, Account guardian, bool isSuspended) =>
    [
        .. from ward in ledger.Accounts
           where ward.Mandate.Approvals.Exists(
               open => open.Guardian == guardian.Id && open.Approval is Setting.ApproveKey)
           select $"{guardian.Name} has approved a new key for {ward.Name}. " + (isSuspended
               ? $"That counts again on 'resume', unless {guardian.Name} gets a new key or {ward.Name} sets its "
                   + "guardians first."
               : $"That counts now, so check 'mandate {ward.Name}' at a client."),
    ];

    private static ApiException Unavailable(string command) =>
        OrderRunner.Conflict("refused", $"this prompt cannot {command}. Use 'blockchain admin {command}'.");

    // An account opened after the backup must be suspended before its blocks are recovered.
    private static bool MayLackAccount(BankProcess bank, string name) => bank.Policy.Suspended.Contains(name, Names)
        || (ClientName.IsFree(name)
            && (bank.Policy.AwaitsAllAccounts || bank.Gate is GateState.Recovering or GateState.PossibleCopy));

    private static Account? FindUnless(bool mayBeUnknown, BankProcess bank, string account) =>
        mayBeUnknown && !bank.Ledger.HasName(account) ? null : Find(bank, account);

    private static Account Find(BankProcess bank, string account) => AccountLookup.Require(bank.Ledger, account);
}
