using System.Globalization;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Blockchain.Hosting.Http;
using Microsoft.AspNetCore.Http;

namespace Blockchain.WebUi.Feed;

/// <summary>Sends a log to pages as server-sent events: first what it has kept, then every new line. A page that loses
/// the connection goes on where it was.</summary>
/// <param name="log">The log.</param>
/// <param name="time">The clock by which a page tells what the present is.</param>
internal sealed class LineStream(StepLog log, TimeProvider time)
{
    private static readonly TimeSpan Beat = TimeSpan.FromSeconds(1);

    /// <summary>A page that reconnects to another run of the server begins anew.</summary>
    private readonly string _run = Guid.NewGuid().ToString("N");

    /// <summary>Answers a page. One that reopens the stream itself cannot set the header, and uses the query.</summary>
    public IResult Follow(HttpRequest request, CancellationToken cancel) =>
        EventStream.Of(FollowAsync((string?)request.Headers["Last-Event-ID"] ?? request.Query["after"], cancel));

    private async IAsyncEnumerable<SseItem<string>> FollowAsync(
        string? last, [EnumeratorCancellation] CancellationToken cancel)
    {
        long seen = SeenBy(last);

        // A page that has missed more than the log keeps begins anew, too.
        if (seen == 0 || log.After(seen).First > seen + 1)
        {
            yield return new SseItem<string>(EventJson.Write(("event", "begin")));
        }

        while (true)
        {
            StepPage page = log.After(seen);
            for (int i = 0; i < page.Lines.Count; i++)
            {
                seen = page.First + i;
                yield return new SseItem<string>(page.Lines[i]) { EventId = $"{_run}-{seen}" };
            }

            yield return new SseItem<string>(
                EventJson.Write(("event", "now"), ("t", time.GetUtcNow().ToUnixTimeMilliseconds())));
            await Task.WhenAny(page.More, Task.Delay(Beat, time, cancel));
            cancel.ThrowIfCancellationRequested();
        }
    }

    private long SeenBy(string? last) =>
        last is not null && last.StartsWith(_run + "-", StringComparison.Ordinal)
            && long.TryParse(
                last.AsSpan(_run.Length + 1), NumberStyles.None, CultureInfo.InvariantCulture, out long seen)
            ? seen
            : 0;
}
