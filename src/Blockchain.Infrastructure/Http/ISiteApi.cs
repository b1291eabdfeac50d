using System.Text.Json.Serialization;
using Refit;

namespace Blockchain.Infrastructure.Http;

/// <summary>What the account page must know about its bank and cannot read in the ledger. This route is private to the
/// program.</summary>
public interface ISiteApi : IDisposable
{
    const string Route = "/page/site";

    [Get(Route)]
    Task<SiteDto> GetSiteAsync(CancellationToken cancellationToken);
}

/// <param name="Url">Where the bank's links lead; null if it has no web listener.</param>
public sealed record SiteDto(Uri? Url, bool IsAdmissionClosed = false);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(SiteDto))]
public sealed partial class SiteJson : JsonSerializerContext;
