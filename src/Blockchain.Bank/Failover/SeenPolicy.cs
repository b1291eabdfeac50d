using Blockchain.Bank.Store;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Failover;

/// <summary>The operator's settings as this process knows them. A promoted replica may have older ones.</summary>
internal sealed class SeenPolicy(LossReports losses)
{
    // Stored policies that were read or written, merged. Null before the first.
    private OrderedPolicy? _known;

    /// <summary>Whether the stored policy lacked changes at the last comparison.</summary>
    public bool NeedsRewrite { get; private set; }

    public bool IsRestoring => _known?.Policy.AwaitsAllAccounts == true;

    /// <summary>Takes each policy that this bank has made durable.</summary>
    public void OnWritten(string text) => (_known, NeedsRewrite) = (StoredPolicy.ParseOrdered(text), false);

    /// <summary>Merges the stored policy into the known one, and reports each setting that it cannot decide.</summary>
    /// <param name="mayBeRolledBack">Whether the database may have lost commits since the last comparison.</param>
    /// <param name="lacksBlocks">Whether it has certainly lost some.</param>
    public void Compare(OrderedPolicy stored, bool mayBeRolledBack, bool lacksBlocks)
    {
        OrderedPolicy known = _known ?? stored;
        bool isComparable = known.IsComparableTo(stored);
        HashSet<string> lost = known.ChangedApartFrom(stored), unseen = stored.ChangedApartFrom(known);

        // Revocations are permanent, so only a rollback can remove one.
        BankPolicy merged = stored.Policy with
        {
            Revoked = [.. stored.Policy.Revoked.Union(known.Policy.Revoked)],
            RevokedInvitations = [.. stored.Policy.RevokedInvitations.Union(known.Policy.RevokedInvitations)],
        };
        foreach (string setting in PolicySettings.Differing(known.Policy, stored.Policy))
        {
            if (IsProvenLost(setting) && !unseen.Contains(setting))
            {
                merged = PolicySettings.Copy(setting, known.Policy, merged);
            }
            else if (isComparable ? lost.Contains(setting) : mayBeRolledBack || NeedsRewrite)
            {
                Report(setting, known, stored);
            }
        }

        _known = isComparable
            ? stored.With(merged, known.Changes.Where(change => !unseen.Contains(change.Setting)))
            : stored.Then(merged, OrderedPolicy.NewTerm(), repeated: null);

        // A lost change is written again even if it left the value as it is. Otherwise, a bank that had seen a
        // suspension, but not the resume after it, would restore the suspension.
        NeedsRewrite = StoredPolicy.Serialize(_known) != StoredPolicy.Serialize(stored);

        // A bank older than 0.9.0 records no changes, so lost blocks are the only proof that its policy is lost. If one
        // has erased the changes that this bank knew, it has served since, and may have taken a resume.
        bool IsProvenLost(string setting) => isComparable
            ? lost.Contains(setting)
            : lacksBlocks && !known.IsOrdered && PolicySettings.Restricts(known.Policy, setting);
    }

    /// <summary>Writes the merged policy to a store that this bank holds and has just compared.</summary>
    /// <returns>The commands whose effect it has restored.</returns>
    public string[] Rewrite(ILedgerStore store)
    {
        BankPolicy stored = StoredPolicy.Parse(store.ReadPolicy());
        OrderedPolicy merged = _known!.WithOrder();
        StoredPolicy.Save(store, merged);
        (_known, NeedsRewrite) = (merged, false);
        return
        [
            .. PolicySettings.Differing(merged.Policy, stored)
                .Select(setting => PolicySettings.Describe(merged.Policy, setting)),
            .. merged.Policy.Revoked.Except(stored.Revoked).Select(name => $"admin revoke {name}"),
        ];
    }

    private void Report(string setting, OrderedPolicy known, OrderedPolicy stored)
    {
        string id = known.Changes.LastOrDefault(change => change.Concerns(setting) && !stored.Includes(change))
            is { } lost ? $"{lost.Term}.{lost.Revision}.{setting}" : $"{Guid.NewGuid():N}";
        string text = $"'{PolicySettings.Describe(known.Policy, setting)}' is not in effect. Repeat it, unless "
            + $"'{PolicySettings.Describe(stored.Policy, setting)}' came later";
        losses.Add([new LostEntry(id, text)]);
    }
}
