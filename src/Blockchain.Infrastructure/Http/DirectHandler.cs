using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Blockchain.Core.Bytes;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Http;

/// <summary>
/// Reaches the process that an address means, and no other: no proxy, no redirect, and with TLS whoever holds the key
/// that the address names (<see cref="Pin"/>), whatever else the certificate says. An address that names no key is left
/// to the authorities that this machine trusts. For HTTP and for WebSockets.
/// </summary>
/// <param name="address">With the pin, and the right that an invitation gives.</param>
/// <param name="self">The own key, to show that there is an account; null for none.</param>
public sealed class DirectHandler(Uri address, KeyPair? self = null) : DelegatingHandler(Connect(address, self))
{
    /// <summary>How the right of an invitation is brought (RFC 6750).</summary>
    public const string Scheme = "Bearer";

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromMilliseconds(HostTiming.ConnectTimeoutMs);

    private Proof? _proof;

    /// <summary>Whether the server itself has published the address, which then cannot be http by mistake.</summary>
    public bool IsSchemeKnown { get; init; }

    /// <summary>Whether the address is that of the key's own bank. See <see cref="LocalProof.AnyPort"/>.</summary>
    public bool CallsOwnBank { get; set; }

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        request.Headers.Authorization = Pin.RightOf(address) is { } right
            ? new(Scheme, right)
            : request.Headers.Authorization;

        if (self is not null && address is { Scheme: "http" or "ws", IsLoopback: true })
        {
            (int port, long period) = (CallsOwnBank ? LocalProof.AnyPort : request.RequestUri!.Port, LocalProof.Period);
            Proof proof = _proof = _proof is { } last && (last.Port, last.Period) == (port, period)
                ? last
                : new Proof(port, period, LocalProof.Sign(self, port, period));
            request.Headers.Remove(LocalProof.Header);
            request.Headers.Add(LocalProof.Header, proof.Header);
        }

        // .NET repeats a request without content if the connection closes before the response.
        if (request.Method == HttpMethod.Post)
        {
            request.Content ??= new ByteArrayContent([]);
        }

        try
        {
            return await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        catch (HttpRequestException fault) when (fault.GetBaseException() is RejectedException)
        {
            throw new WrongKeyException(
                Pin.Of(address) is null
                    ? $"{address.Authority} presented an untrusted key, so nothing was sent. Use the complete "
                        + "invitation, as the bank printed it: https://HOST:PORT/#..."
                    : $"the server at {address.Authority} does not hold the pinned key, so nothing was sent. This may "
                        + "be a man-in-the-middle attack, or another process now has the address. Check the address, "
                        + "or ask the bank's operator for a new invitation. A link for browsers does not work here.",
                fault);
        }
        catch (HttpRequestException fault) when (IsDropped(fault))
        {
            throw await ExplainDropAsync(fault, cancellationToken).ConfigureAwait(false);
        }
        catch (HttpRequestException fault) when (fault.HttpRequestError == HttpRequestError.SecureConnectionError)
        {
            throw new HttpRequestException(fault.HttpRequestError, ExplainHandshake(fault), fault);
        }
        catch (SocketException fault)
        {
            // .NET does not wrap this one if the connection is reset just as it opens.
            throw new HttpRequestException(
                HttpRequestError.ConnectionError, $"{address.Authority} reset the connection", fault);
        }
    }

    private static SocketsHttpHandler Connect(Uri address, KeyPair? self)
    {
        SocketsHttpHandler sockets = new()
        {
            ConnectTimeout = ConnectTimeout,
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            SslOptions = { CertificateChainPolicy = OfflineChain.Policy() },
        };
        if (self is not null)
        {
            sockets.SslOptions.LocalCertificateSelectionCallback = (_, _, _, _, _) => CertificateOf(self);
        }

        Hash? pin = Pin.Of(address);
        sockets.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, faults) =>
            (pin is null && faults == System.Net.Security.SslPolicyErrors.None)
                || (shown is X509Certificate2 { PublicKey: var key }
                    && Hash.Of(key.ExportSubjectPublicKeyInfo()) == pin)
                ? true
                : throw new RejectedException();
        return sockets;
    }

    private static X509Certificate2 CertificateOf(KeyPair self)
    {
        try
        {
            return self.Certificate;
        }
        catch (Exception fault)
        {
            throw new OwnKeyException(fault);
        }
    }

    private static bool IsDropped(HttpRequestException fault) => fault
        is { HttpRequestError: HttpRequestError.ResponseEnded }
        or { HttpRequestError: HttpRequestError.SecureConnectionError, InnerException: IOException }
        or { HttpRequestError: HttpRequestError.Unknown, InnerException.InnerException: SocketException };

    // A TLS server drops a plain request, and so does a TCP proxy whose server is down.
    private async Task<HttpRequestException> ExplainDropAsync(HttpRequestException fault, CancellationToken cancel)
    {
        if (!IsSchemeKnown && address.Scheme is "http" or "ws" && await SpeaksTlsAsync(cancel).ConfigureAwait(false))
        {
            return new(
                HttpRequestError.SecureConnectionError,
                $"{address.Authority} requires https: use the invitation that 'blockchain invite' prints there", fault);
        }

        // A connection that ends during its TLS handshake has carried no request. Any other may have.
        bool isUnsent = fault.HttpRequestError == HttpRequestError.SecureConnectionError;
        string when = isUnsent ? "during the TLS handshake" : "without a response";
        return new(
            isUnsent ? HttpRequestError.ConnectionError : fault.HttpRequestError,
            $"{address.Authority} closed the connection {when}. If it is a proxy, the server behind it may be down",
            fault);
    }

    private async Task<bool> SpeaksTlsAsync(CancellationToken cancel)
    {
        using HttpRequestMessage probe = new(HttpMethod.Head, new UriBuilder("https", address.Host, address.Port).Uri);
        try
        {
            (await base.SendAsync(probe, cancel).ConfigureAwait(false)).Dispose();
            return true;
        }
        catch (Exception fault) when (fault is HttpRequestException or SocketException or OperationCanceledException)
        {
            // A certificate that is rejected was presented.
            return fault.GetBaseException() is RejectedException;
        }
    }

    private string ExplainHandshake(HttpRequestException fault)
    {
        string cause = fault.GetBaseException().Message.TrimEnd().TrimEnd('.');
        return fault.InnerException switch
        {
            OwnKeyException =>
                $"this computer could not load the account's key for TLS, so nothing was sent to {address.Authority}: "
                    + cause,

            // .NET itself rejects a reply that is not TLS. Errors of the system's TLS library have an inner exception.
            AuthenticationException { InnerException: null } =>
                $"{address.Authority} does not support https ({cause}). If it listens on loopback only, use an http "
                    + "address",
            _ => $"the TLS handshake with {address.Authority} failed: {cause}",
        };
    }

    private sealed record Proof(int Port, long Period, string Header);

    private sealed class OwnKeyException(Exception cause) : AuthenticationException(cause.Message, cause);

    private sealed class RejectedException : AuthenticationException;
}
