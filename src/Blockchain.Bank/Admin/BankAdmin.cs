using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Carries out the operator's commands, for the bank's prompt and for <c>blockchain admin</c>.</summary>
/// <param name="importer">Null if the caller has no access to the bank's key and folder.</param>
/// <param name="revoker">Null in the same case.</param>
internal sealed class BankAdmin(BankService service, Importer? importer = null, Revoker? revoker = null) : IBankControl
{
    private readonly Bookkeeper _books = new(service, Find);
    private readonly Timekeeper _time = new(service);

    /// <inheritdoc/>
    public Task<BankStatusDto> GetStatusAsync(CancellationToken cancellationToken) =>
        BankStatus.CollectAsync(service, cancellationToken);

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
            Account found = Find(bank, account);
            if (!suspended && bank.Policy.IsRevoked(found))
            {
                throw OrderRunner.Conflict("refused", $"the access of {found.Name} is revoked, which is permanent.");
            }

            service.Log.AdminCommand(suspended ? "suspend" : "resume", found.Name);
            IReadOnlyList<string> before = bank.Policy.Suspended;
            string[] after = [.. suspended ? before.Union([found.Name]) : before.Except([found.Name])];
            AccountChangeDto result = new(found.Id, found.Name, after.Length != before.Count)
            {
                Warnings = DescribeApprovals(bank.Ledger, found, suspended) is [_, ..] warnings ? warnings : null,
            };
            return (new BankInput.SetPolicy(bank.Policy with { Suspended = after }), result);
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
            return (new BankInput.SetPolicy(bank.Policy with { IsAdmissionOpen = open }), new AdmissionDto(open));
        },
        cancellationToken);

    /// <inheritdoc/>
    public Task<ReleaseDto> ReleaseAsync(CancellationToken cancellationToken) => service.ChangeAsync(
        bank =>
        {
            service.Log.AdminCommand("release", string.Empty);
            ReleaseDto result = new(bank.Policy.AwaitsAllAccounts, BankStatus.Names(bank, bank.Awaited));
            return (new BankInput.SetPolicy(bank.Policy.WithRestore(isAwaiting: false)), result);
        },
        cancellationToken);

    /// <inheritdoc/>
    public Task<ReleaseDto> ReleaseAccountAsync(string account, CancellationToken cancellationToken) =>
        service.ChangeAsync(
            bank =>
            {
                Account found = Find(bank, account);
                service.Log.AdminCommand("release", found.Name);
                int[] released = bank.Policy.AwaitsAllAccounts && bank.Awaited.Contains(found.Id) ? [found.Id] : [];
                return (
                    new BankInput.SetPolicy(
                        bank.Policy with { ReleasedAccounts = [.. bank.Policy.ReleasedAccounts, .. released] }),
                    new ReleaseDto(released.Length > 0, BankStatus.Names(bank, released)));
            },
            cancellationToken);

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
    public Task<DepositListDto> CheckDepositsAsync(DepositListBody list, CancellationToken cancellationToken) =>
        DepositPlanner.PlanAsync(service, list, cancellationToken);

    /// <inheritdoc/>
    public Task<ImportDto> ImportAsync(ImportBody import, CancellationToken cancellationToken) =>
        importer?.ImportAsync(import, cancellationToken) ?? throw Unavailable("import");

    /// <inheritdoc/>
    public Task<BookingDto> SetLimitAsync(LimitBody limit, CancellationToken cancellationToken) =>
        _books.SetLimitAsync(limit, cancellationToken);

    /// <inheritdoc/>
    public Task<BookingDto> CloseAsync(CloseBody close, CancellationToken cancellationToken) =>
        _books.CloseAsync(close, cancellationToken);

    /// <inheritdoc/>
    public Task<UpgradeDto> UpgradeAsync(bool confirm, CancellationToken cancellationToken) =>
        UpgradeToAsync(Block.BookkeepingFormat, confirm, cancellationToken);

    /// <inheritdoc/>
    public Task<UpgradeDto> UpgradeToAsync(int format, bool confirm, CancellationToken cancellationToken) =>
        _books.UpgradeAsync(format, confirm, cancellationToken);

    /// <inheritdoc/>
    public Task<FinalizedDto> FinalizeAsync(string date, string? tz, CancellationToken cancellationToken) =>
        _time.FinalizeAsync(date, tz, cancellationToken);

    /// <inheritdoc/>
    public Task<ConfirmedTimeDto> ConfirmDateAsync(string date, string? tz, CancellationToken cancellationToken) =>
        _time.ConfirmAsync(date, tz, cancellationToken);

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

    private static Account Find(BankProcess bank, string account) => AccountLookup.Require(bank.Ledger, account);
}
