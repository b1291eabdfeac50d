using System.Numerics;
using System.Security.Cryptography;
using Blockchain.Browser;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Browser;

/// <summary>A tab and the program must agree on every signature, or one would raise ALARM over the other's block.
/// </summary>
public sealed class PlatformContractTests
{
    private static readonly Hash Digest = Hash.Of("a transfer"u8);

    private static readonly byte[] Order =
        Convert.FromHexString("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_the_keys_signature_of_the_digest_verifies(bool isTab)
    {
        using KeyPair keys = KeyPair.Create(), other = KeyPair.Create();
        byte[] signed = new byte[Signature.Size];
        keys.Sign(Digest).CopyTo(signed);
        (byte[] r, byte[] s, byte[] zero) = (signed[..32], signed[32..], new byte[32]);
        byte[] negated = (new BigInteger(Order, true, true) - new BigInteger(s, true, true)).ToByteArray(true, true);
        EcdsaP256 scheme = SchemeOf(isTab);

        Verifies(signed).Should().BeTrue();
        Verifies([.. r, .. zero[negated.Length..], .. negated]).Should().BeTrue("the format allows both forms of s");
        scheme.Verify(other.PublicKey, Digest, new(signed)).Should().BeFalse();
        scheme.Verify(keys.PublicKey, Hash.Empty, new(signed)).Should().BeFalse();
        byte[][] forged = [[.. zero, .. zero], [.. r, .. zero], [.. Order, .. s], [.. r, .. Order], [.. s, .. r]];
        forged.Where(Verifies).Should().BeEmpty();

        bool Verifies(byte[] signature) => scheme.Verify(keys.PublicKey, Digest, new(signature));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_point_off_the_curve_is_not_a_key(bool isTab) => ((byte[])[0, 1, 255])
        .Select(fill => new Bytes32(Enumerable.Repeat(fill, 32).ToArray()))
        .Should().NotContain(each => SchemeOf(isTab).IsValid(new PublicKey(each, each)));

    [Fact]
    public void Key_files_move_in_both_directions_even_with_leading_zeros()
    {
        Random random = new(1);
        for (int zeros = 0; zeros < 32; zeros += 3)
        {
            byte[] secret = new byte[32];
            random.NextBytes(secret.AsSpan(zeros));
            using KeyPair program = KeyPair.FromSecret(secret);
            using ManagedEcdsa tab = new();
            tab.ImportFromPem(program.ExportPem());
            using KeyPair back = KeyPair.Load(tab.ExportPkcs8PrivateKeyPem());

            back.PublicKey.Should().Be(program.PublicKey);
            Signature signature = new(tab.SignData("a transfer"u8, HashAlgorithmName.SHA256));
            new EcdsaP256().Verify(program.PublicKey, Digest, signature).Should().BeTrue();
        }

        using ECDsa otherCurve = ECDsa.Create(ECCurve.NamedCurves.nistP384);
        Assert.Throws<CryptographicException>(
            () => new ManagedEcdsa().ImportFromPem(otherCurve.ExportPkcs8PrivateKeyPem()));
    }

    private static EcdsaP256 SchemeOf(bool isTab) => new()
    {
        Import = parameters =>
        {
            ECDsa key = isTab ? new ManagedEcdsa() : ECDsa.Create();
            key.ImportParameters(parameters);
            return key;
        },
    };
}
