using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Application;

/// <summary>Finds the rows of a valid collection list that cannot be collected now.</summary>
internal static class CollectionCheck
{
    /// <summary>Changes their status in place. Call it on the event loop.</summary>
    public static void Mark(List<BatchItem> items, ClientProcess process)
    {
        MarkSuspended(items, process);
        MarkUncollectable(items, process.Ledger);
    }

    private static void MarkSuspended(List<BatchItem> items, ClientProcess process)
    {
        for (int i = 0; i < items.Count; i++)
        {
            if (items[i].Status == BatchStatus.Ready && process.HasSuspendedPayer(items[i].Transfer))
            {
                string reason = Wording.Of(SubmitFault.PayerSuspended);
                items[i] = items[i] with { Status = BatchStatus.Refused, Refusal = reason };
            }
        }
    }

    private static void MarkUncollectable(List<BatchItem> items, LedgerState ledger)
    {
        int[] unpaid = [.. Enumerable.Range(0, items.Count).Where(i => items[i].Status == BatchStatus.Ready)];
        foreach ((int i, Outcome outcome) in unpaid.Zip(ledger.Preview([.. unpaid.Select(i => items[i].Transfer)])))
        {
            if (outcome != Outcome.Success)
            {
                items[i] = items[i] with { Status = BatchStatus.Aborted, Outcome = outcome };
            }
        }
    }
}
