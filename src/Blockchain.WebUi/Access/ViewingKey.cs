using System.Security.Cryptography;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Blockchain.WebUi.Access;

/// <summary>Protects the classroom server. The key is the first path segment, so the pages' relative links and event
/// streams carry it without a cookie.</summary>
internal sealed class ViewingKey
{
    /// <summary>"/KEY": 80 random bits, in characters that are easy to copy from a projector.</summary>
    public string Prefix { get; } = "/" + RandomNumberGenerator.GetString("abcdefghijkmnpqrstuvwxyz23456789", 16);

    /// <summary>Rejects requests without the key, and routes the rest as if it were not in the path.</summary>
    public void Use(WebApplication app)
    {
        app.Use((context, next) =>
        {
            string path = context.Request.Path.Value ?? string.Empty;
            string given = string.Join('/', path.Split('/').Take(2));
            if (!PartyGuard.IsSame(given, Prefix))
            {
                return Problems.Of(
                    StatusCodes.Status403Forbidden, ProblemTypes.Prefix + "forbidden", "Forbidden",
                    "use the full classroom URL, which includes the viewing key.").ExecuteAsync(context);
            }

            if (path == Prefix)
            {
                return TypedResults.Redirect($"{Prefix}/").ExecuteAsync(context);
            }

            (context.Request.PathBase, context.Request.Path) = (Prefix, new PathString(path[Prefix.Length..]));
            return next(context);
        });
        app.UseRouting();
    }
}
