using System.Net.WebSockets;
using System.Threading.Channels;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>One end of a connection in memory, under a real WebSocket.</summary>
internal sealed class MemoryWire : Stream
{
    private readonly Channel<byte[]> _incoming = Channel.CreateUnbounded<byte[]>();
    private ReadOnlyMemory<byte> _unread;

    /// <summary>Gets each WebSocket frame that this end writes.</summary>
    public Action<byte[]>? OnWrite { get; set; }

    /// <summary>Whether a read is waiting for bytes.</summary>
    public bool IsWaiting { get; private set; }

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => Length; set => throw new NotSupportedException(); }

    public WebSocket Open(bool isServer) =>
        WebSocket.CreateFromStream(this, new WebSocketCreationOptions { IsServer = isServer });

    public void Deliver(byte[] bytes) => _incoming.Writer.TryWrite(bytes);

    /// <summary>The other end closes the connection.</summary>
    public void End() => Deliver([]);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_unread.IsEmpty)
        {
            IsWaiting = true;
            _unread = await _incoming.Reader.ReadAsync(cancellationToken);
            IsWaiting = false;
        }

        int count = Math.Min(buffer.Length, _unread.Length);
        _unread[..count].CopyTo(buffer);
        _unread = _unread[count..];
        return count;
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        OnWrite?.Invoke(buffer.ToArray());
        return ValueTask.CompletedTask;
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override void Flush() => throw new NotSupportedException();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();
}
