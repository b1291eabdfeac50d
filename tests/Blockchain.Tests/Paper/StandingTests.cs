using Blockchain.Core.Bytes;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Tests.Paper;

public sealed class StandingTests
{
    [Fact]
    public void A_follower_passes_through_every_state_and_is_seated_only_after_it_has_asked()
    {
        Standing standing = new(isInView: false);
        Seat seat = new(Epoch: 7, SinceMs: 0, Pipelines: true);
        Action[] steps =
        [
            () => standing.Pace(true), () => standing.Queue(true), () => standing.TakeSeat(seat),
            () => standing.Serve(7, firstIndex: 20), () => standing.Queue(true), () => standing.OnView(isMember: false),
            () => standing.Queue(false),
        ];

        List<FollowerState> states = [];
        foreach (Action step in steps)
        {
            step();
            states.Add(standing.State);
        }

        states.Should().Equal(
            FollowerState.Following, FollowerState.InLine, FollowerState.Seated, FollowerState.Served,
            FollowerState.Rejoining, FollowerState.InLine, FollowerState.Away);
        standing.Invoking(away => away.TakeSeat(seat)).Should().Throw<InvariantException>();
    }

    [Fact]
    public void A_client_that_is_following_or_refused_cannot_skip_its_join()
    {
        EnrollmentState following = new EnrollmentState.Following(DroppedBy: null);
        EnrollmentState joining = new EnrollmentState.Joining(JoinedEpoch: null);

        following.Become(joining).Should().BeSameAs(joining);
        following.Invoking(state => state.Become(new EnrollmentState.Installing(1, null!, ""))).Should()
            .Throw<InvariantException>();
        new EnrollmentState.Refused().Invoking(state => state.Become(joining)).Should().Throw<InvariantException>();
    }
}
