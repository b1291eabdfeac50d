using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>The followers that enter and leave the lock group with the next view.</summary>
internal sealed record RoundPlan(IReadOnlyList<BankInput.Join> Entering, IReadOnlyList<int> Leaving);

/// <summary>The rounds rule: followers take turns in rounds of bounded size, so the cost of a payment does not depend
/// on how many others want to pay. The view that admits the next round drops those that have had their turn, so it does
/// not wait for a phone that has paid and gone to sleep. This class makes every change to a <see cref="Standing"/>.
/// </summary>
internal sealed class FollowerLine(
    BankContext context, Roster roster, JoinQueue joins, JoinRules rules, WriteGate gate, CommitLog log,
    FollowerFeed feed)
{
    /// <summary>Several times what the members of a view need for a turn each, unless one of them is slow.</summary>
    public const long RoundMs = 1_000;

    // How long a follower that joined before it had a transfer keeps its place against others.
    private const long IdleSeatMs = 3_000;

    private long _viewMs;

    public long ViewAgeMs => context.NowMs - _viewMs;

    /// <summary>Whether a member is waiting for its first turn in this view, which a new view would void.</summary>
    public bool IsTurnAwaited => Ledger.Members.Any(member => Of(member).AwaitsTurn);

    /// <summary>The followers that can leave although nobody is in line. One that is alone stays, to pay again without
    /// a join.</summary>
    public IEnumerable<int> Finished => Seated.Skip(1).Any() && !IsTurnAwaited ? Seated.Where(Pipelines) : [];

    /// <summary>Whether any join waits for something other than a round. Its cost does not depend on the line.
    /// </summary>
    public bool HasOtherJoins => joins.Waiting.Count > joins.LineLength
        || (joins.LineLength > 0 && Ledger.Members.Any(member => Of(member).State == FollowerState.Rejoining));

    private LedgerState Ledger => context.Ledger;

    private IEnumerable<int> Seated => Ledger.Members.Where(member => Of(member).Seat is not null);

    /// <summary>Whether a join waits for a round. Any other needs a view of its own.</summary>
    public bool AwaitsRound(BankInput.Join join) =>
        join.Follower is { } follower && Of(follower).State != FollowerState.Rejoining;

    /// <summary>A link has come up, ended or timed out. The client must say again that it is a follower.</summary>
    public void OnLinkChanged(int client)
    {
        feed.Remove(client);
        Of(client).Pace(false);
    }

    public void OnFollow(int client) => Of(client).Pace(true);

    public void OnAskedForLock(int client) => Of(client).Pace(false);

    public void OnQueueChanged(int follower) => Of(follower).Queue(joins.Line.Any(join => join.Follower == follower));

    public void OnHeartbeat(int client, ToBank.Heartbeat heartbeat) => Of(client).OnHeartbeat(heartbeat);

    public void OnBlocked(int client, IReadOnlyList<int> by) => Of(client).OnBlocked(Ledger.Epoch, by);

    public void OnApplied(int client, int epoch, long firstIndex) => Of(client).Serve(epoch, firstIndex);

    /// <summary>The next view answers this join.</summary>
    public void OnAdmitted(int client, BankInput.Join join)
    {
        if (join.Follower is null)
        {
            Of(client).GiveUpSeat();
        }
        else
        {
            Of(client).TakeSeat(new Seat(Ledger.Epoch + 1, context.NowMs, join.Request.Pipelines));
        }
    }

    public void OnViewMade()
    {
        _viewMs = context.NowMs;
        TrackMembers();
    }

    /// <summary>Call it whenever the ledger may have a new view, also a recovered one.</summary>
    public void TrackMembers()
    {
        foreach (int client in roster.Known)
        {
            Of(client).OnView(Ledger.IsMember(client));
        }
    }

    /// <summary>A follower that has left the view may be asleep, and so never say that it only follows again.</summary>
    public void OnDropped(IEnumerable<int> clients)
    {
        foreach (int follower in clients.Where(id => Of(id).Seat is not null && roster.IsConnected(id)))
        {
            Of(follower).Pace(true);
        }
    }

    /// <summary>A waiting follower hears of new blocks only in answer to its own messages, and gets them on its link.
    /// </summary>
    /// <returns>False if the client is not such a follower.</returns>
    public bool TryKeepWaiting(int client)
    {
        if (!IsWaiting(client) || !gate.MayWrite || !roster.IsConnected(client))
        {
            return false;
        }

        Of(client).Pace(feed.TryAdd(client));
        log.SendBlocks(client);
        context.Send(client, new FromBank.InLine(
            joins.Line.TakeWhile(join => join.Follower != client).Count(), FindSlow(client)));
        return true;
    }

    /// <summary>The members that a waiting follower is waiting for; empty for every other client.</summary>
    public int[] FindSlow(int client)
    {
        if (!IsWaiting(client))
        {
            return [];
        }

        int[] silent = [.. Ledger.Members.Where(roster.Detector.IsSilent)];
        return silent.Length > 0 || ViewAgeMs <= RoundMs ? silent : FindSlow();
    }

    /// <summary>Whether the next round can start.</summary>
    /// <param name="leavers">The members that the next view removes anyway.</param>
    public bool IsDue(IReadOnlySet<int> leavers) =>
        joins.LineLength > 0 && !IsTurnAwaited && Plan(leavers).Entering.Count > 0;

    /// <param name="leavers">The members that the next view removes anyway.</param>
    public RoundPlan Plan(IReadOnlySet<int> leavers)
    {
        if (Ledger.Members.Any(id => Of(id).AwaitsTurn && !leavers.Contains(id)))
        {
            // The round goes on in the next view. Every follower that was added to it could stop it again.
            return new RoundPlan([], []);
        }

        int[] seated = [.. Seated.Where(id => !leavers.Contains(id)).OrderBy(id => Of(id).Seat!.Epoch)];
        List<int> leaving = [.. seated.Where(Pipelines)];

        // A follower that takes strict turns may be showing the algorithm, so it gives way only to a payer.
        Queue<int> lingering = new(seated.Except(leaving).Where(HasHadChance));
        int room = leaving.Count + Math.Min(
            Limits.RoundFollowers - seated.Length, rules.MaxMembers - Ledger.Members.Count + leavers.Count);
        List<BankInput.Join> entering = [];
        foreach (BankInput.Join join in joins.Line.Where(IsPresent))
        {
            if (entering.Count >= room && Of(join.Follower!.Value).AwaitsTurn && lingering.TryDequeue(out int id))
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

    private Standing Of(int client) => roster[client].Standing;

    private bool IsWaiting(int client) => Of(client).State is FollowerState.InLine or FollowerState.Rejoining;

    // A member that waits for others is not slow itself, unless they all wait for each other. One that waits for nobody
    // has the lock, or cannot say.
    private int[] FindSlow()
    {
        int[] named =
        [
            .. Ledger.Members.Where(id => Of(id).AwaitsTurn).SelectMany(id => BlockersOf(id).DefaultIfEmpty(id))
                .Distinct().Order(),
        ];
        int[] slow = Array.FindAll(named, id => !BlockersOf(id).Any());
        return slow.Length > 0 ? slow : named;
    }

    private IEnumerable<int> BlockersOf(int member) =>
        Of(member) is { AwaitsTurn: true, Blocked: var (epoch, by) } && epoch == Ledger.Epoch
            ? by.Where(Ledger.IsMember)
            : [];

    private bool Pipelines(int member) => Of(member).Seat!.Pipelines;

    private bool HasHadChance(int member) => Of(member) is { Seat: { } seat } standing
        && (standing.HasUsedSeat || context.NowMs - seat.SinceMs >= IdleSeatMs);

    // A follower that has gone to sleep keeps its place, and is passed over until it is heard again.
    private bool IsPresent(BankInput.Join join) =>
        !roster.Detector.IsSilent(join.Follower!.Value) && rules.IsAdmissible(join);
}
