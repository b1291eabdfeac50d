using Blockchain.Bank.Contracts;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>What members must still give back for a row of another download.</summary>
/// <param name="Amount">What the books have too much. It is less if the row is to be deposited for someone else.
/// </param>
internal sealed record OpenGiveBack(string Text, decimal Amount)
{
    /// <summary>Call it once all rows have claimed their deposits.</summary>
    public static IEnumerable<OpenGiveBack> Find(Matching matching)
    {
        // A row whose cells have changed has several decisions, of which the latest counts.
        IEnumerable<(string[]? Ties, Share[]? Target)> rows = matching.Returned
            .Select(id => ((string[]?)[id], (Share[]?)[]))
            .Concat(matching.Stale.Reverse().Select(each => (each.Ties, each.Shares)));
        HashSet<string> counted = [];
        foreach ((string[]? ties, Share[]? target) in rows)
        {
            MoneyEntry[] deposits = [.. matching.EntriesOf(ties)];
            if (deposits.All(each => matching.IsFree(each) && counted.Add(each.Id)) && target is not null
                && Share.Of(deposits) is var booked && Share.Difference(booked, target) is [_, ..] excess)
            {
                yield return new(
                    IncomingRow.AskToGiveBack(excess, deposits, isWaiting: false),
                    Share.Sum(excess) - Share.Sum(Share.Difference(target, booked)));
            }
        }
    }
}
