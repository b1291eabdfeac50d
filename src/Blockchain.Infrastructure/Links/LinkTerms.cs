using Blockchain.Core;

namespace Blockchain.Infrastructure.Links;

/// <summary>What a handshake has established.</summary>
/// <param name="Peer">The other side's number.</param>
/// <param name="Version">The other side's version.</param>
public sealed record LinkTerms(int Peer, ProgramVersion Version);
