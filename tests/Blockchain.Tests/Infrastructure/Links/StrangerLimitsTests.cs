using System.Net;
using Blockchain.Hosting.Http;
using Microsoft.AspNetCore.Connections;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>Handshakes of TLS cost a processor much and a stranger little.</summary>
public sealed class StrangerLimitsTests : IDisposable
{
    private readonly StrangerLimits _limits = new();

    public void Dispose() => _limits.Dispose();

    [Fact]
    public void One_address_gets_so_many_handshakes_and_no_other_waits_for_it()
    {
        int refused = Enumerable.Range(0, 4 * ServiceDefaults.UnprovenConnections)
            .Count(_ => !IsServed("192.0.2.9"));

        refused.Should().BePositive();
        IsServed("192.0.2.1").Should().BeTrue();
    }

    private bool IsServed(string caller)
    {
        try
        {
            _limits.CountHandshake(new DefaultConnectionContext
            {
                RemoteEndPoint = new IPEndPoint(IPAddress.Parse(caller), 1),
            });
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
