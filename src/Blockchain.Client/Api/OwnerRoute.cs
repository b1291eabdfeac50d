using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Api;

public delegate Task<ApiResponse> OwnerHandler(ApiRequest request, ClientApplication app);

/// <summary>A route of the owner's API: how it is served, and what the OpenAPI document says about it.</summary>
/// <param name="Path">May end with <see cref="IdSegment"/>.</param>
/// <param name="Name">The operation's ID.</param>
/// <param name="Handle">Also gets the value of <see cref="IdSegment"/>, which is empty if the path has none.</param>
public sealed record OwnerRoute(
    string Method, string Path, string Name, string Summary,
    Func<ApiRequest, ClientApplication, string, Task<ApiResponse>> Handle)
{
    public const string Id = "txid";
    public const string IdSegment = "{" + Id + "}";

    /// <summary>Code generators name classes after tags, so a released operation keeps its own.</summary>
    public string[] Tags { get; init; } = ["blockchain"];

    /// <summary>The names of the query parameters, which are all optional text.</summary>
    public string[] Query { get; init; } = [];

    /// <summary>The JSON body of an order, which is answered with 202 while it is pending.</summary>
    public Type? Request { get; init; }

    /// <summary>Whether it accepts an idempotency key in a header. A list has a key for each row instead.</summary>
    public bool TakesKey { get; init; }

    /// <summary>Null if success is answered with 204.</summary>
    public Type? Response { get; init; }

    /// <summary>The media types of a response other than JSON.</summary>
    public string[] OtherFormats { get; init; } = [];

    /// <summary>The status codes of errors, apart from authentication.</summary>
    public int[] Problems { get; init; } = [];

    public bool HasId => Path.EndsWith(IdSegment, StringComparison.Ordinal);

    public static OwnerRoute Order<TRequest, TResponse>(
        string path, string name, string summary, OwnerHandler handle, bool takesKey = true) => new(
        "POST", path, name, summary,
        (request, app, _) => request.IsJson ? handle(request, app) : Task.FromResult(ApiResponse.NotJson()))
        {
            Request = typeof(TRequest),
            Response = typeof(TResponse),
            TakesKey = takesKey,
            Problems = [400, 409, 422, 503],
        };
}
