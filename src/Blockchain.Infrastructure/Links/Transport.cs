using Blockchain.Infrastructure.Http;

namespace Blockchain.Infrastructure.Links;

/// <summary>Selects the transport of this process.</summary>
public static class Transport
{
    /// <summary>Direct by default. A browser has no default, which lets the trimmer remove sockets and TLS.</summary>
    public static ITransport Current
    {
        get => field ?? (OperatingSystem.IsBrowser()
            ? throw new InvalidOperationException("no transport is set")
            : DirectTransport.Instance);
        set => (field, Rest.CreateHandler) = (value, value.CreateHandler);
    }
}
