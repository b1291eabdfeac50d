using System.Net;

namespace Blockchain.Open.Node.Http;

/// <summary>Waits and repeats a read after status 429. It never repeats a write, because a proxy may have forwarded it
/// before answering, and only the caller can account for that.</summary>
internal sealed class RateLimitHandler : DelegatingHandler
{
    // A query goes through these up to three times, which must fit into its timeout.
    private static readonly int[] DelaysMs = [250, 500, 1_000, 2_000];

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        for (int attempt = 0; ; attempt++)
        {
            HttpResponseMessage response = await base.SendAsync(request, cancellationToken);
            if (response.StatusCode != HttpStatusCode.TooManyRequests || request.Method != HttpMethod.Get
                || attempt == DelaysMs.Length)
            {
                return response;
            }

            response.Dispose();
            await Task.Delay(DelaysMs[attempt], cancellationToken);
        }
    }
}
