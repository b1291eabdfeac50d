using Blockchain.Infrastructure;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.OpenApi;
using JsonOptions = Microsoft.AspNetCore.Http.Json.JsonOptions;

namespace Blockchain.Hosting.Http;

/// <summary>Adds to an OpenAPI document the errors that the guards and <see cref="ErrorPages"/> can return for any
/// route, and the fields that problems have besides the standard ones.</summary>
internal sealed class CommonProblems : IOpenApiDocumentTransformer
{
    private const string TraceId = "traceId";

    private static readonly int[] OfAnyRoute = [400, 403, 421, 429, 500, 503];
    private static readonly int[] OfRouteWithBody = [.. OfAnyRoute, 413, 415];

    private static readonly (string Name, JsonSchemaType Type, string Description)[] Fields =
    [
        ("summary", JsonSchemaType.String, "The detail without its advice for the command line."),
        ("advice", JsonSchemaType.String, "A stable code for what to do about the problem."),
        (WriteOutcomes.Field, JsonSchemaType.String, "What became of a write: not-applied, unknown or applied."),
        ("localCopy", JsonSchemaType.Boolean, "True if the answer comes from a chain that may be behind the bank's."),
        ("incomplete", JsonSchemaType.Boolean, "True if that chain is only partly downloaded."),
        (TraceId, JsonSchemaType.String, "Identifies the request."),
    ];

    /// <summary>Declares that an operation can return a problem with this status.</summary>
    public static void Declare(OpenApiOperation operation, int status, OpenApiDocument? document)
    {
        operation.Responses!.TryAdd($"{status}", new OpenApiResponse
        {
            Description = ReasonPhrases.GetReasonPhrase(status),
            Content = new Dictionary<string, IOpenApiMediaType>(),
        });
        operation.Responses[$"{status}"].Content!["application/problem+json"] =
            new OpenApiMediaType { Schema = new OpenApiSchemaReference(nameof(ProblemDetails), document) };
    }

    /// <summary>Applies the server's naming policy to the field that the framework adds.</summary>
    public static void NameTraceId(ProblemDetailsContext context)
    {
        if (context.ProblemDetails.Extensions.Remove(TraceId, out object? id))
        {
            context.ProblemDetails.Extensions[FieldName(context.HttpContext.RequestServices, TraceId)] = id;
        }
    }

    /// <inheritdoc/>
    public Task TransformAsync(
        OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken cancellationToken)
    {
        foreach (OpenApiOperation operation in document.Paths.Values.SelectMany(path => path.Operations!.Values))
        {
            int[] statuses = operation.RequestBody is null ? OfAnyRoute : OfRouteWithBody;
            Array.ForEach(statuses, status => Declare(operation, status, document));
        }

        foreach ((string name, JsonSchemaType type, string description) in Fields)
        {
            string field = FieldName(context.ApplicationServices, name);
            document.Components!.Schemas![nameof(ProblemDetails)].Properties![field] =
                new OpenApiSchema { Type = type, Description = description };
        }

        return Task.CompletedTask;
    }

    private static string FieldName(IServiceProvider services, string name) => services
        .GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions.PropertyNamingPolicy?.ConvertName(name)
        ?? name;
}
