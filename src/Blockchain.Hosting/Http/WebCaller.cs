using Blockchain.Core.Bytes;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Hosting.Http;

/// <summary>The request feature that marks a call to the bank's web listener.</summary>
/// <param name="Key">The account key that the caller has proved; null for none.</param>
public sealed record WebCaller(PublicKey? Key)
{
    /// <returns>Null on any other listener.</returns>
    public static WebCaller? Of(HttpContext context) => context.Features.Get<WebCaller>();
}
