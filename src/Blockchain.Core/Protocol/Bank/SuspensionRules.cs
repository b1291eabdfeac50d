using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Keeps requests from taking money out of suspended accounts. Guardians may still approve a key or a
/// correction for one.</summary>
internal sealed class SuspensionRules(LedgerState ledger, WriteGate gate)
{
    // By collector, its latest request that was refused.
    private readonly Dictionary<int, (int Epoch, Token Token)> _refused = [];

    /// <summary>Why a valid request is refused; null if it is not.</summary>
    public Refusal? Check(SignedRequest request)
    {
        int client = request.Token.Client;

        // The collector has released the lock, so a late copy must not be applied after the payer is resumed.
        if (FindRefused(client) is { } earlier && request.Token <= earlier.Token)
        {
            return Refusal.PayerSuspended;
        }

        if (gate.Policy.Suspended.Count == 0)
        {
            return null;
        }

        // The view that removes a suspended member may be waiting for the disk.
        if (IsSuspended(client))
        {
            return Refusal.NotMember;
        }

        if (!HasSuspendedPayer(request.Transfers))
        {
            return null;
        }

        _refused[client] = (request.Epoch, request.Token);
        return Refusal.PayerSuspended;
    }

    public FromBank.Suspended Describe() =>
        new([.. gate.Policy.Suspended.Select(name => ledger.FindNamed(name)?.Id).OfType<int>().Take(ushort.MaxValue)]);

    private (int Epoch, Token Token)? FindRefused(int client) =>
        _refused.TryGetValue(client, out var refused) && refused.Epoch == ledger.Epoch ? refused : null;

    private bool IsSuspended(int account) => ledger.Find(account) is { } found && gate.Policy.IsSuspended(found);

    // A collection that aborts anyway is recorded as usual.
    private bool HasSuspendedPayer(IReadOnlyList<Transfer> transfers) => transfers.Any(IsForbidden)
        && transfers.Zip(ledger.Preview(transfers)).Any(row => row.Second == Outcome.Success && IsForbidden(row.First));

    private bool IsForbidden(Transfer transfer) =>
        transfer.Terms is TransferTerms.Collection && IsSuspended(transfer.From);
}
