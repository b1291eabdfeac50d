using System.Text;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.AccountPage;

/// <summary>What the page needs from its client to request money. The answers are plain text. The link's format is in
/// <c>request-link.js</c>, because a tab reads a link before its client runs.</summary>
internal static class RequestRoutes
{
    private const string Text = "text/plain; charset=utf-8";

    /// <summary>More than the page makes, and less than a QR code holds.</summary>
    private const int MaxLinkLength = 2000;

    /// <returns>Null if there is no such route.</returns>
    public static AccountRoutes.Handler? Find(string method, string path) => (method, path) switch
    {
        ("GET", "/page/request/check") => static (request, _) => Task.FromResult(Check(request)),
        ("GET", "/page/request/qr") => static (request, _) => Task.FromResult(Draw(request.Parameter("link"))),

        // For a link with a secret, which must not be part of a URL.
        ("POST", "/page/request/qr") => static async (request, _) =>
            Draw(Encoding.UTF8.GetString(await request.ReadBytesAsync(MaxLinkLength))),
        ("GET", "/page/request/site") => FindSiteAsync,
        _ => null,
    };

    /// <summary>Applies a payment's rules to the amount and the memo, and answers with the exact amount.</summary>
    private static ApiResponse Check(ApiRequest request)
    {
        string? fault = FieldText.ParseAmount($"{request.Parameter("amount")}", out Money amount)
            ?? FieldText.CheckMemo($"{request.Parameter("memo")}");
        return fault is null ? ApiResponse.Ok($"{amount}", Text) : ApiResponse.BadRequest(fault);
    }

    private static ApiResponse Draw(string? url) =>
        Uri.TryCreate(url, UriKind.Absolute, out Uri? link) && link.AbsoluteUri.Length <= MaxLinkLength
            ? ApiResponse.Ok(QrCode.Svg(link), Text)
            : ApiResponse.BadRequest($"'link' must be a URL of at most {MaxLinkLength} characters.");

    /// <summary>Answers with the origin of the bank's browser client, or with nothing if other machines have none.
    /// </summary>
    private static async Task<ApiResponse> FindSiteAsync(ApiRequest request, RunningClient host)
    {
        using ISiteApi bank = host.ConnectBank<ISiteApi>(SiteJson.Default);
        try
        {
            return (await bank.GetSiteAsync(request.Aborted)).Url
                is { IsAbsoluteUri: true, Scheme: "http" or "https", IsLoopback: false } site
                ? ApiResponse.Ok($"{site.Scheme}://{site.Authority}", Text)
                : ApiResponse.Ok();
        }
        catch (ApiException refusal) when (refusal.Status == 404)
        {
            return ApiResponse.Ok();
        }
    }
}
