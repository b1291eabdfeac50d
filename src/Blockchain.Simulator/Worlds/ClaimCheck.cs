using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>The rules about claims, for <see cref="MoneyCheck"/>. It shares no code with
/// <see cref="CollectionIndex"/>.</summary>
internal sealed class ClaimCheck
{
    private readonly List<Claim> _claims = [];

    /// <summary>Why a transfer whose key is unused must abort; null if claims have nothing against it.</summary>
    public Outcome? Decide(Transfer transfer)
    {
        (int payer, long amount) = transfer.Terms is Setting.EndClaim end
            ? (end.Payer, end.Amount.Minor)
            : (transfer.From, transfer.Amount.Minor);
        if (Find(MandateCheck.SignerOf(transfer), transfer.PaymentKey) is { } own)
        {
            bool isSame = transfer.Terms is TransferTerms.Collection or Setting.EndClaim
                && (own.Asked.From, own.Asked.Amount.Minor, own.Asked.Memo) == (payer, amount, transfer.Memo);
            return !isSame ? Outcome.PaymentKeyUsed : own.Kept > 0 ? Outcome.NotOwed : null;
        }

        bool isOwed = transfer.Terms is TransferTerms.ClaimPayment(var key) && Find(transfer.To, key) is { Kept: 0 } due
            && (due.Asked.From, due.Asked.Amount.Minor) == (payer, amount);
        return transfer.Terms is TransferTerms.ClaimPayment or Setting.EndClaim && !isOwed ? Outcome.NotOwed : null;
    }

    public void Apply(Block.Payment block)
    {
        Transfer transfer = block.Transfer;
        bool isClaim = transfer is { Terms: TransferTerms.Collection, PaymentKey: not "" }
            && block.Outcome is Outcome.InsufficientFunds or Outcome.AccountClosed or Outcome.AllowanceExceeded
                or Outcome.PayerSuspended;
        if (isClaim || block.Outcome == Outcome.Success)
        {
            _claims.Remove(Find(MandateCheck.SignerOf(transfer), transfer.PaymentKey)!);
        }

        switch (block.Outcome, transfer.Terms)
        {
            case (_, _) when isClaim:
                _claims.Add(new Claim(transfer));
                break;
            case (Outcome.Success, TransferTerms.ClaimPayment(var key)):
                Claim paid = Find(transfer.To, key)!;
                (paid.Payment, paid.Kept) = (transfer.Id, transfer.Amount.Minor);
                break;
            case (Outcome.Success, TransferTerms.Refund(var original)):
                _claims.Find(claim => claim.Payment == original)?.Kept -= transfer.Amount.Minor;
                break;
        }
    }

    private Claim? Find(int collector, string key) =>
        _claims.Find(claim => claim.Asked.To == collector && claim.Asked.PaymentKey == key);

    private sealed class Claim(Transfer asked)
    {
        public Transfer Asked => asked;

        public TransferId? Payment { get; set; }

        /// <summary>What the collector has kept of that payment.</summary>
        public long Kept { get; set; }
    }
}
