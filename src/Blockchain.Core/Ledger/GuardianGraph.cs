namespace Blockchain.Core.Ledger;

/// <summary>Who can replace an account's key with nobody's help, beyond what its list of guardians shows.</summary>
/// <param name="IsOpenToTreasurer">Whether it is claimed, and the keys of the unclaimed accounts suffice.</param>
/// <param name="TreasurerGuardians">Its guardians that are unclaimed, or open to the treasurer.</param>
/// <param name="Takers">Accounts that can each do it alone by first taking over guardians; the first
/// <see cref="Limits.Guardians"/> of them.</param>
public sealed record TakeoverRisk(
    string Name, bool IsOpenToTreasurer, IReadOnlyList<string> TreasurerGuardians, IReadOnlyList<string> Takers)
{
    /// <summary>The risk in sentences; empty if there is none.</summary>
    public IReadOnlyList<string> Describe()
    {
        List<string> warnings = [];
        if (IsOpenToTreasurer)
        {
            warnings.Add(
                $"the treasurer can replace the key of {Name} through its guardians "
                    + $"({string.Join(", ", TreasurerGuardians)}): each is unclaimed, or can be taken over in turn.");
        }

        if (Takers.Count > 0)
        {
            warnings.Add(
                $"{string.Join(" or ", Takers)} alone can replace the key of {Name}, by first taking over its "
                    + "guardians.");
        }

        return warnings;
    }
}

/// <summary>
/// A snapshot of who guards whom. Whoever controls enough of an account's guardians can give it a new key, and then
/// approve as that account, so what a set of keys can take is the least fixed point of that step.
/// </summary>
/// <remarks>Taking the snapshot is linear in the accounts. <see cref="Assess"/> is quadratic at worst, so call it away
/// from an event loop.</remarks>
public sealed class GuardianGraph
{
    // By account number, less 1.
    private readonly Node[] _nodes;

    /// <summary>The accounts as they are.</summary>
    public GuardianGraph(LedgerState ledger) => _nodes =
        [.. ledger.Accounts.Select(each => new Node(each.Name, each.Mandate.Guardians, each.IsManaged, each.IsClosed))];

    /// <summary>The accounts as they would be if one were claimed and had these guardians.</summary>
    public GuardianGraph(LedgerState ledger, int account, Setting.Guardians guardians)
        : this(ledger) => _nodes[account - 1] = _nodes[account - 1] with { Guardians = guardians, IsManaged = false };

    /// <summary>The risk of every account. Account N is at index N - 1.</summary>
    public TakeoverRisk[] Assess()
    {
        // A closed account can neither approve nor be recovered.
        int[] open = [.. Enumerable.Range(0, _nodes.Length).Where(index => !_nodes[index].IsClosed)];
        ILookup<int, int> guarded = open
            .SelectMany(ward => _nodes[ward].Guardians.Members.Select(id => (Guardian: id - 1, Ward: ward)))
            .ToLookup(edge => edge.Guardian, edge => edge.Ward);
        int[][] wards = [.. _nodes.Select((_, index) => guarded[index].ToArray())];
        int[] missing = [.. _nodes.Select(node => node.Guardians.Threshold)];
        HashSet<int> treasurer = [.. Reach([.. open.Where(index => _nodes[index].IsManaged)], wards, missing)];
        List<string>[] takers = [.. _nodes.Select(_ => new List<string>())];
        foreach (int taker in open)
        {
            foreach (int taken in Reach([taker], wards, missing).Skip(1))
            {
                if (takers[taken].Count < Limits.Guardians && !_nodes[taken].NamesAsSoleApprover(taker + 1))
                {
                    takers[taken].Add(_nodes[taker].Name);
                }
            }
        }

        return
        [
            .. _nodes.Select((node, index) => new TakeoverRisk(
                node.Name, !node.IsManaged && treasurer.Contains(index),
                [.. node.Guardians.Members.Where(id => treasurer.Contains(id - 1)).Select(id => _nodes[id - 1].Name)],
                takers[index])),
        ];
    }

    /// <summary>Extends the accounts whose keys are held by all that they can take over.</summary>
    /// <param name="missing">How many approvals each account still needs. It is restored afterward.</param>
    private List<int> Reach(List<int> held, int[][] wards, int[] missing)
    {
        held.ForEach(index => missing[index] = 0);
        for (int next = 0; next < held.Count; next++)
        {
            foreach (int ward in wards[held[next]])
            {
                if (--missing[ward] == 0)
                {
                    held.Add(ward);
                }
            }
        }

        foreach (int index in held)
        {
            missing[index] = _nodes[index].Guardians.Threshold;
            foreach (int ward in wards[index])
            {
                missing[ward] = _nodes[ward].Guardians.Threshold;
            }
        }

        return held;
    }

    private sealed record Node(string Name, Setting.Guardians Guardians, bool IsManaged, bool IsClosed)
    {
        public bool NamesAsSoleApprover(int account) => Guardians.Threshold == 1 && Guardians.Members.Contains(account);
    }
}
