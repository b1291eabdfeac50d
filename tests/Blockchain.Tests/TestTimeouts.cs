using System.Runtime.CompilerServices;
using Blockchain.Bank;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Listener;

namespace Blockchain.Tests;

/// <summary>Replaces the product's short timeouts for hosts inside the test process. They share their cores with
/// simulations, so a busy machine can stall them for seconds.</summary>
internal static class TestTimeouts
{
    /// <summary>A bank with a new ledger gets a lease that outlasts the guards against hangs, so a test that waits for
    /// it fails every time. One with a stored ledger keeps its lease, because it waits that long for absent members.
    /// </summary>
    public static BankOptions WithTestLease(this BankOptions options)
    {
        options.Lease = Directory.Exists(options.Folder) ? options.Lease : TimeSpan.FromMinutes(2);
        return options;
    }

    [ModuleInitializer]
    internal static void Install() => ScopedTransport.Configure = DisableConnectTimeout;

    // It covers the TLS handshake, which needs CPU time at both ends. The timeout of the whole request still applies.
    private static void DisableConnectTimeout(HttpMessageHandler handler)
    {
        if (handler is DirectHandler { InnerHandler: SocketsHttpHandler sockets })
        {
            sockets.ConnectTimeout = Timeout.InfiniteTimeSpan;
        }
        else if (handler is DelegatingHandler { InnerHandler: { } inner })
        {
            DisableConnectTimeout(inner);
        }
    }
}
