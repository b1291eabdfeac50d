namespace Blockchain.Host.Csv;

/// <summary>Adds up some rows of a list as far as each of its totals in turn.</summary>
internal sealed class RunningSum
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

    /// <summary>What the current total may be if it counts rows of the opposite sign: the net sum, the turnover, or
    /// the sum of those rows alone.</summary>
    public IEnumerable<decimal> CombinedWith(RunningSum opposite) =>
        from sums in ((decimal Own, decimal Other)[])
            [(_above, opposite._above), (_section, opposite._section), (_all, opposite._all)]
        where sums.Other != 0
        from sum in (decimal[])[Math.Abs(sums.Own - sums.Other), sums.Own + sums.Other, sums.Other]
        select sum;
}
