using Blockchain.Core.Ledger;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>Reads the postings of a period from the blocks in <see cref="Ranges"/>, in one pass for one account or for
/// all. <see cref="Add"/> does not read the ledger's state, so it can run off the event loop.</summary>
public abstract class PeriodReader
{
    private readonly Dictionary<int, long> _openings;
    private readonly BookingTimes _times;
    private readonly string[] _names;
    private readonly IReadOnlyDictionary<int, string> _displayNames;
    private readonly long _fromMs;
    private readonly long _untilMs;
    private readonly string? _notFinal;

    /// <param name="count">How many blocks of the ledger count.</param>
    /// <param name="accounts">The accounts whose postings are wanted.</param>
    private protected PeriodReader(LedgerState ledger, long count, IEnumerable<int> accounts, Period period)
    {
        (Period, _fromMs, _untilMs) = (period, period.FromMs, period.UntilMs);
        (LedgerId, _times) = (ledger.LedgerId.ToString(), ledger.Bookings.Times());
        _names = [.. ledger.Accounts.Select(each => each.Name)];
        _displayNames = ledger.Bookings.DisplayNamesBefore(_untilMs);
        (Ranges, Func<int, Money> earlier) = ledger.Bookings.Find(count, _fromMs, _untilMs);
        _openings = accounts.ToDictionary(account => account, account => earlier(account).Minor);
        Accounts = [.. _openings.Keys.Order()];
        Finality finality = new(ledger.Bookings, period, TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());
        Extent = $"up to block {count - 1}: {finality.Latest}.{finality.ClockWarning?.Insert(0, " Warning: ")}";
        (Caveat, PageCaveat, _notFinal) = (finality.Caveat, finality.PageCaveat, finality.Note);
    }

    /// <summary>The blocks to add, in ascending order.</summary>
    public IReadOnlyList<(long From, int Count)> Ranges { get; }

    /// <summary>The numbers of the accounts that are read, in ascending order.</summary>
    public IReadOnlyList<int> Accounts { get; }

    /// <summary>Says how far this copy of the ledger reaches.</summary>
    public string Extent { get; }

    /// <summary>What to tell the user if a period with an end is not final, or if a clock is wrong.</summary>
    public string? Caveat { get; }

    /// <inheritdoc cref="Finality.PageCaveat"/>
    public string? PageCaveat { get; }

    /// <summary>What the bank has not signed of the source, for the document's note; null for nothing.</summary>
    public string? SourceCaveat { get; init; }

    private protected Period Period { get; }

    private protected string LedgerId { get; }

    private protected bool IsFinal => _notFinal is null;

    /// <summary>The remark for the document itself; null for none.</summary>
    private protected string? Note => _notFinal is null ? SourceCaveat : _notFinal + SourceCaveat?.Insert(0, "; ");

    /// <summary>Adds one block of the ranges.</summary>
    public void Add(Block block, long index)
    {
        // The end of a claim moves no money, but both statements show it.
        IEnumerable<Posting> postings =
            block.Movement is ({ Terms: Setting.EndClaim { Payer: var payer }, From: var collector }, Outcome.Success)
                ? [new Posting(payer, Money.Zero, collector), new Posting(collector, Money.Zero, payer)]
                : block.Postings.Where(each => each.Amount != Money.Zero);
        foreach (Posting posting in postings)
        {
            if (!_openings.ContainsKey(posting.Account))
            {
                continue;
            }

            long time = _times.Of(block, index);
            if (time < _fromMs)
            {
                _openings[posting.Account] += posting.Amount.Minor;
            }
            else if (Period.To is null || time < _untilMs)
            {
                Record(posting, block, index, time);
            }
        }
    }

    /// <summary>Looks up what the added blocks refer to. Call it once they have all been added.</summary>
    public virtual void Complete(LedgerState ledger)
    {
    }

    /// <summary>Receives each posting that is booked in the period, in chain order.</summary>
    private protected abstract void Record(Posting posting, Block block, long index, long unixMs);

    private protected long OpeningOf(int account) => _openings[account];

    private protected string NameOf(int account) => _names[account - 1];

    // A later change of name must not change a final statement.
    private protected string? DisplayNameOf(int account) =>
        _displayNames.GetValueOrDefault(account) is { Length: > 0 } name ? name : null;
}
