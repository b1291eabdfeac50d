using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Infrastructure.Keys;
using Refit;

namespace Blockchain.Infrastructure.Http;

/// <summary>Makes clients for the HTTP interfaces of a process: with limits on time and size, a few retries of queries,
/// and errors in two kinds.</summary>
public static class Rest
{
    internal const int MaxAnswerBytes = 32 << 20;
    internal static readonly TimeSpan OverallTimeout = TimeSpan.FromSeconds(15);

    /// <summary>The HTTP half of <c>Transport.Current</c>, which sets it: this folder cannot depend on links.</summary>
    internal static Func<Uri, KeyPair?, HttpMessageHandler> CreateHandler { private get; set; } =
        static (address, self) => OperatingSystem.IsBrowser()
            ? throw new InvalidOperationException("no transport is set")
            : new DirectHandler(address, self);

    /// <summary>The bank at this address.</summary>
    /// <param name="self">The own key, to show that there is an account; null for none.</param>
    public static IBankApi Bank(Uri address, KeyPair? self = null) =>
        Over<IBankApi>(ConnectToBank(address, self), WireJson.Default);

    /// <summary>The client at this address.</summary>
    /// <param name="self">The own key, to show that there is an account; null for none.</param>
    public static IClientApi Client(Uri address, KeyPair? self = null) =>
        Connect<IClientApi>(address, WireJson.Default, self);

    /// <summary>Whatever serves the interface at this address.</summary>
    /// <param name="self">The own key, for servers that ask for it; null for none.</param>
    /// <param name="next">Finds who has the server's place when nobody listens there any more; null for nobody.</param>
    public static T Connect<T>(
        Uri address, JsonSerializerContext types, KeyPair? self = null,
        Func<CancellationToken, Task<Uri>>? next = null) => Over<T>(Connect(address, self, next), types);

    /// <summary>The same with other limits on the time of each call, and on the size of its answer.</summary>
    public static T ConnectWithTimeout<T>(
        Uri address, JsonSerializerContext types, TimeSpan? timeout, int maxAnswerBytes = MaxAnswerBytes)
    {
        HttpClient http = Connect(address, CreateHandler(address, null), next: null, eachAttempt: null, maxAnswerBytes);
        http.Timeout = timeout ?? OverallTimeout;
        return Over<T>(http, types);
    }

    public static T Over<T>(HttpClient http, JsonSerializerContext types) =>
        RestService.ForGenerated<T>(http, new RefitSettings(new WireContent(types))
        {
            ExceptionFactory = static async answer => answer.IsSuccessStatusCode ? null : await RefusedAsync(answer),
            DeserializationExceptionFactory = static (answer, _) =>
                new(InvalidAnswer(answer.RequestMessage?.RequestUri?.PathAndQuery)),
            TransportExceptionFactory = (_, fault, _) =>
                fault.InnerException is TimeoutException ? TimedOut(http, fault) : fault,
        });

    internal static ApiException InvalidAnswer(string? path) => new(
        200, ProblemTypes.InvalidAnswer, "invalid response",
        $"the response to {path} is invalid; the server may be another program or another version");

    internal static HttpRequestException TimedOut(HttpClient http, Exception fault) =>
        new($"{http.BaseAddress} did not answer in time", fault);

    /// <summary>For the bank that an account's owner has named, never for an address that a server supplied.</summary>
    public static HttpClient ConnectToBank(Uri address, KeyPair? self)
    {
        HttpMessageHandler transport = CreateHandler(address, self);
        (transport as DirectHandler)?.CallsOwnBank = true;
        return Connect(address, transport, next: null, eachAttempt: null);
    }

    /// <param name="eachAttempt">Sees every attempt of a query that is retried; null for none.</param>
    public static HttpClient Connect(
        Uri address, KeyPair? self, Func<CancellationToken, Task<Uri>>? next = null,
        DelegatingHandler? eachAttempt = null) => Connect(address, CreateHandler(address, self), next, eachAttempt);

    private static HttpClient Connect(
        Uri address, HttpMessageHandler transport, Func<CancellationToken, Task<Uri>>? next,
        DelegatingHandler? eachAttempt, int maxAnswerBytes = MaxAnswerBytes)
    {
        // In this order, a query is also repeated if its body is cut.
        WholeAnswerHandler whole = new(maxAnswerBytes) { InnerHandler = transport };
        eachAttempt?.InnerHandler = whole;
        HttpMessageHandler handler = new RetryHandler { InnerHandler = eachAttempt ?? whole };
        return new HttpClient(next is null ? handler : new FollowHandler(next) { InnerHandler = handler })
        {
            // Messages name it, and an invitation is not for them.
            BaseAddress = new Uri(address.GetLeftPart(UriPartial.Path)),
            Timeout = OverallTimeout,
        };
    }

    public static async Task<Exception> RefusedAsync(HttpResponseMessage answer)
    {
        ProblemDto? problem = null;
        try
        {
            problem = JsonSerializer.Deserialize(
                await answer.Content.ReadAsByteArrayAsync(), WireJson.Default.ProblemDto);
        }
        catch (JsonException)
        {
            // Not every process on a port speaks ProblemDetails; the status says enough.
        }

        return new ApiException(
            (int)answer.StatusCode,
            problem?.Type ?? "about:blank",
            problem?.Title ?? answer.ReasonPhrase ?? "refused",
            problem?.Detail)
        {
            StatedOutcome = problem?.Outcome,
        };
    }
}
