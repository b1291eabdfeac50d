using System.Net;
using Blockchain.Bank.Service;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Hosting.Http;

namespace Blockchain.Bank.Web;

/// <summary>Screens joins whose key no account has. A newcomer needs an invitation and is rate limited. A client whose
/// key was lost in a restore shows a checkpoint or a key handover instead, and cannot open an account that way.
/// </summary>
/// <remarks>Any receipt contains a checkpoint, and a key can sign any number of handovers, so such joins get only a
/// share of the queue.</remarks>
internal sealed class UnknownKeyJoins(BankService service, AccountLimit limit, Classroom classroom)
{
    private const int PlacesPerAccount = 4;
    private const int PlacesPerAddress = 16;
    private const int PlacesForCheckpoints = Limits.WaitingJoins / 4;

    // Both are used only on the bank's loop.
    private readonly Dictionary<PublicKey, Share> _waiting = [];
    private readonly HashSet<PublicKey> _counted = [];

    /// <returns>Null if the rate limit refuses the join.</returns>
    public async Task<JoinResult?> JoinAsync(
        JoinRequest request, bool isInvited, IPAddress? caller, CancellationToken cancel)
    {
        EcdsaP256 signatures = new();
        if (!request.KeyHandovers.SelectMany(each => new[] { each.From, each.To.PublicKey }).Distinct()
            .All(key => signatures.IsValid(key)))
        {
            return new JoinResult(null, JoinRefusal.InvalidKey);
        }

        bool isAuthentic = request.Checkpoint?.IsSignedBy(service.BankKey, service.LedgerId, signatures) == true;
        JoinRequest verified = request with
        {
            Checkpoint = isAuthentic ? request.Checkpoint : null,
            KeyHandovers = KeyHandover.Verified(request, service.LedgerId, signatures),
        };
        JoinRefusal? refusal = null;
        JoinResult? result =
            await service.JoinAsync(bank => Screen(bank, verified, isInvited, caller, out refusal), cancel);
        if (result?.Refusal == JoinRefusal.NameTaken)
        {
            classroom.CancelReservation(request.PublicKey);
        }

        if (isInvited && result?.Refusal == JoinRefusal.Uninvited)
        {
            // The restore did not bring its key back. Its next join is a newcomer's.
            refusal = JoinRefusal.Repeated;
        }

        return refusal is null ? result : new JoinResult(null, refusal);
    }

    private static Share? ShareOf(BankProcess bank, JoinRequest request, bool isInvited, IPAddress? caller)
    {
        if (KeyHandover.FindMissing(request, bank.Ledger) is { } lost)
        {
            return new Share(lost.Account, null);
        }

        if (request.Checkpoint?.Index >= bank.Ledger.Count)
        {
            return new Share(null, Callers.GroupOf(caller));
        }

        return request.Checkpoint is null || isInvited ? null : new Share(null, null);
    }

    private static JoinRefusal RefusalOf(BankProcess bank, JoinRequest request)
    {
        if (KeyHandover.FindMissing(request, bank.Ledger) is null
            && request.KeyHandovers.Any(each => bank.Ledger.HasKey(each.From)))
        {
            return JoinRefusal.InvalidKey;
        }

        // Another client may still supply the block with its key, or with an earlier one.
        return bank.Gate == GateState.Serving || request is { Checkpoint: null, KeyHandovers: [] }
            ? JoinRefusal.Uninvited
            : JoinRefusal.Recovering;
    }

    /// <returns>The request to pass on; null for none.</returns>
    private JoinRequest? Screen(
        BankProcess bank, JoinRequest request, bool isInvited, IPAddress? caller, out JoinRefusal? refusal)
    {
        refusal = null;
        if (!isInvited && bank.Ledger.FindOwner(request.PublicKey) is not null)
        {
            // Its block is on the way to the disk.
            refusal = JoinRefusal.Repeated;
            return null;
        }

        if (bank.Ledger.HasKey(request.PublicKey)
            || (ShareOf(bank, request, isInvited, caller) is { } share && TryReserve(bank, request.PublicKey, share)))
        {
            return request with { IsUninvited = true };
        }

        // Only tabs, which have no endpoint, count toward a class.
        if (isInvited && request.Endpoint.Length == 0 && !classroom.TryReserve(request.PublicKey))
        {
            refusal = JoinRefusal.TooManyFollowers;
            return null;
        }

        if (isInvited)
        {
            return TryCount(bank, request.PublicKey, caller) ? request : null;
        }

        refusal = RefusalOf(bank, request);
        return null;
    }

    private bool TryReserve(BankProcess bank, PublicKey key, Share share)
    {
        foreach (PublicKey answered in _waiting.Keys.Where(each => !bank.MayRecoverFrom(each)))
        {
            _waiting.Remove(answered);
        }

        int used = _waiting.Values.Count(share.Equals);
        bool hasRoom = share.Account is null
            ? used < PlacesPerAddress && _waiting.Values.Count(each => each.Account is null) < PlacesForCheckpoints
            : used < PlacesPerAccount;
        return _waiting.ContainsKey(key) || (hasRoom && _waiting.TryAdd(key, share));
    }

    // A client repeats its join for as long as the bank waits, and counts once.
    private bool TryCount(BankProcess bank, PublicKey key, IPAddress? caller)
    {
        if (bank.Gate == GateState.Serving)
        {
            _counted.Clear();
        }

        return _counted.Contains(key) || (limit.Allows(caller) && _counted.Add(key));
    }

    /// <summary>Whose places a join takes. All checkpoints that prove no loss count as one address.</summary>
    private sealed record Share(int? Account, IPAddress? Address);
}
