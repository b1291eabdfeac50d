namespace Blockchain.Core.Ledger;

/// <summary>Whether a VIEW, OPEN or KEY block may come next in a ledger.</summary>
internal static class MembershipRules
{
    public static LedgerFault Check(Block.View view, LedgerState ledger)
    {
        if (view.Key.Token.Client != Limits.Bank)
        {
            return LedgerFault.WrongMaker;
        }

        if (view.Epoch != ledger.Epoch + 1)
        {
            return LedgerFault.WrongEpoch;
        }

        if (ledger.Count > 0 && view.BankKey != ledger.BankKey)
        {
            return LedgerFault.WrongBankKey;
        }

        for (int i = 0; i < view.Members.Count; i++)
        {
            if (ledger.Find(view.Members[i]) is null || (i > 0 && view.Members[i] <= view.Members[i - 1]))
            {
                return LedgerFault.WrongMembers;
            }
        }

        return LedgerFault.None;
    }

    public static LedgerFault Check(Block.Open open, LedgerState ledger)
    {
        if (open.Key.Token.Client != Limits.Bank)
        {
            return LedgerFault.WrongMaker;
        }

        if (open.Epoch != ledger.Epoch)
        {
            return LedgerFault.WrongEpoch;
        }

        if (open.Account != ledger.Accounts.Count + 1 || !ledger.CanOpen(open.Name, open.PublicKey))
        {
            return LedgerFault.WrongAccount;
        }

        return open.Deposit.Minor is >= 0 and <= Limits.AmountMinor
            && ledger.CanIssue(open.Deposit.Minor, long.MaxValue)
            ? LedgerFault.None
            : LedgerFault.WrongDeposit;
    }

    public static LedgerFault Check(Block.KeyChange change, LedgerState ledger)
    {
        if (change.Key.Token.Client != Limits.Bank)
        {
            return LedgerFault.WrongMaker;
        }

        if (change.Epoch != ledger.Epoch)
        {
            return LedgerFault.WrongEpoch;
        }

        if (ledger.Find(change.Account) is not { } account || ledger.HasKey(change.PublicKey))
        {
            return LedgerFault.WrongAccount;
        }

        return change.IsRecovery && !account.Mandate.ApprovedKeys.Contains(change.PublicKey)
            ? LedgerFault.NotApproved
            : LedgerFault.None;
    }
}
