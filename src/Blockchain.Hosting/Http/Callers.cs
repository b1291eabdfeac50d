using System.Net;
using System.Net.Sockets;

namespace Blockchain.Hosting.Http;

/// <summary>Who calls, as far as limits by address can tell.</summary>
public static class Callers
{
    private const int HostBytes = 8;

    /// <summary>The same address in one form: IPv4 is not hidden in IPv6.</summary>
    public static IPAddress Plain(IPAddress address) =>
        address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    /// <summary>The address for which a caller is counted. Whoever has one IPv6 address has its whole /64.</summary>
    public static IPAddress GroupOf(IPAddress? address)
    {
        IPAddress plain = Plain(address ?? IPAddress.None);
        if (plain.AddressFamily != AddressFamily.InterNetworkV6 || IPAddress.IsLoopback(plain))
        {
            return plain;
        }

        byte[] bytes = plain.GetAddressBytes();
        bytes.AsSpan(HostBytes).Clear();
        return new IPAddress(bytes);
    }
}
