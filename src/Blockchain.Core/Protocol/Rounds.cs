using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>The followers that enter and leave the lock group with the next view.</summary>
internal sealed record RoundPlan(IReadOnlyList<BankInput.Join> Entering, IReadOnlyList<int> Leaving);

/// <summary>Rule 19: followers take turns in rounds of bounded size, so the cost of a payment does not depend on how
/// many others want to pay. The view that admits the next round drops those that have had their turn, so it does not
/// wait for a phone that has paid and gone to sleep. This class changes nothing.</summary>
internal sealed class Rounds(BankContext context, Roster roster, JoinQueue joins, JoinRules rules)
{
    // How long a follower that joined before it had a transfer keeps its place against others.
    private const long IdleSeatMs = 3_000;

    /// <summary>Whether a member is waiting for its first turn in this view, which a new view would void.</summary>
    public bool IsTurnAwaited => Ledger.Members.Any(member => roster[member].AwaitsTurn);

    /// <summary>The followers that can leave although nobody is in line. One that is alone stays, to pay again without
    /// a join.</summary>
    public IEnumerable<int> Finished => Seated.Skip(1).Any() && !IsTurnAwaited ? Seated.Where(Pipelines) : [];

    private LedgerState Ledger => context.Ledger;

    private IEnumerable<int> Seated => Ledger.Members.Where(member => roster[member].Seat is not null);

    /// <param name="leavers">The members that the next view removes anyway.</param>
    public bool IsDue(IReadOnlySet<int> leavers) =>
        joins.HasLine && !IsTurnAwaited && Plan(leavers).Entering.Count > 0;

    /// <inheritdoc cref="IsDue"/>
    public RoundPlan Plan(IReadOnlySet<int> leavers)
    {
        if (Ledger.Members.Any(id => roster[id].AwaitsTurn && !leavers.Contains(id)))
        {
            // The round goes on in the next view. Every follower that was added to it could stop it again.
            return new RoundPlan([], []);
        }

        int[] seated = [.. Seated.Where(id => !leavers.Contains(id)).OrderBy(id => roster[id].Seat!.Epoch)];
        List<int> leaving = [.. seated.Where(Pipelines)];

        // A follower that takes strict turns may be showing the algorithm, so it gives way only to a payer.
        Queue<int> lingering = new(seated.Except(leaving).Where(HasHadChance));
        int room = leaving.Count + Math.Min(
            Limits.RoundFollowers - seated.Length, rules.MaxMembers - Ledger.Members.Count + leavers.Count);
        List<BankInput.Join> entering = [];
        foreach (BankInput.Join join in joins.Line.Where(IsPresent))
        {
            if (entering.Count >= room && MayWantToPay(join) && lingering.TryDequeue(out int id))
            {
                leaving.Add(id);
                room++;
            }

            if (entering.Count < room)
            {
                entering.Add(join);
            }
        }

        return new RoundPlan(entering, entering.Count > 0 ? leaving : []);
    }

    /// <summary>What a follower in line is waiting for.</summary>
    /// <param name="isOverdue">Whether the current round has taken unusually long.</param>
    public FromBank.InLine Describe(int follower, bool isOverdue)
    {
        int[] silent = [.. Ledger.Members.Where(roster.Detector.IsSilent)];
        return new FromBank.InLine(
            joins.Line.TakeWhile(join => join.Follower != follower).Count(),
            silent.Length > 0 || !isOverdue ? silent : FindSlow());
    }

    // A member that waits for others is not slow itself, unless they all wait for each other. One that waits for nobody
    // has the lock, or cannot say.
    private int[] FindSlow()
    {
        int[] named =
        [
            .. Ledger.Members.Where(id => roster[id].AwaitsTurn).SelectMany(id => BlockersOf(id).DefaultIfEmpty(id))
                .Distinct().Order(),
        ];
        int[] slow = Array.FindAll(named, id => !BlockersOf(id).Any());
        return slow.Length > 0 ? slow : named;
    }

    private IEnumerable<int> BlockersOf(int member) =>
        roster[member] is { AwaitsTurn: true, Blocked: var (epoch, by) } && epoch == Ledger.Epoch
            ? by.Where(Ledger.IsMember)
            : [];

    private bool Pipelines(int member) => roster[member].Seat!.Pipelines;

    private bool HasHadChance(int member) => roster[member] is { Seat: { } seat } presence
        && (presence.TurnEpoch >= seat.Epoch || context.NowMs - seat.SinceMs >= IdleSeatMs);

    // Before 0.7.0, a command stores its transfer only once the client is a member.
    private bool MayWantToPay(BankInput.Join join) =>
        roster[join.Follower!.Value].AwaitsTurn || !join.Request.Version.HasRounds;

    // A follower that has gone to sleep keeps its place, and is passed over until it is heard again.
    private bool IsPresent(BankInput.Join join) =>
        !roster.Detector.IsSilent(join.Follower!.Value) && rules.IsAdmissible(join);
}
