using Blockchain.Core.Bytes;

namespace Blockchain.Core.Messages;

/// <summary>A member that a client ignores for the rest of the view, because it broke the protocol.</summary>
public sealed record IgnoredPeer(int Peer, string Reason)
{
    public static IgnoredPeer Read(ref CanonicalReader reader) =>
        new(reader.U32(), reader.Text(Limits.CauseCharacters));

    public void Write(CanonicalWriter writer)
    {
        writer.U32(Peer);
        writer.Text(Reason);
    }
}
