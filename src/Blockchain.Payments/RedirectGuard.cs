// Each package stands alone, so it compiles this file into its own namespace.
#if PAYMENTS_PACKAGE
namespace Blockchain.Payments;
#else
namespace Blockchain.Records;
#endif

/// <summary>A redirect such as 303 turns a write into a GET. If that fails, its refusal or connection error must not
/// pass for proof that the write had no effect.</summary>
internal sealed class RedirectGuard : DelegatingHandler
{
    private const string Redirected = "the request was redirected, and its result could not be read";

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        HttpMethod method = request.Method;
        try
        {
            HttpResponseMessage response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
            if (request.Method == method || response.IsSuccessStatusCode)
            {
                return response;
            }

            response.Dispose();
        }
        catch (HttpRequestException error) when (request.Method != method)
        {
            throw new HttpRequestException(Redirected, error);
        }

        throw new HttpRequestException(Redirected);
    }
}
