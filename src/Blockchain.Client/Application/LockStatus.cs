using Blockchain.Client.Service;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <param name="First">The first of its <paramref name="Count"/> transfers, in words.</param>
public sealed record QueuedRequest(long Clock, int Client, string First, int Count);

/// <summary>A client's part in Lamport's algorithm, at one moment.</summary>
/// <param name="Members">The lock group; empty while this client is outside it.</param>
/// <param name="Request">The state of its own request, in the words of <c>why</c>.</param>
/// <param name="Missing">The members from which that request still needs a later timestamp.</param>
/// <param name="Pending">How many of its transfers have not settled.</param>
public sealed record LockStatus(
    int Id, long Clock, int View, string[] Members, string Request, string[] Missing, int Pending,
    QueuedRequest[] Queue)
{
    public static Task<LockStatus> ReadAsync(IClientSession session) =>
        session.ReadAsync(process => Snapshot(process, new ClientQueries(session).Why(process)));

    private static LockStatus Snapshot(ClientProcess process, WhyReport why)
    {
        Wording names = Wording.With(process.Ledger);
        string[] members = process is { Phase: ClientPhase.Member, View: { } view }
            ? [.. view.Members.Select(member => names.Account(member.Id))]
            : [];
        IEnumerable<QueuedRequest> queue = process.Queue.Select(entry => new QueuedRequest(
            entry.Token.Clock, entry.Token.Client,
            entry.Transfers is [var first, ..] ? names.Of(first) : names.Client(entry.Token.Client),
            entry.Transfers.Count));
        return new LockStatus(
            process.Id, process.Clock, process.View?.Epoch ?? 0, members, why.State,
            [.. process.Unheard.Select(names.Account)], process.Pending.Count, [.. queue]);
    }
}
