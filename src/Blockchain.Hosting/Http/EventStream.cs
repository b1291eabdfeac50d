using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Hosting.Http;

/// <summary>Server-sent events that end when the server stops. Kestrel waits for open responses, so any other endless
/// response delays shutdown until its timeout.</summary>
public static class EventStream
{
    // How long a subscriber has to receive the remaining events.
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromMilliseconds(200);

    // HTTP clients and proxies drop a response that stays silent for minutes.
    private static readonly TimeSpan KeepAliveInterval = TimeSpan.FromSeconds(15);

    /// <summary>Creates the response.</summary>
    /// <param name="events">Must observe its enumerator's cancellation token.</param>
    public static IResult Of<T>(IAsyncEnumerable<SseItem<T>> events) => Of(events, KeepAliveInterval);

    /// <param name="keepAlive">After this long without an event, a comment line is sent.</param>
    internal static IResult Of<T>(IAsyncEnumerable<SseItem<T>> events, TimeSpan keepAlive) =>
        new Response<T>(events, keepAlive);

    private sealed class Response<T>(IAsyncEnumerable<SseItem<T>> events, TimeSpan keepAlive) : IResult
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
                await TypedResults.ServerSentEvents(ReadAsync(http.Response, reading.Token)).ExecuteAsync(http);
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

        private async IAsyncEnumerable<SseItem<T>> ReadAsync(
            HttpResponse response, [EnumeratorCancellation] CancellationToken cancel)
        {
            await using IAsyncEnumerator<SseItem<T>> items = events.GetAsyncEnumerator(cancel);
            while (await KeepAliveUntilAsync(items.MoveNextAsync().AsTask(), response, cancel))
            {
                yield return items.Current;
            }
        }

        // The formatter is waiting for the next event, so nothing else writes meanwhile. An enumerator cannot be
        // disposed while it moves, so a failed write is left for the enumerator's token to report.
        private async Task<bool> KeepAliveUntilAsync(Task<bool> next, HttpResponse response, CancellationToken cancel)
        {
            while (true)
            {
                await ((Task)next).WaitAsync(keepAlive, CancellationToken.None)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (next.IsCompleted)
                {
                    return await next;
                }

                await response.WriteAsync(": keep-alive\n\n", cancel)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }
}
