using System.Collections.Immutable;
using System.Globalization;

namespace Blockchain.Infrastructure.Http;

/// <summary>The response to an <see cref="ApiRequest"/>.</summary>
/// <param name="Body">A string or byte array if there is a content type; otherwise a value to send as JSON, or null.
/// </param>
public sealed record ApiResponse(int Status, object? Body = null, string? ContentType = null)
{
    public ImmutableArray<(string Name, string Value)> Headers { get; private init; } = [];

    public static ApiResponse Ok(object? body = null, string? contentType = null) => new(200, body, contentType);

    /// <param name="kind">The problem type, without <see cref="ProblemTypes.Prefix"/>.</param>
    public static ApiResponse Problem(int status, string kind, string title, string detail) =>
        new(status, new ProblemDto(ProblemTypes.Prefix + kind, title, status, detail));

    public static ApiResponse BadRequest(string detail) => Problem(400, "bad-request", "Malformed request", detail);

    public static ApiResponse NotFound(string detail) => Problem(404, "not-found", "Not found", detail);

    public static ApiResponse Unavailable(string detail) => Problem(503, "unavailable", "Service unavailable", detail);

    public static ApiResponse NotJson() =>
        Problem(415, "not-json", "The body is not JSON", "send the content type application/json.");

    /// <param name="maxBytes">Null if the limit is not known.</param>
    public static ApiResponse TooLarge(long? maxBytes) => Problem(
        413, "too-large", "The body is too large",
        maxBytes is { } max
            ? string.Create(CultureInfo.InvariantCulture, $"the body is limited to {max:N0} bytes.")
            : "send a shorter body.");

    public ApiResponse WithHeader(string name, string value) => this with { Headers = Headers.Add((name, value)) };

    /// <summary>Sets the outcome of a problem that has none. Any other response stays as it is.</summary>
    public ApiResponse WithOutcome(WriteOutcome outcome) => Body is ProblemDto { Outcome: null } problem
        ? this with { Body = problem with { Outcome = outcome.Name() } }
        : this;

    /// <summary>Adds <see cref="ProblemDto.Summary"/> and <see cref="ProblemDto.Advice"/> to a problem.</summary>
    public ApiResponse With(string? summary, Advice? advice)
    {
        ProblemDto problem = (ProblemDto)Body!;
        return this with { Body = problem with { Summary = summary ?? problem.Detail, Advice = advice?.Code } };
    }
}
