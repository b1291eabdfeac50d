using Blockchain.Client.Application;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Prompt;

/// <summary>Lists the stored transfers that are held, or may be.</summary>
public static class HeldText
{
    private const int MaxListed = 20;

    public static IEnumerable<string> Lines(IReadOnlyCollection<HeldTransfer> transfers)
    {
        foreach (HeldTransfer each in transfers.Take(MaxListed))
        {
            string state = each.IsHeld ? "HELD" : "PENDING, not checked yet";
            yield return $"{each.Transfer.Id}  {each.Names.Of(each.Transfer)}: {state}{Replies.Details(each.Transfer)}";
        }

        if (transfers.Count > MaxListed)
        {
            yield return $"and {transfers.Count - MaxListed} more";
        }

        foreach (HoldState state in transfers.Where(each => each.IsHeld).Select(each => each.State).Distinct())
        {
            yield return $"A transfer marked HELD {Wording.HeldAdvice(state)} {Commands(state)}";
        }
    }

    public static string Commands(HoldState state) => state == HoldState.PaidElsewhere
        ? "The commands are 'send TXID' and 'cancel TXID'."
        : "The command is 'cancel TXID'.";
}
