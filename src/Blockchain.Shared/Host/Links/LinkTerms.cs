using Blockchain.Core;

namespace Blockchain.Host.Links;

/// <summary>What a handshake has established.</summary>
/// <param name="Peer">The other side's number.</param>
/// <param name="Version">The other side's version. Only a handshake with checksums carries it; unlike the version that
/// was declared before the handshake, it cannot be damaged.</param>
internal sealed record LinkTerms(int Peer, ProgramVersion? Version)
{
    public bool HasChecksums => Version is not null;
}
