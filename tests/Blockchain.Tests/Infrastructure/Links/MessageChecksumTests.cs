using System.Net.WebSockets;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Links;
using Blockchain.Tests.Core.Messages;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>Damage to any byte on the wire ends the link, and no damaged message is delivered.</summary>
public sealed class MessageChecksumTests
{
    private static readonly byte[] Next = MessageCodecTests.Encode("ack", new Random(1));

    [Theory]
    [MemberData(nameof(MessageCodecTests.Kinds), MemberType = typeof(MessageCodecTests))]
    public async Task Every_byte_of_every_kind_of_message_is_covered(string kind)
    {
        byte[] message = MessageCodecTests.Encode(kind, new Random(1));
        byte[][] wire = Write(isServer: false, message, Next);

        for (int i = 0; i < wire[0].Length; i++)
        {
            await ShouldEndAsync(isServer: true, wire, i, 1 << (i % 8), message);
        }
    }

    [Theory]
    [InlineData(true, 2, 6)]
    [InlineData(true, 600, 8)]
    [InlineData(false, 2, 2)]
    [InlineData(false, 600, 4)]
    public async Task No_value_in_the_WebSocket_s_own_header_leaves_the_reader_waiting(
        bool isServer, int size, int headerBytes)
    {
        byte[] message = new byte[size];
        byte[][] wire = Write(!isServer, message, Next);

        for (int i = 0; i < headerBytes; i++)
        {
            for (int mask = 1; mask <= byte.MaxValue; mask++)
            {
                await ShouldEndAsync(isServer, wire, i, mask, message);
            }
        }
    }

    [Fact]
    public async Task Messages_of_any_size_arrive_whole_however_a_proxy_fragments_them()
    {
        byte[][] messages = [new byte[Limits.FrameBytes], [7], Next];
        new Random(1).NextBytes(messages[0]);
        Outbox outbox = new(LinkLimits.OutboxBytes, new MessageChecksum());
        using MemoryWire near = new(), far = new() { OnWrite = near.Deliver };
        using WebSocket sender = far.Open(isServer: false), receiver = near.Open(isServer: true);
        foreach (byte[] message in messages)
        {
            outbox.TryAdd(message, default).Should().BeTrue();
            foreach (byte[] fragment in outbox.Take(out _).ToArray().Chunk(message.Length > 100 ? 5_000 : 5))
            {
                await sender.SendAsync(fragment, WebSocketMessageType.Binary, endOfMessage: false, default);
            }

            await sender.SendAsync(Array.Empty<byte>(), WebSocketMessageType.Binary, endOfMessage: true, default);
        }

        await sender.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, default);
        List<byte[]> received = [];

        await new LinkConnection(receiver, hasChecksums: true)
            .RunAsync(frame => received.Add(frame.ToArray()), default);

        received.Select(Convert.ToBase64String).Should().Equal(messages.Select(Convert.ToBase64String));
    }

    [Fact]
    public void The_header_has_the_documented_layout_and_continues_the_checksum()
    {
        byte[][] wire = Write(isServer: true, [2, 20], [2, 20]);
        byte[] frame = [0, 0, 0, 2, 2, 20];

        Crc32C.Of("123456789"u8).Should().Be(0xE3069283);
        wire.Select(each => Convert.ToHexString(each[2..])).Should().Equal(
            $"0000000800000006{Crc32C.Of(frame):X8}000000020214",
            $"0000000800000006{Crc32C.Of([.. frame, .. frame]):X8}000000020214");
    }

    private static byte[][] Write(bool isServer, params byte[][] messages)
    {
        List<byte[]> written = [];
        using MemoryWire wire = new() { OnWrite = written.Add };
        using WebSocket socket = wire.Open(isServer);
        LinkConnection connection = new(socket, hasChecksums: true);
        Array.ForEach(messages, message => connection.Send(message));
        return [.. written];
    }

    // A message whose own bytes are intact may be delivered before the damage around it shows.
    private static async Task ShouldEndAsync(bool isServer, byte[][] frames, int offset, int mask, byte[] intact)
    {
        byte[] bytes = [.. frames.SelectMany(frame => frame)];
        bytes[offset] ^= (byte)mask;
        using MemoryWire wire = new();
        using WebSocket socket = wire.Open(isServer);
        wire.Deliver(bytes);
        List<byte[]> received = [];

        Task reading = new FrameReader(socket, new MessageChecksum()).RunAsync(
            frame =>
            {
                received.Add(frame.ToArray());
                return ValueTask.CompletedTask;
            },
            default);

        string where = $"byte {offset}, mask {mask}";
        Assert.False(wire.IsWaiting && socket.State == WebSocketState.Open, $"the reader still waits after {where}");
        wire.End();
        Assert.True(await Record.ExceptionAsync(() => reading) is LinkFaultException or WebSocketException, where);
        Assert.True(received is [] || (received is [var only] && only.SequenceEqual(intact)), where);
    }
}
