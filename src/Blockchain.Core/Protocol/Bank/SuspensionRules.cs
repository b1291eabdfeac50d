using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>Keeps requests from taking money out of suspended accounts. Guardians may still approve a key or a
/// correction for one.</summary>
internal sealed class SuspensionRules(LedgerState ledger, WriteGate gate)
{
    // The first protocol that has Refusal.PayerSuspended. Older clients raise an ALARM at a refusal that is final.
    private const int RefusalProtocol = 5;

    // By collector, its latest request that was refused.
    private readonly Dictionary<int, (int Epoch, Token Token, int Payer)> _refused = [];

    public static bool KnowsRefusal(ProgramVersion? version) => version?.Protocol >= RefusalProtocol;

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

        if (FindSuspendedPayer(request.Transfers) is not { } payer)
        {
            return null;
        }

        _refused[client] = (request.Epoch, request.Token, payer);
        return Refusal.PayerSuspended;
    }

    /// <summary>What tells a client that its request collects from a suspended account.</summary>
    public List<FromBank> Answer(Token token, ProgramVersion? version)
    {
        if (KnowsRefusal(version))
        {
            // The list may have been lost, and the client needs it to tell which transfers are meant.
            return [Describe(), new FromBank.Refused(token, Refusal.PayerSuspended)];
        }

        // At a receipt for another token, an older client releases the lock and holds the request's transfers back
        // until the next view. It reports no outcome, and goes on with later transfers.
        Hash view = ledger.HashAt(ledger.ViewIndex);
        return [new FromBank.Receipt(token, ledger.ViewToken, ledger.ViewIndex, [Outcome.BatchAborted], view)];
    }

    /// <summary>The payer for whom an older client is holding transfers back; null if it holds none.</summary>
    public Account? FindAwaitedPayer(int client, ProgramVersion? version) =>
        version?.Protocol < RefusalProtocol && FindRefused(client) is { } refused ? ledger.Find(refused.Payer) : null;

    public FromBank.Suspended Describe() =>
        new([.. gate.Policy.Suspended.Select(name => ledger.FindNamed(name)?.Id).OfType<int>().Take(ushort.MaxValue)]);

    private (int Epoch, Token Token, int Payer)? FindRefused(int client) =>
        _refused.TryGetValue(client, out var refused) && refused.Epoch == ledger.Epoch ? refused : null;

    private bool IsSuspended(int account) => ledger.Find(account) is { } found && gate.Policy.IsSuspended(found);

    // A collection that aborts anyway is recorded as usual.
    private int? FindSuspendedPayer(IReadOnlyList<Transfer> transfers) => !transfers.Any(IsForbidden)
        ? null
        : transfers.Zip(ledger.Preview(transfers))
            .FirstOrDefault(row => row.Second == Outcome.Success && IsForbidden(row.First)).First?.From;

    private bool IsForbidden(Transfer transfer) =>
        transfer.Terms is TransferTerms.Collection && IsSuspended(transfer.From);
}
