using System.Net;
using System.Net.Sockets;
using Blockchain.Hosting.Http;

namespace Blockchain.Tests.Platforms;

public sealed class PortProbeTests : IDisposable
{
    private readonly Socket _server = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public PortProbeTests() => _server.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    private IPEndPoint Address => (IPEndPoint)_server.LocalEndPoint!;

    public void Dispose() => _server.Dispose();

    [Fact]
    public void A_server_is_found_by_connecting_even_if_it_never_answers()
    {
        PortProbe.AcceptsConnections(Address).Should().BeFalse();

        _server.Listen();

        PortProbe.AcceptsConnections(Address).Should().BeTrue();
        PortProbe.IsBusy(Address).Should().BeTrue();
    }

    // There, a socket that is only bound keeps other tests off the port, but not a server.
    [LinuxFact("ports that two sockets can bind")]
    public void A_port_without_a_server_is_free_and_stays_free()
    {
        PortProbe.IsBusy(Address).Should().BeFalse();

        _server.Invoking(server => server.Listen()).Should().NotThrow();
    }

    [Fact]
    public void Port_0_is_never_busy() => PortProbe.IsBusy(new IPEndPoint(IPAddress.Loopback, 0)).Should().BeFalse();
}
