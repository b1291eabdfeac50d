namespace Blockchain.Core.Protocol.Bank;

/// <summary>The bounded-waiting rule: every view voids the requests in flight, so joins may interrupt waiting members
/// only rarely. Leaves are never delayed, but a client must join before it can leave again.</summary>
internal sealed class TurnGuard(BankContext context, Roster roster, FollowerLine line)
{
    // At four seconds each, about as long as a class takes to join.
    private const int ViewsPerPause = 32;

    // How often joins have made a view since the last moment at which no member was waiting.
    private int _interruptions;
    private bool _isAnyoneWaiting;

    /// <summary>Whether a view may be made for a follower's new account. It is in no hurry to pay.</summary>
    public bool AllowsNewFollower => !_isAnyoneWaiting || line.ViewAgeMs >= ProtectedMs;

    /// <summary>Whether a view may be made for any other join, and whether any view may gain a member by one.</summary>
    public bool AllowsJoin => AllowsNewFollower || !HasInterrupted;

    public bool HasInterrupted => _interruptions > 0;

    // One second, two, and then four. Now and then comes a pause that is twice as long as the last, so that even the
    // slowest member gets its turn, while one that never takes it delays most joins by no more than four seconds.
    private long ProtectedMs => FollowerLine.RoundMs << (HasInterrupted && _interruptions % ViewsPerPause == 0
        ? 3 + (_interruptions / ViewsPerPause)
        : Math.Min(_interruptions, 2));

    /// <summary>Call it before each decision on a view.</summary>
    /// <param name="leavers">The members that the next view removes anyway.</param>
    public void Review(IReadOnlySet<int> leavers)
    {
        _isAnyoneWaiting = context.Ledger.Members.Any(member =>
            roster[member] is { Standing.AwaitsTurn: true } or { Progress.IsLate: true } && !leavers.Contains(member));
        _interruptions = _isAnyoneWaiting ? _interruptions : 0;
    }

    /// <summary>A view is made for a join, or gains a member by one.</summary>
    public void OnJoinView() => _interruptions += _isAnyoneWaiting ? 1 : 0;
}
