namespace Blockchain.Bookkeeping.Lists;

/// <summary>Adds up some rows of a list as far as each of its totals in turn.</summary>
public sealed class RunningSum
{
    private readonly (int Line, decimal Amount)[] _rows;
    private readonly decimal _all;
    private decimal _above;
    private decimal _section;

    /// <param name="rows">In the order of their lines.</param>
    public RunningSum(IEnumerable<(int Line, decimal Amount)> rows)
    {
        _rows = [.. rows];
        _all = _rows.Sum(row => row.Amount);
    }

    /// <summary>The number of rows above the current total.</summary>
    public int Count { get; private set; }

    /// <summary>What the current total may be, the likeliest first.</summary>
    public decimal[] Candidates => (Count, _section) switch
    {
        (0, _) => [_all],
        (_, 0) => [_above],
        _ => [_above, _section],
    };

    /// <summary>Moves on to the total on a line.</summary>
    public void Advance(int line)
    {
        for (_section = 0; Count < _rows.Length && _rows[Count].Line < line; Count++)
        {
            _section += _rows[Count].Amount;
        }

        _above += _section;
    }

    /// <summary>The sums of the rows above the current total, of its section and of the whole list.</summary>
    public decimal[] Sums => [_above, _section, _all];

    /// <summary>What the current total may be if it also counts rows of the opposite sign: the net sum or the turnover.
    /// </summary>
    public IEnumerable<decimal> CombinedWith(RunningSum opposite) => Sums.Zip(opposite.Sums)
        .Where(sums => sums.Second != 0)
        .SelectMany(sums => (decimal[])[sums.First - sums.Second, sums.First + sums.Second]);
}
