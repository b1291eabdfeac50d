using System.Net;
using System.Text.RegularExpressions;

namespace Blockchain.Payments;

/// <summary>Makes a lookup by key find what a payment with the same key recorded. Payments send their key in a header,
/// which loses line breaks, outer spaces and outer quotes. Sending it any other way would record another key, and pay a
/// retry again whose first attempt used an earlier version of this library.</summary>
internal sealed partial class KeyLookupHandler : DelegatingHandler
{
    private const string Lookup = "/transfers?key=";

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        // The exact key comes first: one that was sent in a body is recorded as it is.
        HttpResponseMessage response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        if (response.StatusCode != HttpStatusCode.NotFound
            || request.RequestUri!.AbsoluteUri.Split(Lookup) is not [var address, var escaped])
        {
            return response;
        }

        string key = Uri.UnescapeDataString(escaped);
        string recorded = AsHeader(key);
        if (recorded == key || recorded.Length == 0)
        {
            return response;
        }

        response.Dispose();
        request.RequestUri = new Uri(address + Lookup + Uri.EscapeDataString(recorded));
        return await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
    }

    private static string AsHeader(string key)
    {
        string sent = key.Replace("\r", null).Replace("\n", null).Trim(' ', '\t');
        return sent is ['"', .. var inner, '"'] ? EscapedCharacter().Replace(inner, "$1") : sent;
    }

    [GeneratedRegex(@"\\([""\\])")]
    private static partial Regex EscapedCharacter();
}
