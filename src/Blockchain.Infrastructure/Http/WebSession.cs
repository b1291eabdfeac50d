using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Http;

/// <summary>Sends HTTP requests to a web listener. Signing is slow in a browser, so all handlers share the challenge,
/// and each key signs it once.</summary>
internal sealed class WebSession(Uri listener, Hash bankPin, Func<Task> beforeRequest)
{
    private const int MaxChallengeBytes = 4 << 10;

    private readonly ConcurrentDictionary<PublicKey, KeyProof> _proofs = new();
    private volatile KeyProof? _unsigned;

    /// <summary>The message for an address or account that belongs to another bank.</summary>
    public string OtherBank =>
        $"{listener.Authority} serves a bank with another key than the pinned one. Check the address, or ask the "
            + "bank's operator for a new link.";

    public bool IsPinnedElsewhere(Uri address) => Pin.Of(address) is { } pin && pin != bankPin;

    public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) => new Handler(this, address, self);

    private static async Task<(Hash Pin, Hash Challenge)?> ReadChallengeAsync(
        HttpContent content, CancellationToken cancel)
    {
        await content.LoadIntoBufferAsync(MaxChallengeBytes, cancel);
        try
        {
            ChallengeDto? body = JsonSerializer.Deserialize(
                await content.ReadAsByteArrayAsync(cancel), WebJson.Default.ChallengeDto);
            return body is not null && Hash.TryParse(body.Pin, out Hash pin)
                && Hash.TryParse(body.Challenge, out Hash challenge)
                ? (pin, challenge)
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private async Task<HttpResponseMessage> SendAsync(
        Handler handler, HttpRequestMessage request, CancellationToken cancel)
    {
        if (IsPinnedElsewhere(handler.Address))
        {
            throw WrongKey();
        }

        request.RequestUri = new Uri(listener.GetLeftPart(UriPartial.Authority) + request.RequestUri!.PathAndQuery);
        if (Pin.RightOf(handler.Address) is { } right)
        {
            request.Headers.Authorization = new(DirectHandler.Scheme, right);
        }

        if (_unsigned is { } known)
        {
            HttpResponseMessage answer = await SendWithAsync(known);
            if (answer.StatusCode != HttpStatusCode.Unauthorized)
            {
                return answer;
            }

            // The challenge has expired or the bank has restarted, and the request had no effect.
            answer.Dispose();
            _unsigned = null;
        }

        return await SendWithAsync(_unsigned = await FetchChallengeAsync(handler, cancel));

        Task<HttpResponseMessage> SendWithAsync(KeyProof unsigned)
        {
            KeyProof proof = handler.Self is { } keys ? Prove(unsigned.Challenge, keys) : unsigned;
            request.Headers.Remove(KeyProof.Header);
            request.Headers.Add(KeyProof.Header, proof.ToString());
            return FetchAsync(handler, request, cancel);
        }
    }

    private KeyProof Prove(Hash challenge, KeyPair keys) =>
        _proofs.TryGetValue(keys.PublicKey, out KeyProof? proof) && proof.Challenge == challenge
            ? proof
            : _proofs[keys.PublicKey] = KeyProof.Sign(bankPin, challenge, keys);

    private async Task<KeyProof> FetchChallengeAsync(Handler handler, CancellationToken cancel)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, new Uri(listener, WebRoutes.Challenge));
        using HttpResponseMessage answer = await FetchAsync(handler, request, cancel);
        if (!answer.IsSuccessStatusCode)
        {
            // Not an ApiException, which callers would take for the bank's answer to their own request.
            throw new HttpRequestException((await Rest.RefusedAsync(answer)).Message);
        }

        (Hash pin, Hash challenge) = await ReadChallengeAsync(answer.Content, cancel)
            ?? throw new HttpRequestException($"the server at {listener.Authority} is not a bank's web listener");
        return pin == bankPin ? new KeyProof(challenge) : throw WrongKey();
    }

    private async Task<HttpResponseMessage> FetchAsync(
        Handler handler, HttpRequestMessage request, CancellationToken cancel)
    {
        await beforeRequest();
        try
        {
            return await handler.FetchAsync(request, cancel);
        }
        catch (HttpRequestException fault)
        {
            // A browser does not say how far a fetch got, so there is no error code: it may have had an effect.
            throw new HttpRequestException($"{listener.Authority} did not answer", fault);
        }
    }

    private WrongKeyException WrongKey() => new(OtherBank, new InvalidDataException("the pins differ"));

    private sealed class Handler(WebSession session, Uri address, KeyPair? self)
        : DelegatingHandler(new HttpClientHandler())
    {
        public Uri Address => address;

        public KeyPair? Self => self;

        public Task<HttpResponseMessage> FetchAsync(HttpRequestMessage request, CancellationToken cancel) =>
            base.SendAsync(request, cancel);

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancel) =>
            session.SendAsync(this, request, cancel);
    }
}
