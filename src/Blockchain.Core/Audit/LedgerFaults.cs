using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Audit;

/// <summary>Words for faults of a ledger.</summary>
public static class LedgerFaults
{
    /// <summary>The fault as part of a sentence.</summary>
    public static string Describe(this LedgerFault fault) => fault switch
    {
        LedgerFault.None => "nothing is wrong",
        LedgerFault.NoGenesis => "a ledger must start with the bank's first view",
        LedgerFault.KeyNotRising => "its sort key is not after the previous block's",
        LedgerFault.WrongEpoch => "its epoch is not the expected one",
        LedgerFault.WrongBankKey => "its bank key is not the one of the first view",
        LedgerFault.WrongMembers => "its members are not ascending, or one has no account",
        LedgerFault.WrongMaker =>
            "only the bank opens accounts, changes keys and makes views, and only clients make transfers",
        LedgerFault.WrongAccount =>
            "its account number is not the next one, or its name or key is taken or not allowed",
        LedgerFault.WrongDeposit => "its opening deposit is not allowed",
        LedgerFault.NotOwner => "it pays from an account that is not the client's own",
        LedgerFault.NotMember => "the client is not a member of the view",
        LedgerFault.WrongSeq => "the sequence numbers in its request do not count up from 0",
        LedgerFault.DuplicateTransfer => "its transfer id appears in an earlier block",
        LedgerFault.WrongOutcome => "its status does not match a replay of the earlier blocks",
        LedgerFault.UnfinishedRequest => "the previous request is incomplete",
        LedgerFault.BadSignature => "its signature is not that of the account's owner",
        LedgerFault.WrongFormat => "the format never decreases, and rises only at a block of the bank",
        LedgerFault.WrongTime => "its booking time goes backwards, or changes within a request",
        LedgerFault.WrongBatch => $"an atomic batch is one whole request of at most {Limits.AtomicTransfers} transfers",
        LedgerFault.AccountNotOpen => "the account is closed or does not exist",
        LedgerFault.WrongAmount => "the amount is out of range, or more than the ledger can hold",
        LedgerFault.DuplicateKey => "an earlier deposit has the same idempotency key",
        LedgerFault.BalanceNotZero => "only an account with a balance of zero can be closed",
        LedgerFault.NotApproved => "the owner has not signed the new key, and too few guardians have approved it",
        LedgerFault.WrongImport => "its terms are invalid, or its account was not opened in the same view change",
        _ => throw new InvariantException($"{(int)fault} is no fault of a ledger"),
    };
}
