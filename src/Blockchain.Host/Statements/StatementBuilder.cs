using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Host.Http;

namespace Blockchain.Host.Statements;

/// <summary>Builds a statement from the blocks in <see cref="Ranges"/>. Only the constructor reads the ledger's state,
/// so the blocks can be added off the event loop.</summary>
public sealed class StatementBuilder
{
    private readonly List<(long Ms, long Index, string Operation, string Memo, Posting Posting)> _entries = [];
    private readonly BookingTimes _times;
    private readonly string[] _names;
    private readonly string _ledger;
    private readonly int _account;
    private readonly Period _period;
    private readonly Finality _finality;
    private long _opening;

    /// <summary>Starts a statement of an existing account.</summary>
    /// <param name="count">How many blocks of the ledger count.</param>
    public StatementBuilder(LedgerState ledger, long count, int account, Period period)
    {
        (_account, _period, _ledger, _times) = (account, period, ledger.LedgerId.ToString(), ledger.Bookings.Times());
        _names = [.. ledger.Accounts.Select(each => each.Name)];
        (Ranges, Money earlier) = ledger.Bookings.Find(account, count, period.FromMs, period.UntilMs);
        _opening = earlier.Minor;
        _finality = new Finality(ledger.Bookings, period, TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());
        Extent = $"up to block {count - 1}: {_finality.Latest}.{_finality.ClockWarning?.Insert(0, " Warning: ")}";
        Caveat = _finality.Caveat;
    }

    /// <summary>The blocks to add, in ascending order.</summary>
    public IReadOnlyList<(long From, int Count)> Ranges { get; }

    /// <summary>Says how far this copy of the ledger reaches.</summary>
    public string Extent { get; }

    /// <summary>What to tell the user if a period with an end is not final, or if a clock is wrong.</summary>
    public string? Caveat { get; }

    /// <summary>Adds one block of the ranges.</summary>
    public void Add(Block block, long index)
    {
        foreach (Posting posting in block.Postings)
        {
            if (posting.Account != _account || posting.Amount == Money.Zero)
            {
                continue;
            }

            long time = _times.Of(block, index);
            if (time < _period.FromMs)
            {
                _opening += posting.Amount.Minor;
            }
            else if (_period.To is null || time < _period.UntilMs)
            {
                _entries.Add((time, index, block.Operation, block.Memo, posting));
            }
        }
    }

    /// <summary>The statement, ordered by day and within a day by block.</summary>
    public Statement Build()
    {
        long balance = _opening;
        List<StatementEntry> entries = new(_entries.Count);
        foreach ((long ms, long index, string operation, string memo, Posting posting) in
            _entries.OrderBy(entry => Period.TimeOf(entry.Ms).Date))
        {
            balance += posting.Amount.Minor;
            entries.Add(new StatementEntry(
                Period.TimeOf(ms), index, operation,
                posting.Counterparty == Limits.Bank ? null : _names[posting.Counterparty - 1], memo,
                posting.Amount.ToString(), new Money(balance).ToString()));
        }

        return new Statement(
            _ledger, _account, _names[_account - 1], _period.From, _period.To, new Money(_opening).ToString(), entries,
            new Money(balance).ToString())
        {
            Final = _finality.Note is null,
            Note = _finality.Note,
        };
    }
}
