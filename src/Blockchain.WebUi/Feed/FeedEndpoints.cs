using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.WebUi.Feed;

/// <summary>What the Live page is drawn from.</summary>
/// <param name="log">The steps.</param>
/// <param name="time">The clock by which the page tells what the present is.</param>
internal sealed class FeedEndpoints(StepLog log, TimeProvider time)
{
    private readonly LineStream _stream = new(log, time);

    /// <summary>Adds them.</summary>
    public void Map(IEndpointRouteBuilder app)
    {
        app.MapGet("/api/feed", _stream.Follow);
        app.MapGet("/api/steps", () => TypedResults.Text(
            string.Concat(log.After(0).Lines.Prepend(log.Header).Select(line => line + "\n")), "application/jsonl"));
    }
}
