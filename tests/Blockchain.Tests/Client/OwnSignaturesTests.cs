using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Client;

public sealed class OwnSignaturesTests
{
    private static readonly Hash Digest = Hash.Of([1]);
    private static readonly Hash Other = Hash.Of([2]);

    /// <summary>What it remembers here is no signature at all: only one that is not checked again can hold.</summary>
    [Fact]
    public void What_the_client_has_just_signed_is_not_checked_again()
    {
        using KeyPair keys = KeyPair.Create();
        using KeyPair others = KeyPair.Create();
        OwnSignatures signatures = new(keys.PublicKey);

        signatures.Remember(Digest, default);

        signatures.Verify(keys.PublicKey, Digest, default).Should().BeTrue();
        signatures.Verify(keys.PublicKey, Other, default).Should().BeFalse("another digest was signed");
        signatures.Verify(others.PublicKey, Digest, default).Should().BeFalse("somebody else did not sign it");
    }

    [Fact]
    public void Everything_else_is_checked()
    {
        using KeyPair keys = KeyPair.Create();
        using KeyPair others = KeyPair.Create();
        OwnSignatures signatures = new(keys.PublicKey);
        signatures.Remember(Digest, keys.Sign(Digest));

        signatures.Verify(others.PublicKey, Digest, others.Sign(Digest)).Should().BeTrue();
        signatures.Verify(others.PublicKey, Other, others.Sign(Digest)).Should().BeFalse();
        signatures.Verify(keys.PublicKey, Other, keys.Sign(Other)).Should().BeTrue("a life before this one signed it");
        signatures.Verify(keys.PublicKey, Digest, others.Sign(Digest)).Should().BeFalse();
    }
}
