using System.Collections.Immutable;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>What a collector may still take, and what it has taken since the allowance was granted.</summary>
public readonly record struct Allowance(Money Remaining, Money Collected);

/// <summary>What an account's owner has authorized others to do, and what its guardians have approved so far.</summary>
public sealed record Mandate
{
    private Mandate()
    {
    }

    /// <summary>The mandate of a new account.</summary>
    public static Mandate None { get; } = new();

    /// <summary>The owner's name for people; empty for none. It identifies nobody.</summary>
    public string DisplayName { get; private init; } = string.Empty;

    /// <summary>Who may approve a recovery or a correction.</summary>
    public Setting.Guardians Guardians { get; private init; } = Setting.Guardians.None;

    /// <summary>The allowances, by collector.</summary>
    public ImmutableSortedDictionary<int, Allowance> Allowances { get; private init; } =
        ImmutableSortedDictionary<int, Allowance>.Empty;

    /// <summary>The allowance that the latest <see cref="Setting.Allow"/> replaced; the default for none.</summary>
    public Allowance LastReplaced { get; private init; }

    /// <summary>The open approvals, oldest first. A guardian has at most one for the key and one per deposit.</summary>
    public ImmutableList<(int Guardian, Setting.Approval Approval)> Approvals { get; private init; } = [];

    /// <summary>The keys that enough guardians have approved.</summary>
    public IEnumerable<PublicKey> ApprovedKeys =>
        Approvals.Select(open => open.Approval).OfType<Setting.ApproveKey>().Where(IsApproved).Select(each => each.Key);

    /// <summary>The guardians who have approved exactly this.</summary>
    public IEnumerable<int> Approvers(Setting.Approval approval) =>
        Approvals.Where(open => open.Approval == approval).Select(open => open.Guardian);

    /// <summary>Whether enough guardians have approved exactly this.</summary>
    public bool IsApproved(Setting.Approval approval) =>
        Guardians.Threshold > 0 && Approvers(approval).Count() >= Guardians.Threshold;

    /// <summary>The account whose mandate a successful transfer changes; null if it changes none.</summary>
    internal static int? ChangedBy(Transfer transfer) => transfer.Terms switch
    {
        Setting.Approval approval => approval.Account,
        Setting.EndClaim => null,
        Setting or TransferTerms.Collection or TransferTerms.Correction => transfer.From,
        _ => null,
    };

    /// <summary>This mandate after a successful transfer that changes it.</summary>
    internal Mandate After(Transfer transfer) => transfer.Terms switch
    {
        TransferTerms.Collection => Collect(transfer.To, transfer.Amount.Minor),
        TransferTerms.Correction correction =>
            this with { Approvals = Approvals.RemoveAll(open => open.Approval.Subject == correction.Deposit) },
        Setting.Approval approval => this with
        {
            Approvals = Approvals
                .RemoveAll(open => open.Guardian == transfer.From && open.Approval.Subject == approval.Subject)
                .Add((transfer.From, approval)),
        },
        var setting => With((Setting)setting!),
    };

    internal Mandate With(Setting setting) => setting switch
    {
        Setting.Allow allow => this with
        {
            LastReplaced = Allowances.GetValueOrDefault(allow.Collector),
            Allowances = allow.Amount == Money.Zero
                ? Allowances.Remove(allow.Collector)
                : Allowances.SetItem(allow.Collector, new Allowance(allow.Amount, Money.Zero)),
        },
        Setting.Guardians guardians => WithoutApprovals() with { Guardians = guardians },
        Setting.DisplayName name => this with { DisplayName = name.Text },
        _ => throw new InvariantException("an owner's settings are closed"),
    };

    internal Mandate WithoutApprovals() => this with { Approvals = [] };

    internal Mandate WithoutApprovalsBy(int guardian) =>
        Approvals.IsEmpty ? this : this with { Approvals = Approvals.RemoveAll(open => open.Guardian == guardian) };

    internal void Save(SnapshotWriter snapshot)
    {
        snapshot.Each(Approvals, open =>
        {
            snapshot.Value(open.Guardian);
            snapshot.Encoded(open.Approval.Write);
        });
        snapshot.Text(DisplayName);
        snapshot.Encoded(Guardians.WriteFields);
        snapshot.Values<KeyValuePair<int, Allowance>>(Allowances.ToArray());
        snapshot.Value(LastReplaced);
    }

    internal static Mandate Load(SnapshotReader snapshot)
    {
        List<(int, Setting.Approval)> approvals = [];
        snapshot.Each(
            () => approvals.Add((snapshot.Value<int>(), (Setting.Approval)snapshot.Encoded(TransferTerms.Read)!)));
        return new Mandate
        {
            Approvals = [.. approvals],
            DisplayName = snapshot.Text(),
            Guardians = snapshot.Encoded(Setting.Guardians.ReadFields),
            Allowances = None.Allowances.AddRange(snapshot.Values<KeyValuePair<int, Allowance>>()),
            LastReplaced = snapshot.Value<Allowance>(),
        };
    }

    private Mandate Collect(int collector, long minor)
    {
        (Money remaining, Money collected) = Allowances[collector];
        Allowance after = new(new Money(remaining.Minor - minor), new Money(collected.Minor + minor));
        return this with { Allowances = Allowances.SetItem(collector, after) };
    }
}
