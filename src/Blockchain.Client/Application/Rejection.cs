using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>Why an operation was not carried out. Adapters choose exit codes and HTTP statuses by it.</summary>
public enum RejectionCode
{
    /// <summary>A payee, amount, memo or key is malformed.</summary>
    Invalid,

    /// <summary>There is no such account or transfer.</summary>
    NotFound,

    /// <summary>The client does not accept the transfer, for example one to its own account.</summary>
    Refused,

    /// <summary>The idempotency key belongs to a different transfer.</summary>
    KeyConflict,

    /// <summary>The same transfer was made under a key that looks like this one.</summary>
    KeyLookalike,

    /// <summary>The transfer was cancelled while the caller waited for it.</summary>
    Cancelled,

    /// <summary>The transfer can no longer be cancelled.</summary>
    TooLate,

    /// <summary>The bank cannot be reached. Nothing was stored, so a retry is safe.</summary>
    Unreachable,

    /// <summary>The operation needs a newer format than this client's copy of the ledger has.</summary>
    UpgradeRequired,

    /// <summary>The idempotency key belongs to a held transfer.</summary>
    Held,

    /// <summary>The payer may have paid the failed collection by hand.</summary>
    CollectionHeld,

    /// <summary>It equals an order whose result was never reported.</summary>
    Unreported,

    /// <summary>The client is stopping. Nothing was stored, so a retry is safe.</summary>
    Stopping,
}

/// <summary>An operation that changed nothing: a code for programs and a message for people.</summary>
/// <param name="Summary">What is wrong, in words that suit the prompt and the account page alike.</param>
public sealed record Rejection(RejectionCode Code, string Summary, Advice? Advice = null)
{
    /// <summary>The summary, and the advice in the words of the command line.</summary>
    public string Message => Advice is null ? Summary : $"{Summary} {Advice.Text}";

    /// <summary>Whether nobody answers at the bank's address, and the client has a chain with its account and no reason
    /// to doubt it. See <see cref="Requirement.Replays"/>.</summary>
    public bool IsOutage { get; init; }

    /// <summary>Whether the order resembles an earlier one. That is a question if the order passes without
    /// <see cref="Order.IsStrict"/>.</summary>
    public bool IsResemblance =>
        Code is RejectionCode.KeyLookalike or RejectionCode.CollectionHeld or RejectionCode.Unreported;

    /// <summary>The last part of the problem type, in <c>--json</c> output and over HTTP.</summary>
    public string Kind => Code switch
    {
        RejectionCode.Invalid => "bad-request",
        RejectionCode.NotFound => "not-found",
        RejectionCode.KeyConflict => "payment-key-used",
        RejectionCode.KeyLookalike => "key-lookalike",
        RejectionCode.Cancelled => "cancelled",
        RejectionCode.TooLate => "too-late",
        RejectionCode.Unreachable => "unreachable",
        RejectionCode.UpgradeRequired => "upgrade-required",
        RejectionCode.Held => "held",
        RejectionCode.CollectionHeld => "collection-held",
        _ => "refused",
    };

    public static Rejection Invalid(string summary, Advice? advice = null) =>
        new(RejectionCode.Invalid, summary, advice);

    public static Rejection Refused(string summary, Advice? advice = null) =>
        new(RejectionCode.Refused, summary, advice);

    public static Rejection Of(SubmitFault fault) => fault switch
    {
        SubmitFault.Cancelled => new(RejectionCode.Cancelled, Wording.Of(fault)),
        SubmitFault.Stopped => new(RejectionCode.Stopping, $"refused: {Wording.Of(fault)}"),
        SubmitFault.OldFormat => new(RejectionCode.UpgradeRequired, $"refused: {Wording.Of(fault)}"),
        SubmitFault.UnknownAccount => Refused("refused: there is no such client.", Advice.ListAccounts),
        _ => Refused($"refused: {Wording.Of(fault)}"),
    };

    /// <summary>A client that has never reached its bank knows no accounts, and says that instead.</summary>
    public static Rejection NoSuchAccount(string account, bool hasJoined = true)
    {
        string which = account.All(char.IsAsciiDigit) ? account : $"named {account}";
        return hasJoined
            ? new(RejectionCode.NotFound, $"there is no account {which}.", Advice.ListAccounts)
            : Refused(Wording.Of(SubmitFault.NoAccount));
    }

    /// <summary>User input as a message shows it: shortened, and on one line.</summary>
    public static string Excerpt(string text) => FieldText.Excerpt(text);
}
