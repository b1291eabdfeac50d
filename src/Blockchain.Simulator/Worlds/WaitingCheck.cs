using Blockchain.Core.Messages;

namespace Blockchain.Simulator.Worlds;

/// <summary>The bound of PROTOCOL.md, "Bounded waiting": while a client waits for a round, to install a view or
/// for its turn, joins and new accounts cut at most two views short. A member must join before it can leave again, so
/// this bounds the leaves too.</summary>
public sealed class WaitingCheck(World world, IReadOnlyList<Payer> payers)
{
    private const int MaxInterruptions = 2;
    private const int FullViewMs = 4_000;

    // The interval between heartbeats, and the latency of a slow link.
    private const int HeartbeatMs = 1_000;

    private readonly Dictionary<Payer, Wait> _waits = [];
    private IReadOnlyList<int> _members = [.. world.Bank.Process!.Ledger.Members];
    private int _accounts = world.Bank.Process!.Ledger.Accounts.Count;
    private long _viewMs = world.Schedule.Now;

    public void OnView(ViewInfo view)
    {
        long nowMs = world.Schedule.Now;
        int[] members = [.. view.Members.Select(member => member.Id)];
        int accounts = world.Bank.Process!.Ledger.Accounts.Count;

        // A view that a leave needs anyway may open accounts at no further cost.
        bool isForJoin = members.Except(_members).Any() || (accounts > _accounts && !_members.Except(members).Any());
        foreach (Payer payer in payers.Where(each => each.SinceMs is not null))
        {
            // Only a follower that has caught up is waiting for a round.
            if (!members.Contains(payer.Client.Id) && world.Bank.Process!.IsCatchingUp(payer.Client.Id))
            {
                _waits.Remove(payer);
                continue;
            }

            Stage stage = new(
                payer.SinceMs!.Value, payer.IsSubmitted, members.Contains(payer.Client.Id), HasHadTurn(payer));
            Wait wait = _waits.GetValueOrDefault(payer) is { } known && known.Stage == stage
                ? known
                : _waits[payer] = new Wait(stage, nowMs + NoticeMsOf(payer.Client, stage));
            bool isInterrupted =
                isForJoin && nowMs > wait.KnownMs && !stage.HasHadTurn && nowMs - _viewMs < FullViewMs;
            if (isInterrupted && ++wait.Interruptions > MaxInterruptions)
            {
                throw new ViolationException(
                    "bounded waiting",
                    $"joins have cut {wait.Interruptions} views short while {payer.Client.Name} waited");
            }
        }

        (_members, _accounts, _viewMs) = (members, accounts, nowMs);
    }

    /// <summary>How long the bank may take to learn of a wait. It knows that a follower which it seats needs a turn.
    /// </summary>
    private int NoticeMsOf(SimulatedClient client, Stage stage)
    {
        if (client.Follows && stage.IsInView && !_members.Contains(client.Id))
        {
            return 0;
        }

        return stage.IsSubmitted ? HeartbeatMs : 2 * HeartbeatMs;
    }

    private bool HasHadTurn(Payer payer) => payer.IsSubmitted
        && payer.Client.Process!.Pending.All(transfer => world.Bank.Process!.Ledger.TryFind(transfer.Id, out _, out _));

    private sealed record Stage(long PaymentMs, bool IsSubmitted, bool IsInView, bool HasHadTurn);

    private sealed record Wait(Stage Stage, long KnownMs)
    {
        public int Interruptions { get; set; }
    }
}
