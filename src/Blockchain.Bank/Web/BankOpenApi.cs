using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;

namespace Blockchain.Bank.Web;

/// <summary>Completes the bank's OpenAPI document.</summary>
internal static class BankOpenApi
{
    public static void Describe(OpenApiOptions options) => options.AddOperationTransformer((operation, context, _) =>
    {
        // The generator would replace a route's summary, which is written for callers, with its handler's comment.
        operation.Summary = context.Description.ActionDescriptor.EndpointMetadata
            .OfType<IEndpointSummaryMetadata>().LastOrDefault()?.Summary ?? operation.Summary;
        string path = $"/{context.Description.RelativePath}";
        if (path.StartsWith("/admin/", StringComparison.Ordinal))
        {
            operation.Security =
                [BearerSchemes.Require(context, "adminToken", "The output of 'blockchain token --admin'.")];
        }
        else if (path == BankRoutes.Join)
        {
            // Only a join that opens an account needs the invitation.
            operation.Security = [BearerSchemes.RequireInvitation(context), []];
        }
        else if (!PartyGuard.IsOpen(path))
        {
            operation.Security = [BearerSchemes.RequireInvitation(context)];
            BearerSchemes.DeclareForbidden(operation, context);
        }

        return Task.CompletedTask;
    });
}
