using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Client;

public sealed class KnownSignaturesTests
{
    private static readonly Hash Digest = Hash.Of([1]);
    private static readonly Hash Other = Hash.Of([2]);

    /// <summary>What it remembers here is no signature at all: only one that is not checked again can hold.</summary>
    [Fact]
    public void What_the_client_has_just_signed_is_not_checked_again()
    {
        using KeyPair keys = KeyPair.Create();
        using KeyPair others = KeyPair.Create();
        KnownSignatures signatures = new(keys.PublicKey);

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
        KnownSignatures signatures = new(keys.PublicKey);
        signatures.Remember(Digest, keys.Sign(Digest));

        signatures.Verify(others.PublicKey, Digest, others.Sign(Digest)).Should().BeTrue();
        signatures.Verify(others.PublicKey, Other, others.Sign(Digest)).Should().BeFalse();
        signatures.Verify(keys.PublicKey, Other, keys.Sign(Other)).Should().BeTrue("a life before this one signed it");
        signatures.Verify(keys.PublicKey, Digest, others.Sign(Digest)).Should().BeFalse();
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 2)]
    public void A_released_request_is_verified_ahead_and_remembered_only_if_it_is_valid(bool isValid, int checks)
    {
        TestNetwork network = new(2) { HoldBankDisk = true };
        network.Pay(1, 2, "0.01");
        network.Run();
        ClientProcess watcher = network[2];
        SignedRequest request = SignedRequest.Of([(Block.Payment)watcher.Chain.Provisional.Single().Block]);
        Counting scheme = new(isValid);
        KnownSignatures signatures = new(network.Clients[1].Key, scheme);

        signatures.VerifyAhead(watcher.Chain, request.Token);
        scheme.Checks.Should().Be(1);

        signatures.Verify(network.Clients[0].Key, request.Digest(watcher.Ledger.LedgerId), request.Signature)
            .Should().Be(isValid);
        scheme.Checks.Should().Be(checks);
    }

    private sealed class Counting(bool answer) : ISignatureScheme
    {
        public int Checks { get; private set; }

        public bool Verify(PublicKey key, Hash digest, Signature signature)
        {
            Checks++;
            return answer;
        }
    }
}
