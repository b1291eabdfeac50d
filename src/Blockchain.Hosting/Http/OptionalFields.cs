using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Blockchain.Hosting.Http;

/// <summary>Moves the default of a field into its description. openapi-typescript makes every field that has a
/// <c>default</c> required, even in a request.</summary>
internal sealed class OptionalFields : IOpenApiDocumentTransformer
{
    public Task TransformAsync(
        OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken cancellationToken)
    {
        IEnumerable<OpenApiSchema> fields = (document.Components?.Schemas?.Values ?? [])
            .SelectMany(schema => schema.Properties?.Values ?? []).OfType<OpenApiSchema>();
        foreach (OpenApiSchema field in fields)
        {
            if (field.Default is { } value)
            {
                field.Description = $"{field.Description} Default: {value.ToJsonString()}.".TrimStart();
                field.Default = null;
            }
        }

        return Task.CompletedTask;
    }
}
