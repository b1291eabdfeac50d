using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>For pipelining, holds the requests that were sent ahead, each until the bank has applied its predecessor.
/// There is at most one per member, and a new view voids them all.</summary>
internal sealed class HeldRequests(LedgerState ledger)
{
    private readonly List<Held> _held = [];

    public bool IsEmpty => _held.Count == 0;

    /// <summary>Holds a validly signed request of the current view in place of its sender's last one. Beyond the byte
    /// limit it is dropped, and the client repeats it.</summary>
    /// <returns>False if it need not wait, or can be refused at once.</returns>
    public bool TryHold(int client, SignedRequest request, Token predecessor)
    {
        if (request.Epoch != ledger.Epoch || !ledger.IsMember(client) || IsApplied(predecessor))
        {
            return false;
        }

        _held.RemoveAll(held => held.Client == client || held.Request.Epoch != ledger.Epoch);
        int bytes = SignedRequest.BytesOf(request.Transfers);
        if (_held.Sum(held => held.Bytes) + bytes <= Limits.WaitingBytes)
        {
            _held.Add(new Held(client, request, predecessor, bytes));
        }

        return true;
    }

    /// <summary>Removes the earliest request whose turn has come; null if there is none.</summary>
    public (int Client, SignedRequest Request)? TakeNext()
    {
        if (_held.Count == 0)
        {
            return null;
        }

        _held.RemoveAll(held => held.Request.Epoch != ledger.Epoch);
        if (_held.Where(held => IsApplied(held.Predecessor)).MinBy(held => held.Request.Token) is not { } next)
        {
            return null;
        }

        _held.RemoveAll(held => held.Client == next.Client);
        return (next.Client, next.Request);
    }

    private bool IsApplied(Token predecessor) => predecessor <= ledger.LastKey.Token;

    private sealed record Held(int Client, SignedRequest Request, Token Predecessor, int Bytes);
}
