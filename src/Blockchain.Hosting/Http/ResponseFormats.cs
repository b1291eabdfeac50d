using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.OpenApi;

namespace Blockchain.Hosting.Http;

/// <summary>Declares responses other than JSON in the OpenAPI document.</summary>
public static class ResponseFormats
{
    /// <summary>Declares a stream of server-sent events of several types, and its limit on subscribers.</summary>
    public static RouteHandlerBuilder ProducesEvents(this RouteHandlerBuilder route) =>
        route.Produces<string>(contentType: "text/event-stream").ProducesProblem(503);

    /// <summary>Declares a page of blocks, as JSON or as canonical bytes.</summary>
    public static RouteHandlerBuilder ProducesBlocks(this RouteHandlerBuilder route) =>
        route.Produces<LedgerPageDto>().AlsoProduces(BlockStream.ContentType, "binary").ProducesProblem(400);

    /// <summary>Adds a media type to the declared 200 response. <c>Produces</c> would give it the JSON
    /// schema.</summary>
    /// <param name="format">The OpenAPI string format; null for text.</param>
    public static RouteHandlerBuilder AlsoProduces(
        this RouteHandlerBuilder route, string mediaType, string? format = null) =>
        route.AddOpenApiOperationTransformer((operation, _, _) =>
        {
            operation.Responses!["200"].Content![mediaType] = new OpenApiMediaType
            {
                Schema = new OpenApiSchema { Type = JsonSchemaType.String, Format = format },
            };
            return Task.CompletedTask;
        });
}
