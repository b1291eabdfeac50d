using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>The word of who pays for a whole request. With the number of its transfers, a request whose end is missing
/// cannot look like one that somebody else made.</summary>
/// <param name="Transfers">How many transfers the request has, from 1 to 8,190; 0 in format 1.</param>
/// <param name="Signature">Over <see cref="SignedRequest.Digest(Hash)"/>.</param>
public readonly record struct OwnerSignature(int Transfers, Signature Signature)
{
    /// <summary>The signature of a format 1 request, which does not state its length.</summary>
    public static OwnerSignature OfFormat1(Signature signature) => new(0, signature);

    /// <summary>Appends the canonical form.</summary>
    public void Write(CanonicalWriter writer)
    {
        writer.U16((ushort)Transfers);
        writer.Signature(Signature);
    }

    /// <summary>Reads the canonical form.</summary>
    /// <exception cref="FormatFaultException">The bytes are none, or no request has so many transfers.</exception>
    public static OwnerSignature Read(ref CanonicalReader reader)
    {
        int transfers = reader.U16();
        return transfers is > 0 and <= Limits.RequestTransfers
            ? new OwnerSignature(transfers, reader.Signature())
            : throw new FormatFaultException(
                $"a request has 1 to {Limits.RequestTransfers} transfers, not {transfers}");
    }
}
