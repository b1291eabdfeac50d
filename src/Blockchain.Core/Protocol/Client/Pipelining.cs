using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>
/// Once every other member has sent a later timestamp, no earlier request can arrive, so a request's place in the order
/// is fixed. A follower then sends it to the bank at once, naming the request before it, instead of waiting a round
/// trip for each RELEASE. Such a request never enters the critical section.
/// </summary>
internal sealed class Pipelining(ClientContext context, CatchUp delays)
{
    private FromBank.Round? _round;

    /// <summary>Whether this client is a follower that nobody has slowed down or is watching.</summary>
    public bool IsWanted =>
        context is { State.Follows: true, AlwaysReplies: false, TakesStrictTurns: false } && delays.DelayMs == 0;

    public void OnRound(FromBank.Round round) => _round = round;

    /// <summary>A restored bank may reuse the numbers of views.</summary>
    public void OnBankConnected() => _round = null;

    /// <summary>Whether a later request gets a REPLY while this client's own is open. Its sender would otherwise have
    /// to wait for the RELEASE.</summary>
    public bool RepliesEarly(OwnRequest? own, Token request) => own?.Token < request && IsOn(own.Epoch);

    /// <summary>Decides whether the own request goes to the bank now: for the first time, or because the predecessor
    /// that it named has left the queue, possibly without a block.</summary>
    public bool TrySendAhead(OwnRequest own, LamportMutex mutex)
    {
        if (!own.IsSentAhead && !MaySendAhead(own, mutex))
        {
            return false;
        }

        Token? predecessor = Before(own, mutex).Cast<Token?>().LastOrDefault();
        if (own.IsSentAhead && predecessor == own.Predecessor)
        {
            return false;
        }

        if (!own.IsSentAhead)
        {
            context.Tell(new ClientEvent.SentAhead(own.Token, predecessor!.Value));
        }

        (own.IsSentAhead, own.Predecessor) = (true, predecessor);
        return true;
    }

    private static IEnumerable<Token> Before(OwnRequest own, LamportMutex mutex) =>
        mutex.Queue.Entries.Select(entry => entry.Token).TakeWhile(token => token < own.Token);

    private bool IsOn(int epoch) => _round?.Epoch == epoch && IsWanted;

    // A request that the bank holds cannot be canceled, so it is never sent behind a member that may keep the lock.
    private bool MaySendAhead(OwnRequest own, LamportMutex mutex) =>
        IsOn(own.Epoch) && own is { HasEntered: false, IsWithdrawn: false, Signature: not null } && !mutex.IsFirst
        && mutex.HeardLaterThan(own.Token) == mutex.Others.Count
        && Before(own, mutex).All(token => _round!.Pipelining.Contains(token.Client));
}
