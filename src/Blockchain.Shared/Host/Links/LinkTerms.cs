using Blockchain.Core;

namespace Blockchain.Host.Links;

/// <summary>What a handshake has established.</summary>
/// <param name="Peer">The other side's number.</param>
/// <param name="Version">The other side's version.</param>
internal sealed record LinkTerms(int Peer, ProgramVersion Version);
