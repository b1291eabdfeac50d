using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Blockchain.Hosting.Http;

/// <summary>Errors as HTTP tells them (RFC 9457). The types are stable: programs may tell errors apart by
/// them.</summary>
public static class Problems
{
    /// <summary>A problem of any type.</summary>
    public static ProblemHttpResult Of(int status, string type, string title, string detail) =>
        TypedResults.Problem(detail, statusCode: status, title: title, type: type);

    /// <summary>A part of the request is not what it should be.</summary>
    public static ProblemHttpResult BadRequest(string detail) => ApiResponse.BadRequest(detail).ToProblemResult();

    /// <summary>There is no such thing or route.</summary>
    public static ProblemHttpResult NotFound(string detail) => ApiResponse.NotFound(detail).ToProblemResult();

    /// <summary>The process cannot do its work now.</summary>
    public static ProblemHttpResult Unavailable(string detail) => ApiResponse.Unavailable(detail).ToProblemResult();

    /// <summary>The body is longer than any that is taken.</summary>
    /// <param name="mostBytes">How long a body may be; null when that is not known.</param>
    public static ProblemHttpResult TooLarge(long? mostBytes) => ApiResponse.TooLarge(mostBytes).ToProblemResult();

    /// <summary>The body is of another type.</summary>
    public static ProblemHttpResult NotJson() => ApiResponse.NotJson().ToProblemResult();
}
