using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>Counts the operations of formats 3 to 5 for the coverage report.</summary>
internal static class OperationCounts
{
    public static void Count(Block block, World world)
    {
        Happening? happening = block switch
        {
            OperatorBlock { Order: OperatorOrder.Deposit { ValueDate: not null } } => Happening.DatedDeposit,
            OperatorBlock { Order: OperatorOrder.Deposit } => Happening.Deposit,
            OperatorBlock { Order: OperatorOrder.Limit } => Happening.CreditLimit,
            OperatorBlock { Order: OperatorOrder.Close } => Happening.ClosedAccount,
            ImportBlock => Happening.ImportedAccount,
            Block.Payment { Outcome: Outcome.AlreadyPaid, Transfer.Terms: not null } => Happening.RepeatedOperation,
            Block.Payment { Outcome: Outcome.NotOwed } => Happening.NotOwed,
            Block.Payment { Outcome: Outcome.Success, Transfer.Terms: TransferTerms.ClaimPayment } =>
                Happening.ClaimPayment,
            Block.Payment { Outcome: Outcome.Success, Transfer.Terms: Setting.EndClaim } => Happening.EndedClaim,
            Block.Payment payment => OfFormat4(payment.Transfer, world) is var (paid, refused)
                ? (payment.Outcome == Outcome.Success ? paid : refused)
                : OfFormat3(payment),
            _ => null,
        };
        if (happening is not null)
        {
            world.Coverage.Count(happening.Value);
        }
    }

    private static Happening? OfFormat3(Block.Payment payment) => (payment.Outcome, payment.Transfer.Terms) switch
    {
        (Outcome.Success, TransferTerms.Withdrawal) => Happening.Withdrawal,
        (Outcome.Success, TransferTerms.Refund) => Happening.Refund,
        (Outcome.Success, TransferTerms.Atomic) => Happening.AtomicSuccess,
        (Outcome.BatchAborted, _) => Happening.AtomicAbort,
        (Outcome.RefundExceeded, _) => Happening.ExcessRefund,
        _ => null,
    };

    // What to count if it succeeded, and what if it was aborted.
    private static (Happening, Happening)? OfFormat4(Transfer transfer, World world) => transfer.Terms switch
    {
        Setting.Allow => (Happening.Allowance, Happening.RefusedAllowance),
        Setting.Guardians => (Happening.Guardians, Happening.RefusedGuardians),
        Setting.DisplayName => (Happening.DisplayName, Happening.RefusedDisplayName),
        Setting.ApproveKey => (Happening.KeyApproval, Happening.RefusedKeyApproval),
        Setting.ApproveCorrection => (Happening.DebitApproval, Happening.RefusedDebitApproval),
        TransferTerms.Collection => (Happening.Collection, Happening.RefusedCollection),
        TransferTerms.Correction when transfer.Signer == transfer.From =>
            (Happening.OwnCorrection, Happening.RefusedOwnCorrection),
        TransferTerms.Correction => (Happening.WardCorrection, Happening.RefusedWardCorrection),
        TransferTerms.Refund refund
            when world.Users.Transfers.GetValueOrDefault(refund.Original)?.Terms is TransferTerms.Collection =>
            (Happening.DuesRefund, Happening.RefusedDuesRefund),
        _ => null,
    };
}
