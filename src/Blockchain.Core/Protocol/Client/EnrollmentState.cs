using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>Where a client stands with the lock group, with the data that exists only in that state.</summary>
/// <param name="JoinedEpoch">The view that last admitted this incarnation. While it is null, the client ignores every
/// view that does not answer a join (the rejoin rule).</param>
internal abstract record EnrollmentState(ClientPhase Phase, int? JoinedEpoch)
{
    /// <summary>Asserts that <paramref name="next"/> may follow this state, and returns it.</summary>
    public EnrollmentState Become(EnrollmentState next)
    {
        bool isAllowed = this switch
        {
            Joining => next is Joining or Installing or Following or Refused,
            Installing => next is Installing or Member or Joining,
            Member => next is Installing or Joining,
            Following => next is Joining,
            _ => false,
        };
        Invariant.Holds(isAllowed, $"a client does not go from {Phase} to {next.Phase}");
        return next;
    }

    /// <param name="Line">The bank's latest report on this follower's wait for a round.</param>
    public sealed record Joining(int? JoinedEpoch, FromBank.InLine? Line = null)
        : EnrollmentState(ClientPhase.Joining, JoinedEpoch);

    /// <param name="Target">The view to install once the replica has caught up with it.</param>
    public sealed record Installing(int? JoinedEpoch, ViewInfo Target, string Cause)
        : EnrollmentState(ClientPhase.Installing, JoinedEpoch);

    public sealed record Member(int? JoinedEpoch, LockSession Session)
        : EnrollmentState(ClientPhase.Member, JoinedEpoch);

    /// <param name="DroppedBy">The view that ended its round; null if it has not been in one since it joined.</param>
    public sealed record Following(ViewInfo? DroppedBy) : EnrollmentState(ClientPhase.Following, null);

    /// <summary>The bank will never admit this client.</summary>
    public sealed record Refused() : EnrollmentState(ClientPhase.Stopped, null);
}
