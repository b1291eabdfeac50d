using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>A request to pay, collect or withdraw a given amount.</summary>
/// <param name="Other">The name or number of the other account.</param>
/// <param name="Terms">Null for a plain transfer.</param>
internal sealed record MoneyOrder(string Other, string Amount, TransferTerms? Terms = null) : Order
{
    private readonly (Money Value, string? Error) _amount = Parse(Amount);

    /// <summary>As it was written.</summary>
    public string Amount { get; } = Amount;

    /// <summary>The amount of a valid order.</summary>
    public Money Money => _amount.Value;

    /// <summary>Whether its key could be that of a failed collection. Only the ledger shows if it is.</summary>
    public bool MayBeRetry => Terms is TransferTerms.Collection && Key is not null;

    public override Requirement Requirement => MayBeRetry ? Requirement.KeyedCollection : Requirement.Transfer;

    public static MoneyOrder Withdrawal(string amount) => new("0", amount, new TransferTerms.Withdrawal());

    public static MoneyOrder Collection(string payer, string amount) =>
        new(payer, amount, new TransferTerms.Collection());

    public TransferOrder Resolve() => ToTransfer(Other, Money, Terms);

    public override Task<Resolution> ResolveAsync(IClientSession session, IdempotencyResolver keys) =>
        Task.FromResult<Resolution>(Resolve());

    protected override Rejection? Check() =>
        (Terms is TransferTerms.Withdrawal ? null : TransferOrder.CheckAccount(Other)) ?? Malformed(_amount.Error);

    private static (Money, string?) Parse(string text) =>
        FieldText.ParseAmount(text, out Money amount) is { } error ? (default, error) : (amount, null);
}
