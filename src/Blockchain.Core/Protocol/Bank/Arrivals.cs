using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Decides when the joins that wait for no round get a view.</summary>
internal sealed class Arrivals(
    BankContext context, Roster roster, JoinQueue joins, JoinRules rules, FollowerLine line, JoinCoalescer coalescer)
{
    private readonly TurnGuard _guard = new(context, roster, line);

    private LedgerState Ledger => context.Ledger;

    private IEnumerable<BankInput.Join> Waiting =>
        line.HasOtherJoins ? joins.Waiting.Where(join => !line.AwaitsRound(join)) : [];

    private IEnumerable<BankInput.Join> Ready => Waiting.Where(rules.IsAdmissible);

    /// <summary>Whether they need a view now.</summary>
    /// <inheritdoc cref="TurnGuard.Review"/>
    public bool AreDue(IReadOnlySet<int> leavers)
    {
        if (_guard.HasInterrupted || line.HasOtherJoins)
        {
            _guard.Review(leavers);
        }

        // The others wait for a restarted member until a view replaces its earlier incarnation.
        if (Ready.Any(join => MemberOf(join) is not null || RepeatsKeyChange(join)))
        {
            return true;
        }

        return Ready.Any(MayInterrupt)
            && coalescer.TryAdmit(Ledger.Members.Count, Waiting.Count(), context.NowMs, roster.Detector.GraceMs);
    }

    /// <summary>Chooses the joins that the next view may answer. Opening an account adds no member, so any view may do
    /// that.</summary>
    /// <param name="isForThem">Whether nothing else needs that view.</param>
    /// <param name="holdMember">Called with each member that has restarted, and must wait outside the view.</param>
    public BankInput.Join[] Choose(bool isForThem, Action<int> holdMember)
    {
        if (!_guard.AllowsJoin)
        {
            Ready.Select(MemberOf).OfType<int>().ToList().ForEach(holdMember);
            return [.. Waiting.Where(join => !rules.WantsPlace(join))];
        }

        if (Ready.Any(join => rules.WantsPlace(join) || (isForThem && MayInterrupt(join))))
        {
            _guard.OnJoinView();
        }

        return All();
    }

    /// <summary>Every waiting join, for a view that starts a round or records an order. Such views can follow each
    /// other without end, so none of them might last long enough for a join to interrupt it.</summary>
    public BankInput.Join[] All() => [.. Waiting];

    /// <summary>The join as the cause of a view.</summary>
    public string Describe(BankInput.Join join) => $"{join.Request.Name} " + join switch
    {
        _ when RepeatsKeyChange(join) => "repeated a key change",
        _ when Ledger.FindOwner(join.Request.PublicKey) is null => ViewCauses.OpenedAccount,
        _ when MemberOf(join) is not null => ViewCauses.Restarted,
        _ => "joined",
    };

    private bool MayInterrupt(BankInput.Join join) =>
        join.Request.Follows ? _guard.AllowsNewFollower : _guard.AllowsJoin;

    private bool RepeatsKeyChange(BankInput.Join join) => KeyHandover.FindMissing(join.Request, Ledger) is not null;

    private int? MemberOf(BankInput.Join join) =>
        Ledger.FindOwner(join.Request.PublicKey) is { Id: var id } && Ledger.IsMember(id) ? id : null;
}
