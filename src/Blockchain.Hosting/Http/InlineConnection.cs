using System.IO.Pipelines;
using Blockchain.Infrastructure.Links;
using Blockchain.Infrastructure.Loop;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Hosting.Http;

/// <summary>Moves an accepted connection to the socket thread and back (<see cref="InlineSockets"/>). It wraps the
/// connection's input, because that thread may still be receiving when it has been told to stop.</summary>
public sealed class InlineConnection : PipeReader, IDuplexPipe
{
    private readonly IDuplexPipe _transport;
    private readonly Action<bool>? _setInline;
    private volatile bool _isOn;
    private volatile bool _hasLeft;

    private InlineConnection(ConnectionContext connection) => (_transport, _setInline) =
        (connection.Transport, InlineSockets.SwitchOf(connection.Features.Get<IConnectionSocketFeature>()?.Socket));

    PipeReader IDuplexPipe.Input => this;

    PipeWriter IDuplexPipe.Output => _transport.Output;

    /// <summary>The switch of a request's connection; null if its server has none.</summary>
    public static Action<bool>? SwitchOf(HttpContext context) =>
        context.Features.Get<InlineConnection>() is { } connection ? connection.Set : null;

    public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) =>
        _hasLeft ? ReadOnPoolAsync(cancellationToken) : _transport.Input.ReadAsync(cancellationToken);

    public override bool TryRead(out ReadResult result) => _transport.Input.TryRead(out result);

    public override void AdvanceTo(SequencePosition consumed) => _transport.Input.AdvanceTo(consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined) =>
        _transport.Input.AdvanceTo(consumed, examined);

    public override void CancelPendingRead() => _transport.Input.CancelPendingRead();

    public override void Complete(Exception? exception = null) => _transport.Input.Complete(exception);

    /// <summary>Call it before anything else reads the connection, including TLS.</summary>
    internal static void Wrap(ConnectionContext connection)
    {
        InlineConnection wrapper = new(connection);
        connection.Features.Set(wrapper);
        connection.Transport = wrapper;
    }

    private void Set(bool isOn)
    {
        if (isOn != _isOn)
        {
            (_isOn, _hasLeft) = (isOn, !isOn);
            _setInline?.Invoke(isOn);
        }
    }

    private async ValueTask<ReadResult> ReadOnPoolAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await _transport.Input.ReadAsync(cancellationToken);
        }
        finally
        {
            await LoopThread.ToPoolAsync();
        }
    }
}
