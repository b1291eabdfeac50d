using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Blockchain.Host.Http;
using Refit;

namespace Blockchain.Payments;

/// <summary>Finds a client to pay from.</summary>
public static class PaymentApi
{
    private const int MostBytes = 4 << 20;

    /// <summary>The client that listens at an address.</summary>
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

        WholeAnswerHandler limited = new(MostBytes) { InnerHandler = handler };
        return RestService.ForGenerated<IMandateApi>(
            new HttpClient(new KeyLookupHandler { InnerHandler = limited })
            {
                BaseAddress = new Uri(address),
                DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", token) },
            },
            RefitSettings.ForJsonContext(PaymentJson.Default));
    }
}
