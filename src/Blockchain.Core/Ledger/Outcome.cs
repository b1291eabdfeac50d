using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>
/// What became of a transfer, and why. 0 is SUCCESS; everything else is an ABORT, which is recorded in the ledger as
/// well. The numbers are part of the format.
/// </summary>
public enum Outcome : byte
{
    /// <summary>The amount moved.</summary>
    Success = 0,

    /// <summary>ABORT: the amount was more than the balance plus the credit limit.</summary>
    InsufficientFunds = 1,

    /// <summary>ABORT: no account has the receiver's number.</summary>
    UnknownAccount = 2,

    /// <summary>ABORT: sender and receiver are the same.</summary>
    SelfTransfer = 3,

    /// <summary>ABORT: the amount is 0 or above the limit.</summary>
    InvalidAmount = 4,

    /// <summary>ABORT: the account has made this payment before, under the same payment key.</summary>
    AlreadyPaid = 5,

    /// <summary>ABORT: the account has made another payment under this payment key.</summary>
    PaymentKeyUsed = 6,

    /// <summary>ABORT: the payer's or the payee's account is closed.</summary>
    AccountClosed = 7,

    /// <summary>ABORT: another transfer of the same atomic batch failed.</summary>
    BatchAborted = 8,

    /// <summary>ABORT: the original is not a successful transfer in the opposite direction, or is a refund.</summary>
    NotRefundable = 9,

    /// <summary>ABORT: the refunds would add up to more than the original.</summary>
    RefundExceeded = 10,

    /// <summary>ABORT: a collection is more than what remains of its allowance.</summary>
    AllowanceExceeded = 11,

    /// <summary>ABORT: the signer is not a guardian of the account.</summary>
    NotGuardian = 12,

    /// <summary>ABORT: too few guardians have approved this correction.</summary>
    NotApproved = 13,

    /// <summary>ABORT: an allowance or threshold is out of range, a guardian is repeated, or a key was used.</summary>
    InvalidSetting = 14,

    /// <summary>ABORT: the claim that it collects, pays or forgives is not open.</summary>
    NotOwed = 15,

    /// <summary>ABORT: a collection would have succeeded, but the operator has suspended its payer.</summary>
    PayerSuspended = 16,
}

/// <summary>Words for outcomes, the same on screens, in JSON and in logs.</summary>
public static class Outcomes
{
    /// <summary>SUCCESS or ABORT.</summary>
    public static string Status(this Outcome outcome) => outcome == Outcome.Success ? "SUCCESS" : "ABORT";

    /// <summary>The name of the ABORT's reason, null for SUCCESS.</summary>
    public static string? Reason(this Outcome outcome) => outcome switch
    {
        Outcome.Success => null,
        Outcome.InsufficientFunds => "INSUFFICIENT_FUNDS",
        Outcome.UnknownAccount => "UNKNOWN_ACCOUNT",
        Outcome.SelfTransfer => "SELF_TRANSFER",
        Outcome.InvalidAmount => "INVALID_AMOUNT",
        Outcome.AlreadyPaid => "ALREADY_PAID",
        Outcome.PaymentKeyUsed => "PAYMENT_KEY_USED",
        Outcome.AccountClosed => "ACCOUNT_CLOSED",
        Outcome.BatchAborted => "BATCH_ABORTED",
        Outcome.NotRefundable => "NOT_REFUNDABLE",
        Outcome.RefundExceeded => "REFUND_EXCEEDED",
        Outcome.AllowanceExceeded => "ALLOWANCE_EXCEEDED",
        Outcome.NotGuardian => "NOT_GUARDIAN",
        Outcome.NotApproved => "NOT_APPROVED",
        Outcome.InvalidSetting => "INVALID_SETTING",
        Outcome.NotOwed => "NOT_OWED",
        Outcome.PayerSuspended => "PAYER_SUSPENDED",
        _ => throw new InvariantException($"{(byte)outcome} is no outcome"),
    };

    /// <summary>Finds the outcome that has these words.</summary>
    /// <param name="status">SUCCESS or ABORT.</param>
    /// <param name="reason">The reason's name, null for SUCCESS.</param>
    public static bool TryParse(string? status, string? reason, out Outcome outcome)
    {
        foreach (Outcome candidate in Enum.GetValues<Outcome>())
        {
            if (candidate.Status() == status && candidate.Reason() == reason)
            {
                outcome = candidate;
                return true;
            }
        }

        outcome = default;
        return false;
    }

    /// <summary>Reads one byte and refuses what is no outcome.</summary>
    /// <exception cref="FormatFaultException">The byte is no outcome.</exception>
    public static Outcome Read(ref CanonicalReader reader)
    {
        byte code = reader.U8();
        return code <= (byte)Outcome.PayerSuspended
            ? (Outcome)code
            : throw new FormatFaultException($"{code} is not a valid transfer outcome");
    }
}
