using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>The next view change.</summary>
/// <param name="Members">Ascending.</param>
/// <param name="Changes">The pending changes that still apply, and the recovered keys.</param>
/// <param name="Recovered">The accounts that get the key that their guardians have approved.</param>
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
        PendingKey[] recovered = [.. changes.Keys.Skip(current.Keys.Count)];

        // Recovered blocks, the operator or a new format may have ruled out a join while it waited.
        Func<JoinRequest, JoinRefusal?>[] checks =
        [
            request => recovered.Any(each => each.Retiring == request.PublicKey) ? JoinRefusal.InvalidKey : null,
            request => Clashes(ledger, changes, request) ? JoinRefusal.Repeated : null,
            rules.Forbid,
            request => rules.CanReplay(request.Version) ? null : JoinRefusal.UpgradeRequired,
        ];
        (BankInput.Join Join, JoinRefusal Reason)[] refused =
        [
            .. checks.SelectMany(check => joins.Select(join => (Join: join, Reason: check(join.Request))))
                .Where(each => each.Reason is not null).DistinctBy(each => each.Join.Request.PublicKey)
                .Select(each => (each.Join, each.Reason!.Value)),
        ];
        BankInput.Join[] admitted = [.. joins.Except(refused.Select(each => each.Join)).Where(rules.IsAdmissible)];

        IEnumerable<int> staying = ledger.Members.Where(id => !changes.Leavers.Contains(id) && rules.CanReplay(id));
        IEnumerable<int> entering = admitted.Select(join => ledger.FindOwner(join.Request.PublicKey)?.Id).OfType<int>();
        return new ViewPlan(
            Members: [.. staying.Union(entering).Where(id => !changes.IsRotatingKey(id, ledger)).Order()],
            changes,
            Recovered: [.. recovered.Select(each => each.Key.Account)],
            Opened:
            [
                .. admitted.Select(join => join.Request).Where(request => ledger.FindOwner(request.PublicKey) is null)
                    .Select(request => new NewAccount(request.Name, request.PublicKey, policy.Deposit)),
            ],
            admitted, refused);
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
