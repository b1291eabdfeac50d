using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>A request to write to the ledger, with its fields as a person or a program wrote them.
/// <see cref="Operation.RunAsync"/> carries it out.</summary>
public abstract record Order
{
    public string Memo { get; init; } = string.Empty;

    /// <summary>The idempotency key; null for none.</summary>
    public string? Key { get; init; }

    /// <summary>Whether it is refused if it resembles an earlier order. False once that question is answered.</summary>
    public bool IsStrict { get; init; } = true;

    /// <summary>Whether it is a command, which unlike a request over HTTP may have been entered without a key.
    /// </summary>
    public bool IsCommand { get; init; }

    /// <summary>The script's command that waits for the result; null if no script does.</summary>
    public ScriptCall? Call { get; init; }

    /// <summary>What is wrong with it whatever the ledger says; null if nothing is.</summary>
    public Rejection? Invalid => Check() ?? Malformed(FieldText.CheckMemo(Memo) ?? FieldText.CheckKey(Key));

    public abstract Requirement Requirement { get; }

    /// <summary>The transfer that carries out a valid order, or why there is none.</summary>
    public abstract Task<Resolution> ResolveAsync(IClientSession session, IdempotencyResolver keys);

    protected static Rejection? Malformed(string? error) => error is null ? null : Rejection.Invalid(error);

    /// <param name="text">Null where the amount is optional and was left out.</param>
    protected static Rejection? CheckAmount(string? text, bool allowZero = false) =>
        text is null ? null : Malformed(FieldText.ParseAmount(text, out _, allowZero));

    protected static Money AmountOf(string text) =>
        FieldText.ParseAmount(text, out Money amount, allowZero: true) is null ? amount : Money.Zero;

    /// <summary>Checks the fields other than the memo and key.</summary>
    protected abstract Rejection? Check();

    protected TransferOrder ToTransfer(string other, Money amount, TransferTerms? terms) =>
        new(other, amount, Memo, Key ?? string.Empty)
        {
            Terms = terms,
            IsStrict = IsStrict,
            IsCommand = IsCommand && terms is not Setting,
            Call = terms is Setting ? null : Call,
        };
}

/// <summary>Either a transfer or a rejection.</summary>
public readonly record struct Resolution(TransferOrder? Transfer, Rejection? Rejection)
{
    public static implicit operator Resolution(TransferOrder transfer) => new(transfer, null);

    public static implicit operator Resolution(Rejection rejection) => new(null, rejection);
}
