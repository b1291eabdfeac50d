using System.Buffers;
using System.IO.Compression;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Infrastructure.Http;

/// <summary>Consecutive blocks from one response.</summary>
/// <param name="IsCut">Whether the response broke off after them.</param>
public sealed record BlockPage(IReadOnlyList<Block> Blocks, bool IsCut = false)
{
    public bool IsLast => !IsCut && Blocks.Count < Limits.FetchBlocks;
}

/// <summary>Requests a page of blocks, which may take as long as it keeps arriving.</summary>
/// <param name="route">The route of the bank's ledger, or of a client's chain.</param>
public sealed class PageReader(HttpClient http, string route, TimeProvider time)
{
    // Only this much restarts the timeout, so a trickle of single bytes does not.
    private const int ProgressBytes = 4 << 10;
    private const int ReadBytes = 64 << 10;

    private long _reached;
    private long _receivedAt;

    /// <summary>The index after the last block that has arrived of the current page; 0 between pages.</summary>
    public long Reached => Volatile.Read(ref _reached);

    /// <summary>Whether a page is in progress, and some of it has arrived within the last second.</summary>
    public bool IsArriving =>
        Reached > 0 && time.GetElapsedTime(Volatile.Read(ref _receivedAt)) < TimeSpan.FromSeconds(1);

    /// <summary>Reads the page that starts at an index. If the response breaks off, times out or is canceled, the
    /// result has its whole blocks.</summary>
    /// <exception cref="HttpRequestException">No block has arrived.</exception>
    /// <exception cref="ApiException">The server has refused, or has not sent a page.</exception>
    public async Task<BlockPage> ReadAsync(long from, CancellationToken cancel)
    {
        string path = FormattableString.Invariant($"{route}?from={from}&limit={Limits.FetchBlocks}");
        using CancellationTokenSource silence = new(Rest.OverallTimeout, time);
        using CancellationTokenSource either = CancellationTokenSource.CreateLinkedTokenSource(silence.Token, cancel);
        ArrayBufferWriter<byte> body = new();
        try
        {
            using HttpRequestMessage request = CreateRequest(path);
            using HttpResponseMessage response =
                await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, either.Token);
            if (!response.IsSuccessStatusCode)
            {
                throw await Rest.RefusedAsync(response);
            }

            await ReceiveAsync(response.Content, from, body, silence, either.Token);
            return new BlockPage(Decode(body.WrittenSpan, path));
        }
        catch (InvalidDataException)
        {
            throw Rest.InvalidAnswer(path);
        }
        catch (Exception fault) when (fault is HttpRequestException or IOException or OperationCanceledException)
        {
            if (BlockStream.MeasureWhole(body.WrittenSpan) is { Blocks: > 0, Bytes: var length })
            {
                return new BlockPage(Decode(body.WrittenSpan[..length], path), IsCut: true);
            }

            if (fault is HttpRequestException || cancel.IsCancellationRequested)
            {
                throw;
            }

            throw fault is IOException
                ? new HttpRequestException("the connection was lost during the download", fault)
                : Rest.TimedOut(http, fault);
        }
        finally
        {
            Volatile.Write(ref _reached, 0);
        }
    }

    private static IReadOnlyList<Block> Decode(ReadOnlySpan<byte> bytes, string path)
    {
        try
        {
            return BlockStream.Read(bytes);
        }
        catch (Exception fault) when (fault is FormatFaultException or InvariantException)
        {
            throw Rest.InvalidAnswer(path);
        }
    }

    private HttpRequestMessage CreateRequest(string path)
    {
        HttpRequestMessage request = new(HttpMethod.Get, http.BaseAddress!.AbsolutePath.TrimEnd('/') + path);
        request.Options.Set(WholeAnswerHandler.IsStreamed, true);
        request.Headers.Accept.ParseAdd(BlockStream.ContentType);
        if (!OperatingSystem.IsBrowser())
        {
            request.Headers.AcceptEncoding.ParseAdd(BlockStream.Encoding);
        }

        return request;
    }

    private async Task ReceiveAsync(
        HttpContent content, long from, ArrayBufferWriter<byte> body, CancellationTokenSource silence,
        CancellationToken cancel)
    {
        // A browser negotiates the encoding, and decompresses the body, by itself.
        await using Stream received = await content.ReadAsStreamAsync(cancel);
        await using Stream plain =
            !OperatingSystem.IsBrowser() && content.Headers.ContentEncoding.Contains(BlockStream.Encoding)
                ? new GZipStream(received, CompressionMode.Decompress)
                : received;
        (int progressAt, int counted) = (ProgressBytes, 0);
        while (await plain.ReadAsync(body.GetMemory(ReadBytes), cancel) is > 0 and var count)
        {
            body.Advance(count);
            if (body.WrittenCount > Rest.MaxAnswerBytes)
            {
                throw new InvalidDataException("the page is too long");
            }

            Volatile.Write(ref _receivedAt, time.GetTimestamp());
            (int blocks, int bytes) = BlockStream.MeasureWhole(body.WrittenSpan[counted..]);
            counted += bytes;
            Volatile.Write(ref _reached, from += blocks);
            if (body.WrittenCount >= progressAt)
            {
                progressAt = body.WrittenCount + ProgressBytes;
                silence.CancelAfter(Rest.OverallTimeout);
            }
        }
    }
}
