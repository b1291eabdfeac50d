using Blockchain.Core.Messages;

namespace Blockchain.Simulator.Worlds;

/// <summary>The bound of docs/protocol.md, "Bounded waiting": while a client waits for a round, to install a view or
/// for its turn, joins and new accounts cut at most two views short. A member must join before it can leave again, so
/// this bounds the leaves too.</summary>
internal sealed class WaitingCheck(World world, IReadOnlyList<Payer> payers)
{
    private const int MaxInterruptions = 2;
    private const int FullViewMs = 4_000;

    // Two heartbeats and a slow round trip, by which time the bank has heard of a wait.
    private const int NoticeMs = 2_000;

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
            Stage stage = new(
                payer.SinceMs!.Value, payer.IsSubmitted, members.Contains(payer.Client.Id), HasHadTurn(payer));
            Wait wait = _waits.GetValueOrDefault(payer) is { } known && known.Stage == stage
                ? known
                : _waits[payer] = new Wait(stage, nowMs);
            bool isInterrupted =
                isForJoin && !stage.HasHadTurn && nowMs - _viewMs < FullViewMs && nowMs - wait.SinceMs > NoticeMs;
            if (isInterrupted && ++wait.Interruptions > MaxInterruptions)
            {
                throw new ViolationException(
                    "bounded waiting",
                    $"joins have cut {wait.Interruptions} views short while {payer.Client.Name} waited");
            }
        }

        (_members, _accounts, _viewMs) = (members, accounts, nowMs);
    }

    private bool HasHadTurn(Payer payer) => payer.IsSubmitted
        && payer.Client.Process!.Pending.All(transfer => world.Bank.Process!.Ledger.TryFind(transfer.Id, out _, out _));

    private sealed record Stage(long PaymentMs, bool IsSubmitted, bool IsInView, bool HasHadTurn);

    private sealed record Wait(Stage Stage, long SinceMs)
    {
        public int Interruptions { get; set; }
    }
}
