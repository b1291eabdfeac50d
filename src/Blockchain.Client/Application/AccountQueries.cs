using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>An account as people know it. Only <paramref name="Name"/> is unique.</summary>
/// <param name="Reference">What selects it in an order: its name, or its number if the name reads as one.</param>
/// <param name="IsManaged">Whether it is unclaimed, so that the treasurer can act as it.</param>
public sealed record Party(string Name, string Reference, string DisplayName, bool IsManaged, bool IsClosed)
{
    public static Party Of(Account account) => new(
        account.Name, TransferOrder.NumberOf(account.Name) is null ? account.Name : $"{account.Id}",
        account.Mandate.DisplayName, account.IsManaged && !account.IsClosed, account.IsClosed);
}

/// <summary>The own account in the client's verified chain.</summary>
/// <param name="Ledger">The ledger's id.</param>
/// <param name="Pending">The earliest of the <paramref name="PendingCount"/> pending transfers.</param>
/// <param name="Held">The earliest of the <paramref name="HeldCount"/> held transfers.</param>
/// <param name="HasApprovals">Whether a guardian has approved a new key or a correction for this account.</param>
/// <param name="ApprovalsDue">How many open approvals this account could join or complete as a guardian.</param>
/// <param name="Bank">The host and port of the group's bank.</param>
public sealed record AccountOverview(
    string Ledger, Party Owner, string Balance, string CreditLimit, string Available,
    IReadOnlyList<AccountEntry> Pending, int PendingCount, bool IsRecoverable, bool HasApprovals, int ApprovalsDue,
    string PublicKey, IReadOnlyList<HeldEntry> Held, int HeldCount, string Bank)
{
    /// <summary>Whether it has guardians, but too few of them are still open to approve anything.</summary>
    public bool HasLostGuardians { get; init; }

    /// <summary>What all pending transfers take from it.</summary>
    public string PendingDebits { get; init; } = $"{Money.Zero}";
}

/// <summary>A stored transfer that waits for its owner. Until the client has joined, it cannot be canceled or sent.
/// </summary>
/// <param name="CanSend">False for one from another history, and for one that is paid.</param>
/// <param name="IsPaid">Whether another transfer has paid its idempotency key, as for the same request link.</param>
public sealed record HeldEntry(AccountEntry Entry, bool CanSend, bool IsPaid);

/// <summary>Snapshots of the accounts, for people.</summary>
public sealed class AccountQueries(IClientSession session)
{
    private const int MaxPendingShown = 20;

    /// <summary>The open account before this one, or else the last; null if there is no other.</summary>
    public Task<Account?> FindPreviousAsync(IEnumerable<int> except) => session.ReadAsync(process =>
        process.Ledger.Accounts.Where(each => each.Id != process.Id && !each.IsClosed).ExceptBy(except, each => each.Id)
            .MaxBy(each => (each.Id < process.Id, each.Id)));

    /// <summary>All accounts. Account N is at index N - 1.</summary>
    public Task<Party[]> PartiesAsync() =>
        session.ReadAsync(process => process.Ledger.Accounts.Select(Party.Of).ToArray());

    /// <summary>The length of the chain up to the bank's latest view, or to the end of a download; null once the
    /// client has that much.</summary>
    public Task<long?> BlocksToOpenAsync() => session.ReadAsync<long?>(process =>
    {
        long upToView = process.View?.Index + 1 ?? 0;
        long total = Math.Max(upToView, session.UnfinishedDownload?.Target ?? 0);
        return total > process.Ledger.Count ? total : null;
    });

    /// <summary>How many blocks the client has without a gap, verified or not.</summary>
    public Task<long> DownloadedAsync() =>
        session.ReadAsync(process => Math.Max(process.Chain.ContiguousCount, session.PageReached));

    /// <returns>Null until the chain has the account, and during a first download, which passes through its past.
    /// </returns>
    public Task<AccountOverview?> OverviewAsync() => session.ReadAsync(process =>
    {
        LedgerState ledger = process.Ledger;
        bool isFirstDownload = session.UnfinishedDownload is { From: 0 };
        if (isFirstDownload || ledger.Find(process.Id) is not { } own)
        {
            return null;
        }

        Transfer[] pending = [.. process.Pending.Where(each => process.HoldOf(each.Id) != HoldState.Due)];
        HeldTransfer[] held = FindHeld(process);
        return new AccountOverview(
            $"{ledger.LedgerId}", Party.Of(own), $"{own.Balance}", $"{own.CreditLimit}", $"{own.Available}",
            [.. pending.Take(MaxPendingShown).Select(DescribePending)], pending.Length, ledger.IsRecoverable(own),
            HasApprovals: !own.Mandate.Approvals.IsEmpty,
            ApprovalsDue: ledger.Accounts.Sum(ward => CountDue(ward.Mandate, own.Id)), $"{own.PublicKey}",
            [.. held.Take(MaxPendingShown).Select(each => Describe(each, process))], held.Length, session.BankAddress)
        {
            HasLostGuardians = own.Mandate.Guardians.Threshold > 0 && !ledger.IsRecoverable(own),
            PendingDebits = $"{new Money(pending.Where(each => each.From == own.Id).Sum(each => each.Amount.Minor))}",
        };

        AccountEntry DescribePending(Transfer transfer) => process.HoldOf(transfer.Id) == HoldState.None
            ? Describe(transfer, process)
            : HeldTransfer.Of(transfer, process, session).ToEntry();
    });

    /// <returns>Null unless the transfer is held, or about to be.</returns>
    public Task<HeldEntry?> FindHeldAsync(TransferId id) => session.ReadAsync(process =>
        Array.Find(FindHeld(process), each => each.Transfer.Id == id) is { } held ? Describe(held, process) : null);

    private static HeldEntry Describe(HeldTransfer held, ClientProcess process)
    {
        if (held.State != HoldState.PaidElsewhere)
        {
            return new HeldEntry(held.ToEntry(), CanSend: false, IsPaid: false);
        }

        bool isPaid = process.Ledger.FindPaid(process.Id, held.Transfer.PaymentKey) is { } paid
            && LedgerState.DecideRetry(held.Transfer, paid) == Outcome.AlreadyPaid;
        return new HeldEntry(Describe(held.Transfer, process), !isPaid, isPaid);
    }

    private static AccountEntry Describe(Transfer pending, ClientProcess process) =>
        AccountEntry.Of(pending, process.Id, id => process.Ledger.Find(id) is { } other ? Party.Of(other) : null) with
        {
            CanCancel = process.CanCancel(pending.Id),
        };

    private static int CountDue(Mandate ward, int guardian) => ward.Guardians.Members.Contains(guardian)
        ? ward.Approvals.Select(open => open.Approval).Distinct().Count(approval =>
            !ward.Approvers(approval).Contains(guardian)
                || (approval is Setting.ApproveCorrection && ward.IsApproved(approval)))
        : 0;

    private HeldTransfer[] FindHeld(ClientProcess process) =>
        Array.FindAll(HeldTransfer.All(process, session), each => each.State != HoldState.Unchecked);
}
