using System.Buffers.Text;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Blockchain.Core.Bytes;
using PublicKey = Blockchain.Core.Bytes.PublicKey;

namespace Blockchain.Infrastructure.Keys;

/// <summary>
/// Who must answer at an address, as a part of the address: https://10.0.0.5:8000/#PIN. The pin is the SHA-256 of the
/// server's public key with its curve (SubjectPublicKeyInfo, as in RFC 7469). In an invitation the right to open an
/// account follows it. What stands behind # is never sent to a server.
/// </summary>
/// <remarks>Two addresses that differ only in the pin are equal to <see cref="Uri"/>.</remarks>
public static class Pin
{
    /// <summary>Bytes of the right to open an account: with a pin, 64 characters.</summary>
    public const int RightBytes = 16;

    // DER of everything in front of the point: an elliptic curve key (RFC 5480, section 2.1.1), on P-256.
    private static readonly byte[] KeyHead =
        Convert.FromHexString("3059301306072A8648CE3D020106082A8648CE3D030107034200");

    /// <summary>The address, saying whose it is; one without TLS stays as it is.</summary>
    /// <param name="right">The right to open an account there; empty for none.</param>
    public static Uri To(this Uri address, PublicKey key, ReadOnlySpan<byte> right = default) =>
        address.To(Of(key), right);

    /// <summary>The same, where only the pin of the key is known.</summary>
    public static Uri To(this Uri address, Hash pin, ReadOnlySpan<byte> right) =>
        address.Scheme == Uri.UriSchemeHttps ? Attach(address, pin, right) : address;

    /// <summary>The same for any scheme. The web listener needs an invitation even if the bank has no TLS.</summary>
    public static Uri Attach(Uri address, Hash pin, ReadOnlySpan<byte> right)
    {
        Span<byte> bytes = stackalloc byte[Hash.Size + right.Length];
        pin.CopyTo(bytes);
        right.CopyTo(bytes[Hash.Size..]);
        return new UriBuilder(address) { Fragment = Base64Url.EncodeToString(bytes) }.Uri;
    }

    /// <summary>The address of a member, saying whose it is.</summary>
    /// <param name="endpoint">As the member announces it.</param>
    /// <param name="right">What lets one read there who has no account; null for nothing.</param>
    /// <returns>Null when it is none, or one on another machine without TLS.</returns>
    public static Uri? Member(string endpoint, PublicKey key, string? right = null)
    {
        try
        {
            // The member chooses this text, and UriBuilder rejects some addresses that Uri accepts.
            return Uri.TryCreate(endpoint, UriKind.Absolute, out Uri? address)
                && (address.Scheme == Uri.UriSchemeHttps || address is { Scheme: "http", IsLoopback: true })
                ? new UriBuilder(address).Uri.To(key, Base64Url.DecodeFromChars(right))
                : null;
        }
        catch (UriFormatException)
        {
            return null;
        }
    }

    /// <summary>The pin of a key.</summary>
    public static Hash Of(PublicKey key)
    {
        byte[] bytes = new byte[KeyHead.Length + PublicKey.Size];
        KeyHead.CopyTo(bytes, 0);
        key.CopyTo(bytes.AsSpan(KeyHead.Length));
        return Hash.Of(bytes);
    }

    /// <summary>The key in a certificate; null when it is of another kind.</summary>
    public static PublicKey? KeyOf(X509Certificate2 certificate)
    {
        byte[] bytes = certificate.PublicKey.ExportSubjectPublicKeyInfo();
        return bytes.AsSpan().StartsWith(KeyHead) && PublicKey.TryRead(bytes.AsSpan(KeyHead.Length), out PublicKey key)
            ? key
            : null;
    }

    /// <summary>The pin in an address; null when it has none, or none that is whole.</summary>
    public static Hash? Of(Uri address) => Read(address) is { } bytes ? new Hash(bytes.AsSpan(0, Hash.Size)) : null;

    /// <summary>The right to open an account, from an invitation; null when the address has none.</summary>
    public static string? RightOf(Uri address) => Read(address) is { Length: > Hash.Size } bytes
        ? Base64Url.EncodeToString(bytes.AsSpan(Hash.Size))
        : null;

    /// <summary>The right that replaces a revoked one. Only the holder of the bank's key can compute it, so a standby
    /// bank arrives at the same invitation.</summary>
    public static byte[] NextRight(KeyPair bank, string right) =>
        bank.DeriveSecret(Encoding.ASCII.GetBytes($"blockchain/next-invitation/1 {right}"))[..RightBytes];

    private static byte[]? Read(Uri address)
    {
        string text = address.Fragment.TrimStart('#');
        return Base64Url.IsValid(text, out int length) && length is Hash.Size or Hash.Size + RightBytes
            ? Base64Url.DecodeFromChars(text)
            : null;
    }
}
