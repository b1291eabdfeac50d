using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Blockchain.Open.Node.Web;

/// <summary>Route parameters that hold free text.</summary>
internal static class RouteText
{
    /// <summary>Fully decodes a parameter. ASP.NET Core decodes %25 but not %2F, so only the raw request target tells
    /// "a/b" from "a%2Fb".</summary>
    /// <param name="bound">The value that routing produced.</param>
    /// <param name="segment">Its position in the path, counted from the end.</param>
    public static string Decode(HttpContext context, string bound, Index segment)
    {
        if (!bound.Contains("%2F", StringComparison.OrdinalIgnoreCase))
        {
            return bound;
        }

        string path = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget.Split('?')[0];
        return Uri.UnescapeDataString(path.TrimEnd('/').Split('/')[segment]);
    }
}
