using System.Buffers.Text;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Keys;

/// <summary>The hash by which people know the key of a bank: its <see cref="Pin"/>, as it stands in
/// addresses.</summary>
public static class BankKeyHash
{
    /// <summary>The hash of a key.</summary>
    public static string Of(PublicKey key) => Of(Pin.Of(key));

    /// <summary>The text of a pin.</summary>
    public static string Of(Hash pin)
    {
        Span<byte> bytes = stackalloc byte[Hash.Size];
        pin.CopyTo(bytes);
        return Base64Url.EncodeToString(bytes);
    }

    /// <summary>Reads a hash, also where it stands in an address or invitation: behind #, at its start.</summary>
    /// <exception cref="FormatException">There is none.</exception>
    public static string Parse(string text)
    {
        // In a personal invitation it follows "#claim:NAME:".
        string part = text[(text.LastIndexOfAny(['#', ':']) + 1)..];

        // In an invitation, the 43rd character also holds two bits of the secret, so the text cannot simply be cut.
        return Base64Url.IsValid(part, out int length) && length >= Hash.Size
            ? Base64Url.EncodeToString(Base64Url.DecodeFromChars(part).AsSpan(0, Hash.Size))
            : throw new FormatException("expected a bank key hash of 43 letters, digits, - or _");
    }
}
