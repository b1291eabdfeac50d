using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace Blockchain.Infrastructure.Http;

/// <summary>Retries safe methods after transient failures. Polly is loaded only once a request has failed, because
/// initializing it is a noticeable part of a short command's run time.</summary>
internal sealed class RetryHandler : DelegatingHandler
{
    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        Task<HttpResponseMessage> first = base.SendAsync(request, cancellationToken);
        await ((Task)first).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        bool isFinal = request.Method.Method is not ("GET" or "HEAD" or "OPTIONS" or "TRACE")
            || (first.IsCompletedSuccessfully && (await first.ConfigureAwait(false)).IsSuccessStatusCode);
        return await (isFinal ? first : RetryAsync(first, request, cancellationToken)).ConfigureAwait(false);
    }

    private Task<HttpResponseMessage> RetryAsync(
        Task<HttpResponseMessage>? first, HttpRequestMessage request, CancellationToken cancellationToken)
    {
        HttpRetryStrategyOptions retry = new()
        {
            MaxRetryAttempts = 2,
            Delay = TimeSpan.FromMilliseconds(100),
            ShouldHandle = static last => ValueTask.FromResult(
                last.Outcome.Exception is not WrongKeyException
                    && HttpClientResiliencePredicates.IsTransient(last.Outcome)),
        };
        return new ResiliencePipelineBuilder<HttpResponseMessage>().AddRetry(retry).Build()
            .ExecuteAsync(AttemptAsync, cancellationToken).AsTask();

        ValueTask<HttpResponseMessage> AttemptAsync(CancellationToken token) =>
            new(Interlocked.Exchange(ref first, null) ?? base.SendAsync(request, token));
    }
}
