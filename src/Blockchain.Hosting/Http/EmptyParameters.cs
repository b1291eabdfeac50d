using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;

namespace Blockchain.Hosting.Http;

/// <summary>Generated route handlers read an empty number, as in <c>?index=</c>, as a default value. That would hide a
/// script's unset variable.</summary>
public static class EmptyParameters
{
    /// <summary>Middleware that responds with 400 instead. It must run after routing.</summary>
    public static Task RejectAsync(HttpContext context, RequestDelegate next)
    {
        if (context.Request.QueryString.HasValue
            && context.GetEndpoint()?.Metadata.GetOrderedMetadata<IParameterBindingMetadata>().Any(parameter =>
                parameter.HasTryParse && context.Request.Query[parameter.Name].Contains("")) == true)
        {
            context.Response.StatusCode = StatusCodes.Status400BadRequest;
            return Task.CompletedTask;
        }

        return next(context);
    }
}
