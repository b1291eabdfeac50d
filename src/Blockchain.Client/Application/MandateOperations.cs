using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Payments;

namespace Blockchain.Client.Application;

/// <summary>Shows allowances, guardians and display names, and follows up on changes to them.</summary>
public sealed class MandateOperations(IClientSession session, TransferOperations transfers)
{
    private const string RepeatApproval =
        "an approval does not move the money. Repeat this command, which is safe, to complete the correction";

    /// <summary>Adds warnings and a note to a setting's result. The approval that completes a correction is followed by
    /// the correction, whose result is then returned.</summary>
    public async Task<TransferResult> FollowUpAsync(
        Setting setting, TransferResult result, bool dryRun, BankWait wait, CancellationToken cancellation)
    {
        if (!dryRun && setting is Setting.ApproveCorrection approval)
        {
            if (await CorrectIfApprovedAsync(result, approval, wait, cancellation) is { } correction)
            {
                return correction;
            }

            result = result is TransferResult.Pending ? result with { Note = RepeatApproval } : result;
        }

        result = result with { Warnings = [.. result.Warnings, .. await FindWarningsAsync(setting)] };
        return result is TransferResult.Settled { Event.Block.Outcome: Outcome.Success }
            ? result with { Note = await session.ReadAsync(process => Describe(setting, process)) }
            : result;
    }

    /// <summary>The mandate of an account in this client's chain; null if there is no such account.</summary>
    /// <param name="account">Its name or number; null for the client's own.</param>
    public async Task<AccountMandate?> ReadAsync(string? account)
    {
        (AccountMandate? mandate, GuardianGraph graph) = await session.ReadAsync(process => (
            process.Ledger.Find(TransferOrder.Resolve(account ?? $"{process.LastKnownId}", process.Ledger) ?? 0)
                is { } found
                ? Describe(found, process.Ledger) with { Warnings = FindHeldApprovals(found, process) }
                : null,
            new GuardianGraph(process.Ledger)));
        return mandate is null
            ? null
            : mandate with { Warnings = [.. graph.Assess()[mandate.Account - 1].Describe(), .. mandate.Warnings!] };
    }

    private async Task<TransferResult?> CorrectIfApprovedAsync(
        TransferResult approved, Setting.ApproveCorrection approval, BankWait wait, CancellationToken cancellation)
    {
        if (approved is not (TransferResult.Settled or TransferResult.Recorded))
        {
            return null;
        }

        (TransferOrder? due, Transfer? pending) = await session.ReadAsync(process =>
            (DueCorrection(approval, process), process.Pending.FirstOrDefault(t => t.RefundOf == approval.Deposit)));
        if (due is null)
        {
            return null;
        }

        if (approved is TransferResult.Settled settled)
        {
            session.Told(settled.Event.Block.Transfer.Id);
        }

        if (pending is null)
        {
            return await transfers.PayAsync(due, wait, cancellation);
        }

        await PendingTransfers.AwaitAsync(session, [pending.Id], wait, cancellation);
        return await transfers.StateOfAsync(pending);
    }

    /// <summary>Who else gains authority through the accounts that a setting names.</summary>
    private async Task<string[]> FindWarningsAsync(Setting setting)
    {
        if (setting is not (Setting.Guardians or Setting.Allow { Amount.Minor: > 0 }))
        {
            return [];
        }

        (int own, Party[] named, GuardianGraph graph) = await session.ReadAsync(process => (
            process.Id, setting.Accounts.Select(id => Party.Of(process.Ledger.Find(id)!)).ToArray(),
            setting is Setting.Guardians chosen
                ? new GuardianGraph(process.Ledger, process.Id, chosen)
                : new GuardianGraph(process.Ledger)));
        TakeoverRisk[] risks = graph.Assess();
        return
        [
            .. named.Where(party => party.IsManaged)
                .Select(party => $"{party.Name} is unclaimed, so the treasurer can act as it."),
            .. setting.Accounts.Select(id => risks[id - 1]).Where(risk => risk.IsOpenToTreasurer)
                .Select(risk => $"the treasurer can take over {risk.Name} through its guardians, and then act as it."),
            .. setting is Setting.Guardians ? risks[own - 1].Describe() : [],
        ];
    }

    private static string[] FindHeldApprovals(Account ward, ClientProcess process) =>
    [
        .. ward.Mandate.Approvals
            .Where(open => open.Approval is Setting.ApproveKey && process.Suspended.Contains(open.Guardian))
            .Select(open => $"{process.Ledger.Find(open.Guardian)!.Name} is suspended, so that approval of a new key "
                + "does not count for now."),
    ];

    private static TransferOrder? DueCorrection(Setting.ApproveCorrection approval, ClientProcess process) =>
        process.Ledger.Find(approval.Account)!.Mandate.IsApproved(approval)
            && process.Ledger.FindReversible(approval.Deposit)!.Value.Remaining is var remaining
            ? new TransferOrder("0", new Money(remaining.Minor - approval.Remaining.Minor), string.Empty, string.Empty)
            {
                Terms = new TransferTerms.Correction(approval.Deposit, process.Id),
                Payer = approval.Account,
            }
            : null;

    private static string? Describe(Setting setting, ClientProcess process)
    {
        Account account = process.Ledger.Find((setting as Setting.Approval)?.Account ?? process.Id)!;
        Mandate mandate = account.Mandate;
        return setting switch
        {
            Setting.Allow when mandate.LastReplaced is var before && before != default =>
                $"{before.Collected} of the previous allowance had been collected, and {before.Remaining} had not",
            Setting.ApproveKey key when FindHeldApprovals(account, process) is [_, ..] held
                && mandate.Approvers(key).Except(process.Suspended).Count() is var count
                && count < mandate.Guardians.Threshold =>
                $"{count} of {mandate.Guardians.Threshold} approvals{Others(key)}; {string.Join(' ', held)}",
            Setting.ApproveKey key when account.PublicKey == key.Key || mandate.IsApproved(key) =>
                $"enough guardians have approved: {account.Name} gets the new key",
            Setting.Approval approval =>
                $"{mandate.Approvers(approval).Count()} of {mandate.Guardians.Threshold} approvals{Others(approval)}",
            Setting.Guardians { Threshold: > 0 and var threshold } =>
                $"any {threshold} of them can give this account a new key, and so take it over",
            _ => null,
        };

        string Others(Setting.Approval own) => mandate.Approvals.Exists(open => open.Approval != own)
            ? $"; others are open that differ from yours, in the mandate of {account.Name}"
            : string.Empty;
    }

    private static AccountMandate Describe(Account account, LedgerState ledger)
    {
        Mandate mandate = account.Mandate;
        return new AccountMandate(
            account.Id, account.Name, mandate.DisplayName.Length > 0 ? mandate.DisplayName : null, account.IsManaged,
            mandate.Guardians.Threshold, [.. mandate.Guardians.Members.Select(NameOf)],
            [.. ledger.Accounts.Where(ward => ward.Mandate.Guardians.Members.Contains(account.Id)).Select(w => w.Name)],
            [
                .. from payer in ledger.Accounts
                   from grant in payer.Mandate.Allowances
                   where payer == account || grant.Key == account.Id
                   select new AllowanceStatus(
                       payer.Name, NameOf(grant.Key), $"{grant.Value.Remaining}", $"{grant.Value.Collected}"),
            ],
            [
                .. from ward in ledger.Accounts
                   where ward == account || ward.Mandate.Guardians.Members.Contains(account.Id)
                   from approval in ward.Mandate.Approvals.Select(open => open.Approval).Distinct()
                   select Open(ward, approval),
            ]);

        string NameOf(int id) => ledger.Find(id)!.Name;

        OpenApproval Open(Account ward, Setting.Approval approval) => new(
            ward.Name, [.. ward.Mandate.Approvers(approval).Select(NameOf)], ward.Mandate.Guardians.Threshold,
            (approval as Setting.ApproveKey)?.Key.ToString(),
            approval is Setting.ApproveCorrection { Deposit: var id } && ledger.TryFind(id, out long at, out _)
                ? at
                : null,
            (approval as Setting.ApproveCorrection)?.Remaining.ToString());
    }
}
