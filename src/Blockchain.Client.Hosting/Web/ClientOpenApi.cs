using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Blockchain.Client.Api;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Blockchain.Client.Hosting.Web;

/// <summary>Adds to the client's OpenAPI document what cannot be inferred from its handlers.</summary>
internal static class ClientOpenApi
{
    private const string Scheme = "clientToken";

    // Code generators name classes after tags, and releases tagged these operations differently. They keep both tags.
    public static readonly string[] StateTags = ["ClientEndpoints", "blockchain"];

    public static void Describe(OpenApiOptions options) =>
        options.AddOperationTransformer(DescribeOperation).AddSchemaTransformer(DescribeEnums);

    private static Task DescribeOperation(
        OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken cancellation)
    {
        BearerSchemes.DeclareForbidden(operation, context);
        if (!context.Description.ActionDescriptor.EndpointMetadata.OfType<OwnerAccess.OwnerOnly>().Any())
        {
            operation.Security = [BearerSchemes.RequireInvitation(context)];
            return Task.CompletedTask;
        }

        operation.Security = [BearerSchemes.Require(context, Scheme, "The output of 'blockchain token --name NAME'.")];
        if (context.Description.ActionDescriptor.EndpointMetadata.OfType<OwnerRoute>().SingleOrDefault() is { } route)
        {
            List<IOpenApiParameter> parameters = [.. ParametersOf(route)];
            operation.Parameters = parameters.Count > 0 ? parameters : null;
        }

        return Task.CompletedTask;
    }

    private static IEnumerable<OpenApiParameter> ParametersOf(OwnerRoute route)
    {
        if (route.HasId)
        {
            yield return Parameter(OwnerRoute.Id, ParameterLocation.Path);
        }

        foreach (string name in route.Query)
        {
            yield return Parameter(name, ParameterLocation.Query);
        }

        if (route.TakesKey)
        {
            yield return Header("Idempotency-Key", "Makes the request safe to retry. 1 to 64 characters. An order that "
                + "moves money needs it, here or as 'key' in the body, unless it is a dry run. Unlike in the "
                + "IETF draft, 409 means cancelled and not in progress, and repeating an ABORT may pay.");
            yield return Header("X-Idempotency-Key", "The same as Idempotency-Key.");
        }

        if (route.Request is not null)
        {
            yield return Header("Prefer", "wait=SECONDS: how long to wait for the outcome before answering 202. "
                + "Default 30. cancelled=200: answer a cancellation with 200 and the status CANCELLED instead of 409.");
        }
    }

    private static Task DescribeEnums(
        OpenApiSchema schema, OpenApiSchemaTransformerContext context, CancellationToken cancellation)
    {
        JsonPropertyInfo? property = context.JsonPropertyInfo;
        IEnumerable<string?>? values = (property?.DeclaringType.Name, property?.Name) switch
        {
            (nameof(Payment), "status") => TransferResponses.Statuses,
            (nameof(Payment), "reason") => Enum.GetValues<Outcome>().Select(outcome => outcome.Reason()),
            (nameof(ClockDto), "phase") => Enum.GetNames<ClientPhase>(),
            _ => null,
        };
        schema.Enum = values?.Select(value => (JsonNode)JsonValue.Create(value)!).ToList() ?? schema.Enum;
        return Task.CompletedTask;
    }

    private static OpenApiParameter Header(string name, string description) =>
        Parameter(name, ParameterLocation.Header, description);

    private static OpenApiParameter Parameter(string name, ParameterLocation place, string? description = null) => new()
    {
        Name = name,
        In = place,
        Required = place == ParameterLocation.Path,
        Description = description,
        Schema = new OpenApiSchema { Type = JsonSchemaType.String },
    };
}
