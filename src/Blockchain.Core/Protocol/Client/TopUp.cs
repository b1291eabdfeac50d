using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Client;

/// <summary>
/// Under load, a request stays open, and takes along the transfers that are entered until it is next in line.
/// They would otherwise wait for a second turn. The others learn of them from its RELEASE.
/// </summary>
internal sealed class TopUp(ClientContext context, IntentBook intents, CatchUp delays)
{
    /// <summary>Bounds a RELEASE, which the bank may have to relay to every member.</summary>
    private const int MaxTransfers = 128;

    private int _lastSize;

    // A follower's request is sent ahead instead. Whoever slows a client down or watches it must see every request.
    private bool IsWanted => context.State is { TopsUp: true, Follows: false }
        && context is { AlwaysReplies: false, TakesStrictTurns: false } && delays.DelayMs == 0;

    /// <summary>Whether the request has all its replies, and at most one turn to wait for while it is signed.</summary>
    public static bool IsDue(OwnRequest own, LamportMutex mutex) =>
        mutex.HeardLaterThan(own.Token) == mutex.Others.Count
        && mutex.Queue.Entries.Take(2).Any(entry => entry.Token == own.Token);

    /// <summary>Whether a new request stays open. Without a queue or a shared turn before it, it does not, so that
    /// it is signed while the others reply.</summary>
    public bool Opens(Token? predecessor) => IsWanted && (predecessor is not null || _lastSize > 1);

    public void OnReleased(OwnRequest own) => _lastSize = own.Transfers.Count;

    /// <summary>Takes the waiting transfers that the request has room for. An atomic batch goes alone.</summary>
    public IReadOnlyList<Transfer> Take(OwnRequest own) =>
        own is { IsWithdrawn: false, Transfers: [{ Terms: not TransferTerms.Atomic }, ..] }
            ? intents.TakePlain(Math.Min(context.State.MaxBatch, MaxTransfers) - own.Transfers.Count)
            : [];
}
