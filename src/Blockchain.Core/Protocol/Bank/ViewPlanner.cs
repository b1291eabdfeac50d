using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>The next view change.</summary>
/// <param name="Members">Ascending.</param>
/// <param name="Changes">The pending changes that still apply, and the recovered keys.</param>
/// <param name="Recovered">The accounts that get the key that their guardians have approved, or one that a restore
/// had lost.</param>
/// <param name="Admitted">The joins that it answers. Those that are neither admitted nor refused go on waiting.</param>
internal sealed record ViewPlan(
    IReadOnlyList<int> Members, PendingChanges Changes, IReadOnlyList<int> Recovered, IReadOnlyList<NewAccount> Opened,
    IReadOnlyList<BankInput.Join> Admitted, IReadOnlyList<(BankInput.Join Join, JoinRefusal Reason)> Refused)
{
    public static ViewPlan Empty { get; } = new([], PendingChanges.None, [], [], [], []);
}

/// <summary>Computes the next view from the ledger and what is waiting. It changes nothing.</summary>
internal static class ViewPlanner
{
    public static ViewPlan Plan(
        LedgerState ledger, BankPolicy policy, PendingChanges pending, IReadOnlyList<BankInput.Join> joins,
        JoinRules rules)
    {
        PendingChanges current = pending with
        {
            Keys = pending.Keys.RemoveAll(
                each => each.IsOvertaken(ledger) || ObstructsRecovery(ledger, policy, each.Key)),
        };
        PendingChanges changes = AddRecoveredKeys(ledger, policy, current);
        changes = joins.Select(join => KeyHandover.FindMissing(join.Request, ledger)).OfType<NewKey>()
            .Where(rules.MayRotate).Aggregate(changes, (sum, key) => sum.TryAdd(key, ledger) ?? sum);
        PendingKey[] recovered = [.. changes.Keys.Skip(current.Keys.Count)];

        // Recovered blocks, the operator or a new format may have ruled out a join while it waited.
        Func<JoinRequest, JoinRefusal?>[] checks =
        [
            request => recovered.Any(each => each.Retiring == request.PublicKey) ? JoinRefusal.InvalidKey : null,
            request => Clashes(ledger, changes, request) ? JoinRefusal.Repeated : null,
            rules.Forbid,
            request => KeyHandover.FindMissing(request, ledger) is null ? null : JoinRefusal.Repeated,
            request => rules.CanReplay(request.Version) ? null : JoinRefusal.UpgradeRequired,
        ];
        List<(BankInput.Join Join, JoinRefusal Reason)> refused =
        [
            .. checks.SelectMany(check => joins.Select(join => (Join: join, Reason: check(join.Request))))
                .Where(each => each.Reason is not null).DistinctBy(each => each.Join.Request.PublicKey)
                .Select(each => (each.Join, each.Reason!.Value)),
        ];

        SortedSet<int> members = [.. ledger.Members.Where(id => !changes.Leavers.Contains(id) && rules.CanReplay(id))];
        List<NewAccount> opened = [];
        List<BankInput.Join> admitted = [];
        foreach (BankInput.Join join in joins.Except([.. refused.Select(each => each.Join)]).Where(rules.IsAdmissible))
        {
            if (TryPlace(join.Request))
            {
                admitted.Add(join);
            }
            else
            {
                refused.Add((join, JoinRefusal.Full));
            }
        }

        members.RemoveWhere(id => changes.IsRotatingKey(id, ledger));
        return new ViewPlan(
            [.. members], changes, [.. recovered.Select(each => each.Key.Account)], opened, admitted, refused);

        bool TryPlace(JoinRequest request) =>
            ledger.FindOwner(request.PublicKey) is { Id: var id } ? TryEnter(request, id) : TryOpen(request);

        // A follower's join waits if its account is among the missing blocks. It still wants no place in the view.
        bool TryEnter(JoinRequest request, int id) => members.Contains(id) || (request.Follows && !ledger.IsMember(id))
            || (members.Count < rules.MaxMembers && members.Add(id));

        bool TryOpen(JoinRequest request)
        {
            if (!rules.CanFund(opened.Count + 1))
            {
                return false;
            }

            opened.Add(new NewAccount(request.Name, request.PublicKey, policy.OpeningBalance(ledger)));
            return true;
        }
    }

    /// <summary>Whether a rotation would void the approvals for a suspended account, whose key may be stolen, or use up
    /// the key that another account is waiting for.</summary>
    public static bool ObstructsRecovery(LedgerState ledger, BankPolicy policy, NewKey key) =>
        ledger.Accounts.Any(account => account.Mandate.Approvals.Exists(open =>
            open.Approval is Setting.ApproveKey approved
            && (account.Id == key.Account ? policy.IsSuspended(account) : approved.Key == key.PublicKey)));

    // Derived from the ledger at every view, so a crash after the last approval loses nothing.
    private static PendingChanges AddRecoveredKeys(LedgerState ledger, BankPolicy policy, PendingChanges changes)
    {
        foreach (Account account in ledger.Accounts.Where(static account => !account.Mandate.Approvals.IsEmpty))
        {
            foreach (Setting.ApproveKey approval in account.Mandate.ApprovedKeys.Select(
                key => new Setting.ApproveKey(account.Id, key)))
            {
                if (account.Mandate.Approvers(approval).Count(MayApprove) >= account.Mandate.Guardians.Threshold)
                {
                    changes = changes.TryAdd(new NewKey(account.Id, approval.Key, default), ledger) ?? changes;
                }
            }
        }

        return changes;

        // A guardian's new key earlier in this view change voids its approval. A suspended guardian's may be stolen.
        bool MayApprove(int guardian) =>
            !changes.IsRotatingKey(guardian, ledger) && !policy.IsSuspended(ledger.Find(guardian)!);
    }

    // Such a client joins again, and then finds the account that has its key or its name.
    private static bool Clashes(LedgerState ledger, PendingChanges changes, JoinRequest request) =>
        ledger.FindOwner(request.PublicKey) is null && (changes.Uses(request.PublicKey) || changes.Imports.Any(
            import => import.Account.Name.Equals(request.Name, StringComparison.OrdinalIgnoreCase)));
}
