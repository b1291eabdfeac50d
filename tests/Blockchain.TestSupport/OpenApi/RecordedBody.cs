using System.Buffers;
using System.IO.Compression;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Blockchain.OpenApi;

/// <summary>Passes a response body on without delay, and keeps a copy if it is JSON.</summary>
internal sealed class RecordedBody(HttpResponse response, IHttpResponseBodyFeature inner)
    : PipeWriter, IHttpResponseBodyFeature
{
    private readonly ArrayBufferWriter<byte> _copy = new();
    private Memory<byte> _lent;

    public string? MediaType => response.ContentType?.Split(';')[0];

    public Stream Stream => AsStream(leaveOpen: true);

    public PipeWriter Writer => this;

    public override bool CanGetUnflushedBytes => inner.Writer.CanGetUnflushedBytes;

    public override long UnflushedBytes => inner.Writer.UnflushedBytes;

    /// <summary>The decompressed body; null if it is not JSON.</summary>
    public string? ReadJson()
    {
        MemoryStream sent = new(_copy.WrittenSpan.ToArray());
        using StreamReader reader = new($"{response.Headers.ContentEncoding}" switch
        {
            "gzip" => new GZipStream(sent, CompressionMode.Decompress),
            "br" => new BrotliStream(sent, CompressionMode.Decompress),
            _ => sent,
        });
        return OpenApiContract.IsJson(MediaType) ? reader.ReadToEnd() : null;
    }

    public override Memory<byte> GetMemory(int sizeHint = 0) => _lent = inner.Writer.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    public override void Advance(int bytes)
    {
        Keep(_lent.Span[..bytes]);
        _lent = _lent[bytes..];
        inner.Writer.Advance(bytes);
    }

    public override ValueTask<FlushResult> WriteAsync(
        ReadOnlyMemory<byte> source, CancellationToken cancellationToken = default)
    {
        Keep(source.Span);
        return inner.Writer.WriteAsync(source, cancellationToken);
    }

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
        inner.Writer.FlushAsync(cancellationToken);

    public override void CancelPendingFlush() => inner.Writer.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => inner.Writer.Complete(exception);

    public override ValueTask CompleteAsync(Exception? exception = null) => inner.Writer.CompleteAsync(exception);

    Task IHttpResponseBodyFeature.CompleteAsync() => inner.CompleteAsync();

    public void DisableBuffering() => inner.DisableBuffering();

    public Task StartAsync(CancellationToken cancellationToken = default) => inner.StartAsync(cancellationToken);

    public Task SendFileAsync(string path, long offset, long? count, CancellationToken cancellationToken = default) =>
        inner.SendFileAsync(path, offset, count, cancellationToken);

    private void Keep(ReadOnlySpan<byte> bytes) => _copy.Write(OpenApiContract.IsJson(MediaType) ? bytes : []);
}
