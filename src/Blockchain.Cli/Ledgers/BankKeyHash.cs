using System.Buffers.Text;
using Blockchain.Core.Bytes;
using Blockchain.Host.Keys;

namespace Blockchain.Cli.Ledgers;

/// <summary>The hash by which people know the key of a bank: its <see cref="Pin"/>, as it stands in
/// addresses.</summary>
internal static class BankKeyHash
{
    private const int Length = 43;

    /// <summary>The hash of a key.</summary>
    public static string Of(PublicKey key)
    {
        Span<byte> pin = stackalloc byte[Hash.Size];
        Pin.Of(key).CopyTo(pin);
        return Base64Url.EncodeToString(pin);
    }

    /// <summary>Reads a hash, also where it stands in an address or invitation: behind #, at its start.</summary>
    /// <exception cref="FormatException">There is none.</exception>
    public static string Parse(string text)
    {
        string part = text[(text.LastIndexOf('#') + 1)..];
        return part.Length >= Length && Base64Url.IsValid(part)
            ? part[..Length]
            : throw new FormatException("expected a bank key hash of 43 letters, digits, - or _");
    }
}
