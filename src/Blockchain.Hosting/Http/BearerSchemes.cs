using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Blockchain.Hosting.Http;

/// <summary>Declares bearer tokens in an OpenAPI document.</summary>
public static class BearerSchemes
{
    /// <summary>The requirement of the routes that <see cref="PartyGuard"/> protects.</summary>
    public static OpenApiSecurityRequirement RequireInvitation(OpenApiOperationTransformerContext context) => Require(
        context,
        "invitationToken",
        "The output of 'blockchain token'. Required only over HTTPS, where a client certificate with an account's key "
            + "is also accepted.");

    /// <summary>Declares the response with which <see cref="PartyGuard"/> refuses a caller.</summary>
    public static void DeclareForbidden(OpenApiOperation operation, OpenApiOperationTransformerContext context) =>
        CommonProblems.Declare(operation, 403, context.Document);

    /// <summary>Adds a scheme to the document, and returns a requirement that refers to it.</summary>
    public static OpenApiSecurityRequirement Require(
        OpenApiOperationTransformerContext context, string name, string description)
    {
        context.Document!.AddComponent<IOpenApiSecurityScheme>(name, new OpenApiSecurityScheme
        {
            Type = SecuritySchemeType.Http,
            Scheme = "bearer",
            Description = description,
        });
        return new() { [new OpenApiSecuritySchemeReference(name, context.Document)] = [] };
    }
}
