using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Store;

/// <summary>A change of one setting by the operator.</summary>
/// <param name="Term">Names one bank's hold on the ledger. It is random, because a failover rolls counters back.
/// </param>
/// <param name="Revision">Orders the changes within a term.</param>
/// <param name="Setting">See <see cref="PolicySettings"/>.</param>
public sealed record PolicyChange(string Term, long Revision, string Setting)
{
    public bool Concerns(string setting) => Setting.Equals(setting, StringComparison.OrdinalIgnoreCase);

    public bool Supersedes(PolicyChange other) => Term == other.Term && Revision >= other.Revision
        && Concerns(other.Setting);
}

/// <summary>A policy with a version vector for each setting, which tells a rollback from a later change.</summary>
/// <param name="Changes">The last change of each setting in each term. It is empty in a ledger that only one bank can
/// reach, in a backup, and after a bank older than 0.9.0 has written the policy.</param>
public sealed record OrderedPolicy(BankPolicy Policy, IReadOnlyList<PolicyChange> Changes)
{
    // Not a setting: it marks the policies whose changes were all recorded since a common ancestor.
    private const string Origin = "origin";

    public bool IsOrdered => Changes.Count > 0;

    public static string NewTerm() => Guid.NewGuid().ToString("N");

    /// <summary>This policy, with its changes recorded from now on.</summary>
    public OrderedPolicy WithOrder() => IsOrdered ? this : this with { Changes = [new(NewTerm(), 0, Origin)] };

    public bool IsComparableTo(OrderedPolicy other) =>
        Changes.Any(change => change.Concerns(Origin) && other.Includes(change));

    public bool Includes(PolicyChange change) => Changes.Any(own => own.Supersedes(change));

    /// <summary>The settings that this policy has changed without the other one knowing.</summary>
    public HashSet<string> ChangedApartFrom(OrderedPolicy other) => new(
        Changes.Except(other.Changes).Where(change => !other.Includes(change)).Select(change => change.Setting),
        StringComparer.OrdinalIgnoreCase);

    /// <summary>The policy that follows this one.</summary>
    /// <param name="repeated">A setting that counts as changed even if its value is the same.</param>
    public OrderedPolicy Then(BankPolicy next, string term, string? repeated)
    {
        if (!IsOrdered)
        {
            return new(next, []);
        }

        long revision = Changes.Max(change => change.Revision) + 1;
        IEnumerable<string> settings = PolicySettings.Differing(Policy, next)
            .Union(repeated is null ? [] : [repeated], StringComparer.OrdinalIgnoreCase);
        return With(next, settings.Select(setting => new PolicyChange(term, revision, setting)));
    }

    /// <summary>Another policy, which accounts for this one's changes and for others.</summary>
    public OrderedPolicy With(BankPolicy next, IEnumerable<PolicyChange> changes)
    {
        PolicyChange[] added = [.. changes.Except(Changes).Where(change => !Includes(change))];
        return new(next, [.. Changes.Where(own => !added.Any(change => change.Supersedes(own))), .. added]);
    }
}
