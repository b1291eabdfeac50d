using System.Net.WebSockets;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>Every link has checksums, and a program without them is told to upgrade.</summary>
public sealed class HandshakeChecksumTests : IDisposable
{
    private static readonly Hash Ledger = Hash.Of([1]);
    private readonly KeyPair _called = KeyPair.Create();
    private readonly KeyPair _caller = KeyPair.Create();

    public void Dispose()
    {
        _called.Dispose();
        _caller.Dispose();
    }

    [Fact]
    public async Task Each_side_learns_the_others_version()
    {
        (Task<LinkTerms> connecting, Task<LinkTerms> accepting) = await RunAsync(static (_, _) => { });

        (await connecting).Should().Be(new LinkTerms(1, ProgramVersion.Current));
        (await accepting).Should().Be(new LinkTerms(2, ProgramVersion.Current));
    }

    [Fact]
    public async Task A_caller_without_checksums_is_told_to_upgrade()
    {
        (Task<LinkTerms> connecting, _) =
            await RunAsync(static (step, frame) => frame.AsSpan(step == 1 ? ^12.. : ^0..).Clear());

        (await Assert.ThrowsAsync<LinkFaultException>(() => connecting)).Message
            .Should().EndWith("the caller is older than 0.11.0. Upgrade it, or reload the page");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public async Task Damage_to_any_byte_of_a_step_is_reported_as_damage(int damagedStep)
    {
        int length = 0;
        await RunAsync((step, frame) => length = step == damagedStep ? frame[1] & 127 : length);
        length.Should().BeInRange(2, 125);

        for (int i = 1; i <= length; i++)
        {
            (Task<LinkTerms> connecting, Task<LinkTerms> accepting) =
                await RunAsync((step, frame) => Flip(step, frame, i));

            LinkFaultException fault = await Assert.ThrowsAsync<LinkFaultException>(() => connecting);
            fault.Message.Should().Contain("damaged in transit");
            (fault.IsOtherLedger || fault.IsUnknown).Should().BeFalse();
            accepting.IsFaulted.Should().Be(damagedStep < 4);
        }

        void Flip(int step, byte[] frame, int fromEnd)
        {
            if (step == damagedStep)
            {
                frame[^fromEnd] ^= (byte)(1 << (fromEnd % 8));
            }
        }
    }

    [Fact]
    public async Task A_challenge_that_loses_exactly_its_checksum_does_not_downgrade_the_link()
    {
        (Task<LinkTerms> connecting, Task<LinkTerms> accepting) =
            await RunAsync(static (step, frame) => frame[1] -= (byte)(step == 2 ? 4 : 0));

        (await Assert.ThrowsAsync<LinkFaultException>(() => connecting)).Message
            .Should().StartWith("client 1 is older");
        accepting.IsFaulted.Should().BeTrue();
    }

    private async Task<(Task<LinkTerms> Connecting, Task<LinkTerms> Accepting)> RunAsync(Action<int, byte[]> onStep)
    {
        int step = 0;
        using MemoryWire near = new(), far = new();
        (near.OnWrite, far.OnWrite) = (frame => Pass(frame, far), frame => Pass(frame, near));
        using WebSocket caller = near.Open(isServer: false), called = far.Open(isServer: true);
        Task<LinkTerms> accepting = Handshake.AcceptAsync(
            called, Ledger, 1, _called, id => ValueTask.FromResult<PublicKey?>(id == 2 ? _caller.PublicKey : null),
            LinkBinding.Direct(null), default);
        Task<LinkTerms> connecting = Handshake.ConnectAsync(
            caller, new LinkParties(Ledger, 2, _caller, 1, _called.PublicKey),
            LinkBinding.Direct(null), default);
        await Record.ExceptionAsync(() => accepting);
        near.End();
        await Record.ExceptionAsync(() => connecting);
        return (connecting, accepting);

        void Pass(byte[] frame, MemoryWire to)
        {
            onStep(++step, frame);
            to.Deliver(frame);
        }
    }
}
