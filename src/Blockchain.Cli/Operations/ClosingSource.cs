using Blockchain.Cli.Ledgers;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Cli.Operations;

/// <summary>What the treasurer must know about the source of a closing list, which its blocks do not show.</summary>
internal static class ClosingSource
{
    public static IEnumerable<string> Warnings(LedgerSource source)
    {
        if (source is not StoredLedgerSource stored)
        {
            yield return "this is a copy, which may lack the latest payments. Compare it with members' copies before "
                + "you import the list: use 'diff'.";
            yield break;
        }

        if (stored.IsLocked is null)
        {
            yield return "check that the bank and every standby were stopped: later payments are not in this list.";
        }

        BankPolicy policy = stored.ReadPolicy();
        if (policy.Deposit != Money.Zero && (policy.IsDepositChosen || policy.Deposit != BankPolicy.Default.Deposit))
        {
            yield return $"start the successor with --deposit {policy.Deposit}, or new accounts open with 0.00.";
        }

        if (!policy.IsAdmissionOpen)
        {
            yield return "admission was closed. Run 'admin admission closed' at the successor.";
        }

        if (policy.Suspended.Count > 0)
        {
            yield return $"suspend these accounts again: {string.Join(", ", policy.Suspended)}.";
        }
    }
}
