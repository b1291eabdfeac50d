namespace Blockchain.Infrastructure.Http;

/// <summary>Sends a request that nobody takes to whoever has the server's place now.</summary>
/// <param name="next">Finds that one.</param>
internal sealed class FollowHandler(Func<CancellationToken, Task<Uri>> next) : DelegatingHandler
{
    private readonly SemaphoreSlim _turn = new(1);
    private Uri? _moved;

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        Uri? tried = _moved;
        Aim(request, tried);
        try
        {
            return await base.SendAsync(request, cancellationToken);
        }
        catch (HttpRequestException fault) when (fault.HttpRequestError == HttpRequestError.ConnectionError)
        {
            await _turn.WaitAsync(cancellationToken);
            try
            {
                // Another request may have found it meanwhile.
                _moved = _moved == tried ? await next(cancellationToken) : _moved;
            }
            finally
            {
                _turn.Release();
            }

            Aim(request, _moved);
            return await base.SendAsync(request, cancellationToken);
        }
    }

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        _turn.Dispose();
        base.Dispose(disposing);
    }

    private static void Aim(HttpRequestMessage request, Uri? server)
    {
        if (server is not null)
        {
            request.RequestUri = new Uri(server, request.RequestUri!.PathAndQuery);
        }
    }
}
