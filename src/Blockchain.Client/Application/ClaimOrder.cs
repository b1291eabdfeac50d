using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>A request that ends a claim. The ledger lets only one of them succeed, from whichever device.</summary>
/// <param name="Row">The idempotency key of the failed collection.</param>
public abstract record ClaimOrder(string Row) : Order
{
    public override Requirement Requirement => Requirement.List;

    public override Task<Resolution> ResolveAsync(IClientSession session, IdempotencyResolver keys) =>
        session.ReadAsync(process =>
        {
            keys.Refresh(process);
            return Resolve(process, keys);
        });

    protected override Rejection? Check() => Malformed(FieldText.CheckKey(Row));

    protected abstract Resolution Resolve(ClientProcess process, IdempotencyResolver keys);

    /// <summary>The collector forgives its claim, or marks it as paid in another way.</summary>
    public sealed record End(string Row, bool IsPaid) : ClaimOrder(Row)
    {
        public static Transfer Of(Transfer claim, bool isPaid) =>
            new(default, claim.To, Core.Limits.Bank, Money.Zero, claim.Memo, 0, claim.PaymentKey)
            {
                Terms = new Setting.EndClaim(claim.From, claim.Amount, isPaid),
            };

        protected override Resolution Resolve(ClientProcess process, IdempotencyResolver keys)
        {
            Transfer? claim = process.Ledger.Collections.FindFailure(process.Id, Row)?.Transfer;
            Transfer? first = keys.FindFirst(Row);
            if (claim is not null && first is { Terms: TransferTerms.Collection })
            {
                return new Rejection(RejectionCode.TooLate, $"{Row} is being collected. Cancel that transfer first.");
            }

            return (claim is null ? first : Of(claim, IsPaid)) is { Terms: Setting.EndClaim end } ending
                ? new TransferOrder("0", Money.Zero, ending.Memo, Row) { Terms = end with { IsPaid = IsPaid } }
                : OwedOperations.NotOwed(Row);
        }
    }

    /// <summary>The payer pays a claim against it, whole.</summary>
    /// <param name="Amount">What the payer expects it to be; null for whatever it is.</param>
    public sealed record Pay(string Collector, string Row, string? Amount = null) : ClaimOrder(Row)
    {
        protected override Rejection? Check() =>
            TransferOrder.CheckAccount(Collector) ?? CheckAmount(Amount) ?? base.Check();

        protected override Resolution Resolve(ClientProcess process, IdempotencyResolver keys)
        {
            LedgerState ledger = process.Ledger;
            if (ledger.Find(TransferOrder.Resolve(Collector, ledger) ?? 0) is not { } collector)
            {
                return Rejection.NoSuchAccount(Collector, process.Id != 0);
            }

            TransferTerms.ClaimPayment terms = new(Row);
            FailedCollection? claim = ledger.Collections.FindClaim(collector.Id, Row);
            claim = claim?.Transfer.From == process.Id ? claim : null;

            // An earlier payment answers for this one, under its own key.
            if (process.Pending.Concat(process.Held).Prepend(claim?.Payment).Prepend(keys.FindFirst(Key ?? ""))
                .FirstOrDefault(each => each?.To == collector.Id && each.Terms == terms) is { } first)
            {
                return OrderFor(first) with { Key = first.PaymentKey };
            }

            if (claim is null)
            {
                return new Rejection(
                    RejectionCode.NotFound, $"you do not owe this to {collector.Name}: it has been paid or "
                        + "forgiven, or was never asked for.");
            }

            if (Amount is not null && AmountOf(Amount) != claim.Transfer.Amount)
            {
                return Rejection.Refused($"{collector.Name} asks for {claim.Transfer.Amount}, not {AmountOf(Amount)}.");
            }

            SentSince sent = ledger.Collections.FindHistory(process.Id, collector.Id)!.SumTransfers(ledger)[Row];
            return IsStrict && sent.Total > 0
                ? new Rejection(
                    RejectionCode.CollectionHeld,
                    $"you have sent {collector.Name} {sent.Sum} since this was asked for, which may have paid it.")
                : OrderFor(claim.Transfer) with { Key = Key ?? CallKey.Of(Guid.NewGuid()) };

            TransferOrder OrderFor(Transfer model) =>
                ToTransfer($"{collector.Id}", model.Amount, terms) with { Memo = model.Memo, IsCommand = false };
        }
    }
}
