using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>A member announces any text as its address, and other clients parse it on their event loops. Nothing is
/// dialed here.</summary>
public sealed class MemberAddressTests
{
    [Fact]
    public void Any_announced_address_is_either_ignored_or_usable()
    {
        string[] parts =
        [
            ":", "@", ":x@", "localhost", "[::1]", "[::1%", "]", "%", "%00", "/", "\\", "?", "#", ".", "0", "65536",
            " ", "\0", "é", "\u202e", "\uff1a", "\u2100", "xn--", "a",
        ];
        Random random = new(1);
        int usable = 0;
        for (int i = 0; i < 50_000; i++)
        {
            string endpoint = (i % 2 == 0 ? "https://" : "http://") + string.Concat(random.GetItems(parts, i % 7));

            Exception? fault = Record.Exception(() => usable +=
                Pin.Member(endpoint, default(PublicKey)) is { } address && Dialing.LinkAddress(address).IsAbsoluteUri
                    ? 1
                    : 0);

            Assert.True(fault is null, $"{endpoint}: {fault?.Message}");
        }

        usable.Should().BePositive();
    }
}
