using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Keeps requests from taking money out of suspended accounts. Guardians may still approve a key or a
/// correction for one.</summary>
internal sealed class SuspensionRules(LedgerState ledger, WriteGate gate)
{
    /// <summary>Why a valid request is refused; null if it is not.</summary>
    public Refusal? Check(SignedRequest request) =>
        gate.Policy.Suspended.Count == 0 ? null

        // The view that removes a suspended member may be waiting for the disk.
        : IsSuspended(request.Token.Client) ? Refusal.NotMember

        // An older format cannot record the abort, so the request waits for the view that raises it.
        : ledger.Format < Block.ClaimFormat && request.Transfers.Any(HasSuspendedPayer) ? Refusal.Recovering
        : null;

    public bool HasSuspendedPayer(Transfer transfer) =>
        transfer.Terms is TransferTerms.Collection && IsSuspended(transfer.From);

    public FromBank.Suspended Describe() =>
        new([.. gate.Policy.Suspended.Select(name => ledger.FindNamed(name)?.Id).OfType<int>().Take(ushort.MaxValue)]);

    private bool IsSuspended(int account) => ledger.Find(account) is { } found && gate.Policy.IsSuspended(found);
}
