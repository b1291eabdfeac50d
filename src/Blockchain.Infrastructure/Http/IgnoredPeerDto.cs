using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Infrastructure.Http;

/// <summary>A member that a client ignores until the next view, because it broke the protocol.</summary>
/// <param name="Reason">The violation, in that client's words.</param>
public sealed record IgnoredPeerDto(int Id, string Name, string Reason)
{
    /// <returns>Null for none.</returns>
    public static IgnoredPeerDto[]? ListOf(IReadOnlyList<IgnoredPeer> peers, LedgerState ledger) => peers is []
        ? null
        : [.. peers.Select(each =>
            new IgnoredPeerDto(each.Peer, Wording.With(ledger).Account(each.Peer), Wording.Plain(each.Reason)))];

    public string Describe() => $"ignoring {Name} until the next view, because {Reason}";
}
