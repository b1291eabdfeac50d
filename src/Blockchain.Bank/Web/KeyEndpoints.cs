using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Bank.Web;

/// <summary>How an owner gives an account another key.</summary>
internal static class KeyEndpoints
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(12);

    /// <summary>Adds the route.</summary>
    public static void MapKeys(this IEndpointRouteBuilder app) =>
        app.MapPost(BankRoutes.Keys, ChangeKeyAsync).WithName("rotateKey")
            .WithSummary("Rotates an account's key.")
            .ProducesProblem(400).ProducesProblem(403).ProducesProblem(404).ProducesProblem(409).ProducesProblem(413)
            .ProducesProblem(503);

    private static async Task<Results<NoContent, ProblemHttpResult>> ChangeKeyAsync(
        NewKeyBody body, BankService service, PersonalInvitations invitations, TimeProvider time,
        CancellationToken cancel)
    {
        NewKey key;
        try
        {
            key = body.ToKey();
        }
        catch (FormatFaultException fault)
        {
            return Problems.BadRequest(fault.Message + ".");
        }

        // Not 503, which would leave the outcome unknown.
        if (service.FindKey(key.Account) != key.PublicKey
            && BankStates.WhyKeysAreFrozen(await service.ReadAsync(BankStates.Of, cancel)) is { } reason)
        {
            return Problems.Of(
                StatusCodes.Status409Conflict, ProblemTypes.Prefix + "not-ready", "The bank is not ready", reason);
        }

        if (service.FindKey(key.Account) is not { } before)
        {
            return BankProblems.NoSuchAccount(key.Account);
        }

        if (service.IsRevoked(key.Account))
        {
            return BankProblems.Revoked();
        }

        // Asked again because the answer was lost.
        if (before == key.PublicKey)
        {
            return await ConfirmAsync(service, invitations, key.Account, cancel);
        }

        // An earlier attempt may be on its way to the disk, and a refusal would make the client give up that key.
        if (await service.ReadAsync(
            bank => bank.Ledger.HasKey(key.PublicKey) && bank.Ledger.FindOwner(key.PublicKey)?.Id != key.Account,
            cancel))
        {
            return Problems.BadRequest("the new key has already been used by an account. Generate another one.");
        }

        EcdsaP256 signatures = new();
        Hash digest = Block.KeyChange.Digest(service.LedgerId, key.Account, key.PublicKey);
        if (!signatures.IsValid(key.PublicKey) || !signatures.Verify(before, digest, key.Signature))
        {
            return BankProblems.BadSignature(
                "the new key is not signed with the account's key. If the bank was restored, start the client first.");
        }

        if (await service.ReadAsync(bank => bank.ObstructsRecovery(key), cancel))
        {
            return Problems.BadRequest("this rotation would obstruct a recovery that guardians are approving.");
        }

        if (await service.ReadAsync(bank => bank.Policy.BarsClaim(bank.Ledger.Find(key.Account)!), cancel))
        {
            return Problems.BadRequest("the operator has suspended this account, so it cannot be claimed.");
        }

        return await RecordAsync(key, before, service, invitations, time, cancel);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RecordAsync(
        NewKey key, PublicKey before, BankService service, PersonalInvitations invitations, TimeProvider time,
        CancellationToken cancel)
    {
        using CancellationTokenSource patience = new(Patience, time);
        using CancellationTokenSource both = CancellationTokenSource.CreateLinkedTokenSource(cancel, patience.Token);
        try
        {
            if (!service.TryReceive(new BankInput.ChangeKey(key)))
            {
                return Busy();
            }

            await service.Waits.UntilAsync(_ => service.FindKey(key.Account) != before, both.Token);
            return service.FindKey(key.Account) == key.PublicKey
                ? await ConfirmAsync(service, invitations, key.Account, cancel)
                : BankProblems.BadSignature("the account's key was replaced meanwhile.");
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return Busy();
        }

        static ProblemHttpResult Busy() => Problems.Unavailable("the bank has not recorded the key. Try again later.");
    }

    private static async Task<NoContent> ConfirmAsync(
        BankService service, PersonalInvitations invitations, int account, CancellationToken cancel)
    {
        try
        {
            // Anyone can repeat an account's current key, so the request does not show that it was claimed.
            (string name, bool isManaged) = await service.ReadAsync(
                bank => (bank.Ledger.Find(account)!.Name, bank.Ledger.Find(account)!.IsManaged), cancel);
            if (!isManaged)
            {
                invitations.Remove(name);
            }
        }
        catch (StoreFaultException)
        {
            // The key in that file is void, and the next import deletes it.
        }

        return TypedResults.NoContent();
    }
}
