using System.Globalization;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Bank.Admin;

/// <summary>Opens the accounts of a member list in one view change, and writes their invitations. Reading, planning
/// and signing happen away from the event loop.</summary>
public sealed class Importer(BankService service, ILedgerStore store, PersonalInvitations invitations)
{
    private static readonly ListErrors Errors = new("nothing was imported");
    private readonly OrderRunner _orders = new(service);

    /// <summary>For the treasurer's page, which has shown the warnings.</summary>
    public Task<ImportDto> ImportReviewedAsync(SheetBody body, CancellationToken cancellationToken) => ImportAsync(
        new ImportBody(body.File, Confirm: true) { Options = body.Options with { IsFromPage = true } },
        cancellationToken);

    /// <summary>A dry run for the treasurer's page.</summary>
    public async Task<MemberReview> ReviewAsync(SheetBody body, CancellationToken cancellationToken)
    {
        MemberList list = Errors.Parse(() => MemberList.Parse(body.File, body.Options with { IsFromPage = true }));
        if (list.Columns.Conflicts is [_, ..])
        {
            return new MemberReview(PageFindings.OfConflicts(list.Columns), []);
        }

        ImportPlan plan = await PlanAsync(list, isFromPage: true, cancellationToken);
        bool adds = plan.Members.Any(member => member.Existing is null);
        (int, string)[] allowances = LacksAllowances(list)
            ? [(0, "no dues can be collected without an allowance. Later, only the member can add one.")]
            : [];
        return new MemberReview(
            PageFindings.Of(plan.Errors, adds ? list.Questions.Concat(allowances) : [], list.Notes, list.Columns),
            [.. plan.Members.Select(member => Describe(member, isDryRun: true))]);
    }

    public async Task<ImportDto> ImportAsync(ImportBody body, CancellationToken cancel)
    {
        MemberList list = Errors.Parse(() => MemberList.Parse(body.File, body.Options ?? ListOptions.None));
        while (true)
        {
            ImportPlan plan = await PlanAsync(list, body.Options?.IsFromPage == true, cancel);
            Errors.ThrowIfAny(plan.Errors);
            PlannedMember[] added = [.. plan.Members.Where(member => member.Existing is null)];
            string[] warnings = added.Length == 0 ? [] : ListErrors.Lines(list.Questions);
            string? folder = null;
            if (!body.DryRun)
            {
                Errors.ThrowIfUnconfirmed(warnings, body.Confirm);
                InvitationSource invite = await invitations.ForLedgerAsync(service.LedgerId, cancel);
                ImportedAccount[] signed = await OnOwnThreadAsync(() => Sign(added, invite, cancel));
                if (signed.Length > 0 && !await TryAppendAsync(signed, cancel))
                {
                    continue;
                }

                folder = await OnOwnThreadAsync(() => WriteInvitations(plan, invite));
            }

            return new ImportDto(
                body.DryRun, [.. plan.Members.Select(member => Describe(member, body.DryRun))],
                list.Rows.Sum(row => row.Balance.Minor / 100m).ToString("0.00", CultureInfo.InvariantCulture),
                [.. list.Notes, .. NoteMissingAllowances(list, added)], warnings, folder)
            {
                Remarks = list.Columns.RemarkLines,
                Links = body.DryRun ? null : invitations.Links,
            };
        }
    }

    private async Task<ImportPlan> PlanAsync(MemberList list, bool isFromPage, CancellationToken cancel)
    {
        OrderRunner.RequireEncryption(service);
        Snapshot before = await _orders.RunAsync(TakeSnapshot, cancel);
        if (list.Closing?.BankKey == before.BankKey)
        {
            throw OrderRunner.Conflict(
                "refused",
                "this bank still has the key of the ledger that the list closes, so nothing was imported. Start "
                    + "the successor in a new bank folder, without the old bank.key.");
        }

        return new ImportPlan(list, await WithOpeningsAsync(before.Accounts, list, cancel), isFromPage);
    }

    private static bool LacksAllowances(MemberList list) => list.Rows.All(row => row.Allowance is null);

    private static string[] NoteMissingAllowances(MemberList list, PlannedMember[] added) =>
        added.Length > 0 && LacksAllowances(list)
            ? ["no row has an allowance, and collecting dues needs one. After the import, only 'allow', run as the "
                + "member, can add it."]
            : [];

    private static Snapshot TakeSnapshot(BankProcess bank) => new(
        [
            .. bank.Ledger.Accounts.Select(
                each => new KnownAccount(each.Id, each.Name, each.IsClosed, each.IsManaged, each.ReinvitedAfter)),
        ],
        BankKeyHash.Of(bank.Ledger.BankKey));

    // Seconds of work on the thread pool would delay the event loop, which runs there too.
    private static Task<T> OnOwnThreadAsync<T>(Func<T> work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private static bool IsClaimable(PlannedMember member) =>
        member.Existing is null or { IsManaged: true, IsClosed: false };

    private static ImportRowDto Describe(PlannedMember member, bool isDryRun) => new(
        member.Row.Line, member.Terms.Account, member.Existing?.Name ?? member.Row.Name, member.Row.DisplayName,
        member.Row.Balance.ToString(), member.Row.CreditLimit.ToString(), member.Row.Threshold,
        [.. member.Row.Guardians], member.Row.Allowance?.Collector, member.Row.Allowance?.Amount.ToString(),
        member.Existing is not null ? RowStates.ImportedBefore : isDryRun ? RowStates.Ready : RowStates.Imported,
        IsClaimable(member));

    // A repeated row is compared with the blocks of its import, because the account may have changed since.
    private async Task<KnownAccount[]> WithOpeningsAsync(
        KnownAccount[] accounts, MemberList list, CancellationToken cancel)
    {
        foreach (KnownAccount account in Array.FindAll(accounts, account => list.Contains(account.Name)))
        {
            long[] indexes = await service.FindHistoryAsync(account.Id, 0, 2, cancel) ?? [];
            Block[] blocks = [.. indexes.Select(index => Block.Decode(store.Read(index, 1)[0].Bytes.Span))];
            if (blocks is [Block.Open open, ImportBlock import])
            {
                accounts[account.Id - 1] = account with { Opening = (open.Deposit, import.Terms) };
            }
        }

        return accounts;
    }

    private ImportedAccount[] Sign(
        PlannedMember[] members, InvitationSource invite, CancellationToken cancel) =>
    [
        .. members.Select(member =>
        {
            cancel.ThrowIfCancellationRequested();
            using KeyPair keys = invite(member.Row.Name, reinvitedAfter: null).CreateKeys();
            return new ImportedAccount(
                new NewAccount(member.Row.Name, keys.PublicKey, member.Deposit), member.Terms,
                keys.Sign(member.Terms.Digest(service.LedgerId)));
        }),
    ];

    /// <returns>False if an account was opened meanwhile, so that the signed numbers are out of date.</returns>
    private async Task<bool> TryAppendAsync(ImportedAccount[] accounts, CancellationToken cancel)
    {
        ImportedAccount[] appended = await _orders.RunAsync(Append, cancel);
        return appended.Length > 0;

        ImportedAccount[]? Append(BankProcess bank)
        {
            if (bank.Ledger.Accounts.Count + 1 != accounts[0].Terms.Account)
            {
                return [];
            }

            if (!bank.Ledger.CanImport(accounts))
            {
                throw OrderRunner.Conflict(
                    "refused", "the balances and limits add up to more than a ledger can hold. Nothing was imported.");
            }

            if (!_orders.TryAppend(bank, new BankInput.Import(accounts)))
            {
                return null;
            }

            service.Log.AdminCommand("import", $"{accounts.Length} accounts");
            return accounts;
        }
    }

    /// <returns>Their folder.</returns>
    private string WriteInvitations(ImportPlan plan, InvitationSource invite)
    {
        try
        {
            foreach (PlannedMember member in plan.Members)
            {
                string name = member.Existing?.Name ?? member.Row.Name;
                if (IsClaimable(member))
                {
                    invitations.Write(invite(name, member.Existing?.ReinvitedAfter));
                }
                else
                {
                    invitations.Remove(name);
                }
            }

            return invitations.Folder;
        }
        catch (StoreFaultException fault)
        {
            throw OrderRunner.Unfinished(
                $"the accounts are imported, but not all invitations are written: {fault.Message} Then repeat the "
                    + "import.");
        }
    }

    private sealed record Snapshot(KnownAccount[] Accounts, string BankKey);
}
