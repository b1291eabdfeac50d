using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>Decides when the joins that wait for no round get a view.</summary>
internal sealed class Arrivals(
    BankContext context, Roster roster, JoinQueue joins, JoinRules rules, FollowerLine line, JoinCoalescer coalescer)
{
    private readonly TurnGuard _guard = new(context, roster, line);

    /// <summary>The members that have restarted, and must not enter the next view.</summary>
    public IEnumerable<int> HeldMembers => Ready.Where(IsHeld).Select(MemberOf).OfType<int>();

    private LedgerState Ledger => context.Ledger;

    private IEnumerable<BankInput.Join> Waiting => joins.Waiting.Where(join => !line.AwaitsRound(join));

    private IEnumerable<BankInput.Join> Ready => Waiting.Where(rules.IsAdmissible);

    /// <summary>Whether they need a view now.</summary>
    /// <inheritdoc cref="TurnGuard.Review"/>
    public bool AreDue(IReadOnlySet<int> leavers)
    {
        _guard.Review(leavers);

        // The others wait for a restarted member until a view replaces its earlier incarnation.
        if (Ready.Any(join => MemberOf(join) is not null || RepeatsKeyChange(join)))
        {
            return true;
        }

        return Ready.Any(join => join.Request.Follows ? _guard.AllowsNewFollower : _guard.AllowsJoin)
            && coalescer.TryAdmit(Ledger.Members.Count, Waiting.Count(), context.NowMs, roster.Detector.GraceMs);
    }

    /// <summary>Chooses the joins that the next view may answer.</summary>
    /// <param name="isForThem">Whether nothing else needs that view.</param>
    public BankInput.Join[] Choose(bool isForThem)
    {
        BankInput.Join[] chosen = [.. Waiting.Where(join => !IsHeld(join))];
        if (isForThem || chosen.Any(join => rules.WantsPlace(join) && rules.IsAdmissible(join)))
        {
            _guard.OnJoinView();
        }

        return chosen;
    }

    /// <summary>The join as the cause of a view.</summary>
    public string Describe(BankInput.Join join) => $"{join.Request.Name} " + join switch
    {
        _ when RepeatsKeyChange(join) => "repeated a key change",
        _ when Ledger.FindOwner(join.Request.PublicKey) is null => ViewCauses.OpenedAccount,
        _ when MemberOf(join) is not null => ViewCauses.Restarted,
        _ => "joined",
    };

    // Opening an account adds no member, so any view may do that.
    private bool IsHeld(BankInput.Join join) => !_guard.AllowsJoin && rules.WantsPlace(join);

    private bool RepeatsKeyChange(BankInput.Join join) => KeyHandover.FindMissing(join.Request, Ledger) is not null;

    private int? MemberOf(BankInput.Join join) =>
        Ledger.FindOwner(join.Request.PublicKey) is { Id: var id } && Ledger.IsMember(id) ? id : null;
}
