using Blockchain.Bookkeeping.Lists;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>Compares a download's rows with its own totals.</summary>
internal static class DownloadSums
{
    /// <summary>A total may count the money in, the money out or both, with or without the rows that "Only" leaves out.
    /// It may also be a balance, so a difference is only a warning.</summary>
    /// <returns>At most one warning.</returns>
    public static IEnumerable<string> Check(DownloadLine[] lines, IEnumerable<(int Line, decimal[] Amounts)> totals)
    {
        (RunningSum In, RunningSum Out)[] readings =
            [Sum(lines), Sum(Array.FindAll(lines, line => line.Filtered is null))];
        foreach ((int line, decimal[] amounts) in totals)
        {
            List<decimal> sums = [];
            foreach ((RunningSum moneyIn, RunningSum moneyOut) in readings)
            {
                moneyIn.Advance(line);
                moneyOut.Advance(line);
                sums.AddRange([.. moneyIn.Sums, .. moneyOut.Sums, .. moneyIn.CombinedWith(moneyOut).Select(Math.Abs)]);
            }

            if (amounts.Select(Math.Abs).Except(sums).Any())
            {
                return
                [
                    $"the rows do not add up to the total on line {line}. Unless that is a balance, a row is missing "
                        + "or misread.",
                ];
            }
        }

        return [];
    }

    private static (RunningSum In, RunningSum Out) Sum(DownloadLine[] lines) => (
        new(from line in lines where line.Amount > 0 select (line.Line, line.Amount!.Value)),
        new(from line in lines where line.Amount < 0 select (line.Line, -line.Amount!.Value)));
}
