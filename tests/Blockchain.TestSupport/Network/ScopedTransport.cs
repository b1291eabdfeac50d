using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Tests.Listener;

/// <summary>Gives one flow of a test its own transport. Tests that run beside it keep the direct one.</summary>
internal sealed class ScopedTransport : ITransport
{
    private static readonly AsyncLocal<ITransport?> Chosen = new();

    static ScopedTransport() => Transport.Current = new ScopedTransport();

    /// <summary>Adjusts each new HTTP handler, of any transport.</summary>
    public static Action<HttpMessageHandler>? Configure { get; set; }

    public bool ReachesPeers => Inner.ReachesPeers;

    private static ITransport Inner => Chosen.Value ?? DirectTransport.Instance;

    public static async Task<T> RunAsync<T>(ITransport transport, Func<Task<T>> work)
    {
        Chosen.Value = transport;
        return await work();
    }

    public HttpMessageHandler CreateHandler(Uri address, KeyPair? self)
    {
        HttpMessageHandler handler = Inner.CreateHandler(address, self);
        Configure?.Invoke(handler);
        return handler;
    }

    public Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel) =>
        Inner.DialAsync(address, parties, cancel);
}
