namespace Blockchain.Core.Protocol;

/// <summary>Rule 22: every view voids the requests in flight, so joins may interrupt waiting members only ever more
/// rarely. Leaves are never delayed, but a client must join before it can leave again.</summary>
internal sealed class TurnGuard(BankContext context, Roster roster, FollowerLine line)
{
    private const int ClassJoinViews = 30;

    // How often joins have made a view since the last moment at which no member was waiting.
    private int _interruptions;
    private bool _isAnyoneWaiting;

    /// <summary>Whether a view may be made for a follower's new account. It is in no hurry to pay.</summary>
    public bool AllowsNewFollower => !_isAnyoneWaiting || line.ViewAgeMs >= ProtectedMs;

    /// <summary>Whether a view may be made for any other join, and whether any view may gain a member by one.</summary>
    public bool AllowsJoin => AllowsNewFollower || _interruptions == 0;

    // One second, two, and then four for as long as a class takes to join. After that it doubles again, so that even
    // the slowest member gets its turn.
    private long ProtectedMs =>
        FollowerLine.RoundMs << Math.Max(Math.Min(_interruptions, 2), _interruptions - ClassJoinViews);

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
