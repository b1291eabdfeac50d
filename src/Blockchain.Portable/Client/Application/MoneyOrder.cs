using Blockchain.Client.Service;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <summary>A request to pay, collect or withdraw a given amount.</summary>
/// <param name="Other">The name or number of the other account.</param>
/// <param name="Terms">Null for a plain transfer.</param>
internal sealed record MoneyOrder(string Other, string Amount, TransferTerms? Terms = null) : Order
{
    /// <summary>Whether its key could be that of a failed collection. Only the ledger shows if it is.</summary>
    public bool MayBeRetry => Terms is TransferTerms.Collection && Key is not null;

    public override Requirement Requirement => MayBeRetry ? Requirement.KeyedCollection : Requirement.Transfer;

    public static MoneyOrder Withdrawal(string amount) => new("0", amount, new TransferTerms.Withdrawal());

    public static MoneyOrder Collection(string payer, string amount) =>
        new(payer, amount, new TransferTerms.Collection());

    public TransferOrder Resolve() => ToTransfer(Other, AmountOf(Amount), Terms);

    public override Task<Resolution> ResolveAsync(IClientSession session, IdempotencyResolver keys) =>
        Task.FromResult<Resolution>(Resolve());

    protected override Rejection? Check() =>
        (Terms is TransferTerms.Withdrawal ? null : TransferOrder.CheckAccount(Other)) ?? CheckAmount(Amount);
}
