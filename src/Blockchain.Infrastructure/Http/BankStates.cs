using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Infrastructure.Http;

/// <summary>Stable codes for whether a bank accepts transfers.</summary>
public static class BankStates
{
    /// <summary>The response header of <c>/health/ready</c> that carries the code.</summary>
    public const string Header = "Blockchain-State";

    /// <summary>It accepts transfers.</summary>
    public const string Serving = "serving";

    /// <summary>It has just started and is waiting for its members to reconnect.</summary>
    public const string Starting = "starting";

    /// <summary>It was restored and is waiting for every account, or for its operator.</summary>
    public const string Awaiting = "awaiting";

    /// <summary>It is fetching missing blocks from a client.</summary>
    public const string Recovering = "recovering";

    /// <summary>It has evidence of a fork and has stopped writing.</summary>
    public const string Alarm = "alarm";

    /// <summary>The state of a bank.</summary>
    public static string Of(BankProcess bank) => bank.Gate switch
    {
        GateState.Serving or GateState.Idle => Serving,
        GateState.Alarm => Alarm,
        GateState.Recovering => Recovering,
        GateState.ExplicitRestore => Awaiting,
        _ => Starting,
    };

    /// <summary>Why a bank accepts no transfers; null if it does.</summary>
    public static string? Reason(BankProcess bank) => bank.Gate switch
    {
        GateState.NewLedger => "the bank is creating a new ledger",
        GateState.Restart => "the bank has restarted and is waiting for its members to reconnect",
        GateState.PossibleCopy => "the bank is waiting for its members, in case its ledger is an older copy",
        GateState.ExplicitRestore when bank.Policy.Hold is not null =>
            "the bank was restored from a backup or a copy, and is waiting for its operator to release it",
        _ => Explain(Of(bank)),
    };

    /// <summary>Why a bank's balances must not be shown; null if they may be.</summary>
    public static string? WhyOutdated(BankProcess bank) =>
        bank.IsOutdated ? $"balances are not current yet: {Reason(bank) ?? Explain(Recovering)}." : null;

    /// <summary>Why a key must not be rotated in this state, and what to do; null if it may be.</summary>
    public static string? WhyKeysAreFrozen(string? state) => state switch
    {
        Awaiting or Recovering => $"the key cannot be replaced now: {Explain(state)}. Start this account's client and "
            + "keep it running until the bank is serving, then replace the key. If it may be stolen, ask the operator "
            + "to suspend the account meanwhile.",
        Alarm => $"the key cannot be replaced now: {Explain(state)}. Try again once the operator has resolved that.",
        _ => null,
    };

    /// <summary>Why a bank in this state accepts no transfers; null if it does, or for an unknown code.</summary>
    public static string? Explain(string? state) => state switch
    {
        Starting => "the bank has just started and is waiting for its members to reconnect",
        Awaiting => "the bank was restored from a backup or a replica, and is waiting for its members or its operator",
        Recovering => "the bank is recovering missing blocks from its clients",
        Alarm => "a client holds a checkpoint that contradicts the ledger; writes have stopped",
        _ => null,
    };
}
