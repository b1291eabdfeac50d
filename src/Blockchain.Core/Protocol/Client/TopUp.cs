using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Client;

/// <summary>
/// A request that queues behind another stays open, and takes along the transfers that are entered until it is next in
/// line. They would otherwise wait for a second turn. The others learn of them from its RELEASE.
/// </summary>
internal sealed class TopUp(ClientContext context, IntentBook intents, CatchUp delays)
{
    /// <summary>Bounds a RELEASE, which the bank may have to relay to every member.</summary>
    private const int MaxTransfers = 128;

    /// <summary>False for a follower, whose request is sent ahead, and for a client that someone has slowed down or is
    /// watching.</summary>
    public bool IsWanted => context.State is { TopsUp: true, Follows: false }
        && context is { AlwaysReplies: false, TakesStrictTurns: false } && delays.DelayMs == 0;

    /// <summary>Whether at most one turn is left to wait for, during which the request can be signed.</summary>
    public static bool IsDue(OwnRequest own, LamportMutex mutex) => mutex.IsFirst
        || (mutex.Queue.Entries is [_, var second, ..] && second.Token == own.Token
            && mutex.HeardLaterThan(own.Token) == mutex.Others.Count);

    /// <summary>Takes the waiting transfers that the request has room for. An atomic batch goes alone.</summary>
    public IReadOnlyList<Transfer> Take(OwnRequest own) =>
        own is { IsWithdrawn: false, Transfers: [{ Terms: not TransferTerms.Atomic }, ..] }
            ? intents.TakePlain(Math.Min(context.State.MaxBatch, MaxTransfers) - own.Transfers.Count)
            : [];
}
