using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.OpenApi;

namespace Blockchain.Hosting.Http;

/// <summary>Adds the health and metrics routes to the OpenAPI document, which omits routes served by
/// middleware.</summary>
internal sealed class MonitoringRoutes : IOpenApiDocumentTransformer
{
    /// <inheritdoc/>
    public Task TransformAsync(
        OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken cancellationToken)
    {
        document.Paths[SharedRoutes.Live] = Get("getLiveness", "Succeeds while the process is running.", 200);
        document.Paths[SharedRoutes.Ready] = Get("getReadiness", "Reports whether the process is ready.", 200, 503);
        document.Paths[SharedRoutes.Metrics] = Get("getMetrics", "Metrics in the Prometheus text format.", 200);
        return Task.CompletedTask;
    }

    private static OpenApiPathItem Get(string id, string summary, params int[] statuses)
    {
        OpenApiOperation operation = new() { OperationId = id, Summary = summary, Responses = [] };
        foreach (int status in statuses)
        {
            operation.Responses[$"{status}"] = new OpenApiResponse
            {
                Description = ReasonPhrases.GetReasonPhrase(status),
                Content = new Dictionary<string, IOpenApiMediaType>
                {
                    ["text/plain"] =
                        new OpenApiMediaType { Schema = new OpenApiSchema { Type = JsonSchemaType.String } },
                },
            };
        }

        return new OpenApiPathItem { Operations = new() { [HttpMethod.Get] = operation } };
    }
}
