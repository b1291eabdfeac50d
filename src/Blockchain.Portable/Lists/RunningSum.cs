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

    /// <summary>What the current total may be if it counts rows of the opposite sign: the net sum or the turnover.
    /// </summary>
    /// <param name="isAlone">False if the list has another total, so that this one may count only those rows.</param>
    public IEnumerable<decimal> CombinedWith(RunningSum opposite, bool isAlone) =>
        from sums in ((decimal Own, decimal Other)[])
            [(_above, opposite._above), (_section, opposite._section), (_all, opposite._all)]
        where sums.Other != 0
        let net = Math.Abs(sums.Own - sums.Other)
        from sum in (decimal[])[net, sums.Own + sums.Other, isAlone ? net : sums.Other]
        select sum;
}
