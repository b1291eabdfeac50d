using System.Net.Http.Headers;

namespace Blockchain.Host.Http;

/// <summary>Times out requests, except that a page of blocks may take as long as it keeps arriving. It replaces the
/// timeout of <see cref="HttpClient"/>, which cannot be extended.</summary>
/// <param name="progress">Told how many bytes of a page have arrived, and 0 when its download has ended.</param>
internal sealed class DownloadTimeoutHandler(TimeSpan timeout, long maxBytes, TimeProvider time, Action<long>? progress)
    : DelegatingHandler
{
    // Only a whole chunk restarts the timeout, so a trickle of single bytes does not.
    private const int ChunkBytes = 4 << 10;

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using CancellationTokenSource timer = new(timeout, time);
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellationToken);
        HttpResponseMessage? response = null;
        try
        {
            response = await base.SendAsync(request, either.Token);
            if (response.Content.Headers.ContentType is { MediaType: BlockStream.ContentType } type)
            {
                using HttpContent page = response.Content;
                response.Content = await ReadPageAsync(page, type, timer, either.Token);
            }
            else if (response.Content.Headers.ContentType?.MediaType != "text/event-stream")
            {
                await response.Content.LoadIntoBufferAsync(maxBytes, either.Token);
            }

            return response;
        }
        catch (Exception fault)
        {
            response?.Dispose();
            if (timer.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
            {
                // What HttpClient throws for its own timeout.
                throw new TaskCanceledException("the request timed out", new TimeoutException(fault.Message, fault));
            }

            throw;
        }
    }

    private async Task<HttpContent> ReadPageAsync(
        HttpContent content, MediaTypeHeaderValue type, CancellationTokenSource timer, CancellationToken cancel)
    {
        using MemoryStream page = new();
        byte[] chunk = new byte[ChunkBytes];
        try
        {
            await using Stream body = await content.ReadAsStreamAsync(cancel);
            while (await body.ReadAtLeastAsync(chunk, ChunkBytes, throwOnEndOfStream: false, cancel) is > 0 and var n)
            {
                if (page.Length + n > maxBytes)
                {
                    throw new HttpRequestException($"the page of blocks has more than {maxBytes} bytes");
                }

                page.Write(chunk, 0, n);
                timer.CancelAfter(timeout);
                progress?.Invoke(page.Length);
            }
        }
        catch (IOException cut)
        {
            throw new HttpRequestException("the connection was lost during the download", cut);
        }
        finally
        {
            progress?.Invoke(0);
        }

        return new ByteArrayContent(page.GetBuffer(), 0, (int)page.Length) { Headers = { ContentType = type } };
    }
}
