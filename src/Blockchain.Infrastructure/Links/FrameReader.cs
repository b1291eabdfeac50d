using System.Buffers.Binary;
using System.Net.WebSockets;
using Blockchain.Core;

namespace Blockchain.Infrastructure.Links;

/// <summary>Puts WebSocket messages together again and cuts them into frames.</summary>
internal sealed class FrameReader(WebSocket socket, MessageChecksum? checksum = null)
{
    private const int InitialBufferBytes = 16 << 10;

    private byte[] _buffer = new byte[InitialBufferBytes];

    /// <summary>Hands out frames until the other side says goodbye.</summary>
    /// <exception cref="LinkFaultException">What came is not frames.</exception>
    public async Task RunAsync(
        Func<ReadOnlyMemory<byte>, ValueTask> onFrame, CancellationToken cancellationToken)
    {
        int length = 0;
        int expected = MessageChecksum.HeaderBytes;
        while (true)
        {
            // A receive waits for all the bytes that the WebSocket's own length promises, and that may be damaged. So
            // with checksums, it asks only for the header, and then for as much as the header announces.
            Memory<byte> room = Room(length);
            room = checksum is null ? room : room[..Math.Min(room.Length, expected - length)];
            ValueWebSocketReceiveResult received = await socket.ReceiveAsync(room, cancellationToken);
            length += received.Count;
            if (received.MessageType == WebSocketMessageType.Close)
            {
                return;
            }

            if (received.MessageType != WebSocketMessageType.Binary)
            {
                throw new LinkFaultException("received a text message; frames must be binary");
            }

            if (checksum is not null && length == MessageChecksum.HeaderBytes)
            {
                expected = MessageChecksum.ReadLength(_buffer);
            }

            if (!IsComplete(length, expected, received.EndOfMessage))
            {
                continue;
            }

            ReadOnlyMemory<byte> message = _buffer.AsMemory(0, length);
            (length, expected) = (0, MessageChecksum.HeaderBytes);
            if (checksum is not null)
            {
                checksum.Verify(message.Span);
                message = message[MessageChecksum.HeaderBytes..];
            }

            while (!message.IsEmpty)
            {
                await onFrame(Cut(ref message));
            }
        }
    }

    private bool IsComplete(int length, int expected, bool isEndOfMessage)
    {
        if (checksum is null)
        {
            return isEndOfMessage;
        }

        // An empty last fragment may follow a message that is already complete.
        if (isEndOfMessage && length > 0 && length < expected)
        {
            throw LinkFaultException.Damaged("it is incomplete");
        }

        return length == expected;
    }

    private static ReadOnlyMemory<byte> Cut(ref ReadOnlyMemory<byte> message)
    {
        if (message.Length < LinkLimits.PrefixBytes)
        {
            throw new LinkFaultException("a frame is truncated: its length is incomplete");
        }

        int length = BinaryPrimitives.ReadInt32BigEndian(message.Span);
        message = message[LinkLimits.PrefixBytes..];
        if (length is <= 0 or > Limits.FrameBytes)
        {
            throw new LinkFaultException(
                $"a frame says it has {(uint)length} bytes; 1 to {Limits.FrameBytes} are allowed");
        }

        if (length > message.Length)
        {
            throw new LinkFaultException($"a frame is truncated: {message.Length} of {length} bytes were received");
        }

        ReadOnlyMemory<byte> frame = message[..length];
        message = message[length..];
        return frame;
    }

    // Behind what has come of a message so far.
    private Memory<byte> Room(int length)
    {
        if (length == _buffer.Length)
        {
            if (length == LinkLimits.MessageBytes)
            {
                throw new LinkFaultException($"a message has more than {LinkLimits.MessageBytes} bytes");
            }

            Array.Resize(ref _buffer, Math.Min(LinkLimits.MessageBytes, 2 * length));
        }

        return _buffer.AsMemory(length);
    }
}
