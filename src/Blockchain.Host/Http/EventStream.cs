using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Host.Http;

/// <summary>Server-sent events that end when the server stops. Kestrel waits for open responses, so any other endless
/// response delays shutdown until its timeout.</summary>
public static class EventStream
{
    // How long a subscriber has to receive the remaining events.
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromMilliseconds(200);

    /// <summary>Creates the response.</summary>
    /// <param name="events">Must observe its enumerator's cancellation token.</param>
    public static IResult Of<T>(IAsyncEnumerable<SseItem<T>> events) => new Response<T>(events);

    private sealed class Response<T>(IAsyncEnumerable<SseItem<T>> events) : IResult
    {
        public async Task ExecuteAsync(HttpContext http)
        {
            CancellationToken aborted = http.RequestAborted;
            CancellationToken stopping =
                http.Features.Get<IConnectionLifetimeNotificationFeature>()?.ConnectionClosedRequested ?? default;
            using CancellationTokenSource reading = CancellationTokenSource.CreateLinkedTokenSource(aborted, stopping);
            using CancellationTokenSource writing = CancellationTokenSource.CreateLinkedTokenSource(aborted);
            using CancellationTokenRegistration drain = stopping.Register(() => writing.CancelAfter(DrainTimeout));
            http.RequestAborted = writing.Token;
            try
            {
                await TypedResults.ServerSentEvents(ReadAsync(reading.Token)).ExecuteAsync(http);
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                // Returning completes the response. If a blocked write was canceled, Kestrel drops the connection.
            }
            finally
            {
                http.RequestAborted = aborted;
            }
        }

        private async IAsyncEnumerable<SseItem<T>> ReadAsync([EnumeratorCancellation] CancellationToken cancel)
        {
            await foreach (SseItem<T> item in events.WithCancellation(cancel))
            {
                yield return item;
            }
        }
    }
}
