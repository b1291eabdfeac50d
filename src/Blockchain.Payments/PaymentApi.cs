using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Blockchain.Infrastructure.Http;
using Refit;

namespace Blockchain.Payments;

/// <summary>Finds a client to pay from.</summary>
public static class PaymentApi
{
    private const int MostBytes = 4 << 20;

    /// <summary>The client that listens at an address. Each call times out after 100 s.</summary>
    /// <param name="address">For example http://127.0.0.1:8101, or https as the client says.</param>
    /// <param name="folder">Its data folder: there are the token that lets one pay, and the key that shows with https
    /// that it is this client.</param>
    /// <exception cref="IOException">The folder has no token or no key.</exception>
    /// <exception cref="UnauthorizedAccessException">They belong to somebody else.</exception>
    public static IPaymentApi Connect(string address, string folder) => ConnectAccount(address, folder);

    /// <summary>Like <see cref="Connect"/>, with the balance, history, event stream and cancellation too.</summary>
    public static IAccountApi ConnectAccount(string address, string folder) => ConnectMandates(address, folder);

    /// <summary>Like <see cref="ConnectAccount"/>, with dues, guardians and display names too.</summary>
    public static IMandateApi ConnectMandates(string address, string folder)
    {
        HttpClient http = new(CreateHandler(address, folder)) { BaseAddress = new Uri(address) };
        return RestService.ForGenerated<IMandateApi>(http, CreateSettings(address, folder));
    }

    /// <summary>Settings for <c>AddRefitGeneratedClient</c>. Their primary handler sends the token and checks the
    /// client's key, as <see cref="Connect"/> does. A handler that repeats a request cannot pay twice.</summary>
    /// <param name="address">The client's address, which must also be the HTTP client's base address.</param>
    /// <param name="folder">Its data folder, which is read whenever a handler is created.</param>
    public static RefitSettings CreateSettings(string address, string folder)
    {
        RefitSettings settings = RefitSettings.ForJsonContext(PaymentJson.Default);
        CallKeys.AddTo(settings, NeedsKey);
        settings.HttpMessageHandlerFactory = () => CreateHandler(address, folder);
        return settings;
    }

    /// <summary>Whether a call that threw changed the ledger.</summary>
    /// <param name="exception">Whatever the call threw, including a timeout or cancellation.</param>
    public static WriteOutcome OutcomeOf(Exception exception) => RefitFailure.OutcomeOf(exception);

    // A list has a key for each row instead.
    private static bool NeedsKey(object? body) => body is not (BatchRequest or CollectionListRequest
        or PaymentRequest { Key: not null } or CollectionRequest { Key: not null });

    private static TokenHandler CreateHandler(string address, string folder)
    {
        string token = File.ReadAllText(Path.Combine(folder, "token")).Trim();

        // .NET applies http_proxy to loopback too, which would send the token to the proxy.
        SocketsHttpHandler handler = new() { UseProxy = !new Uri(address).IsLoopback };

        // Idempotency keys may contain any text.
        handler.RequestHeaderEncodingSelector = static (_, _) => Encoding.UTF8;
        if (address.StartsWith("https:", StringComparison.OrdinalIgnoreCase))
        {
            using ECDsa key = ECDsa.Create();
            key.ImportFromPem(File.ReadAllText(Path.Combine(folder, "key.pem")));
            byte[] expected = key.ExportSubjectPublicKeyInfo();
            handler.SslOptions.CertificateChainPolicy = OfflineChain.Policy();
            handler.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, _) =>
                shown is X509Certificate2 certificate
                && certificate.PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(expected);
        }

        WholeAnswerHandler limited = new(MostBytes) { InnerHandler = new RedirectGuard { InnerHandler = handler } };
        return new TokenHandler(new("Bearer", token))
        {
            InnerHandler = new AttemptHandler { InnerHandler = new KeyLookupHandler { InnerHandler = limited } },
        };
    }

    private sealed class TokenHandler(AuthenticationHeaderValue token) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            request.Headers.Authorization = token;
            try
            {
                return await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
            }
            finally
            {
                // Exceptions and outer handlers keep the request, and a logger may walk its properties.
                request.Headers.Authorization = null;
            }
        }
    }
}
