using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Tests.Paper;

public sealed class JoinCoalescerTests
{
    private const int Members = 60;
    private readonly JoinCoalescer _coalescer = new();

    public JoinCoalescerTests() => _coalescer.TryAdmit(Members, 2, nowMs: 0, graceMs: 0).Should().BeTrue();

    [Theory]
    [InlineData(0, 600)]
    [InlineData(1_000, 1_600)]
    public void A_crowd_that_has_stopped_growing_does_not_wait_for_the_interval(long graceMs, long expectedMs) =>
        AdmittedAtMs(_ => 2, graceMs).Should().Be(expectedMs);

    [Fact]
    public void A_crowd_that_keeps_growing_waits_for_the_interval() =>
        AdmittedAtMs(nowMs => 2 + (int)(nowMs / 400)).Should().Be(3_000);

    [Fact]
    public void A_crowd_waits_for_a_client_that_has_just_got_its_account()
    {
        _coalescer.Expect(client: 61, nowMs: 0);

        AdmittedAtMs(_ => 2).Should().Be(3_000);
    }

    private long AdmittedAtMs(Func<long, int> waiting, long graceMs = 0) => Enumerable.Range(1, 100)
        .Select(tick => tick * 100L).First(nowMs => _coalescer.TryAdmit(Members, waiting(nowMs), nowMs, graceMs));
}
