using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>Checks the bank's unsigned answer to a join against the chain, as far as that has settled.</summary>
internal static class JoinClaim
{
    /// <returns>Null unless the chain contradicts the answer.</returns>
    public static Evidence? Refute(JoinAccepted answer, ClientState client)
    {
        LedgerState ledger = client.Ledger;
        if (ledger.Count > 0 && (answer.Ledger != ledger.LedgerId || answer.BankKey != ledger.BankKey))
        {
            return new Evidence(
                0, ledger.LedgerId, answer.Ledger, null,
                "this client's chain belongs to another bank; use another name or data folder");
        }

        // The block that gave the account this key comes before the answer's view.
        Account? own = ledger.FindOwnerEver(client.PublicKey);
        if (own is null ? ledger.Count > answer.View.Index : own.Id != answer.Id)
        {
            return Because($"the bank assigned account {answer.Id} to this client, but that account has another key");
        }

        return ledger.Find(answer.Id) is { } assigned && !client.AcceptsNameOf(assigned)
            ? Because($"the bank gave this client's key to the account {assigned.Name} instead of {client.Name}")
            : null;

        Evidence Because(string explanation) => new(ledger.Count - 1, ledger.Head, answer.View.Hash, null, explanation);
    }
}
