using System.Runtime.InteropServices;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>Builds the statements of existing accounts.</summary>
/// <param name="count">How many blocks of the ledger count.</param>
public sealed class StatementBuilder(LedgerState ledger, long count, IEnumerable<int> accounts, Period period)
    : PeriodReader(ledger, count, accounts, period)
{
    private readonly Dictionary<int, List<Entry>?> _entries = [];
    private readonly Dictionary<TransferId, long?> _correctedDeposits = [];

    /// <summary>Starts the statement of one account.</summary>
    public StatementBuilder(LedgerState ledger, long count, int account, Period period)
        : this(ledger, count, [account], period)
    {
    }

    /// <summary>The statement of the only account.</summary>
    public Statement Build() => Build(Accounts.Single());

    /// <summary>An account's statement, ordered by day and within a day by block.</summary>
    public Statement Build(int account)
    {
        long balance = OpeningOf(account);
        List<StatementEntry> entries = [];
        foreach (Entry entry in (_entries.GetValueOrDefault(account) ?? []).OrderBy(entry => entry.Day))
        {
            (_, Money amount, int other) = entry.Posting;
            balance += amount.Minor;
            entries.Add(new StatementEntry(
                Period.TimeOf(entry.UnixMs), entry.Index, entry.Operation, other == Limits.Bank ? null : NameOf(other),
                entry.Memo, amount.ToString(), new Money(balance).ToString())
            {
                Date = Period.Zone.Id is null ? null : entry.Day,
                ValueDate = entry.ValueDate,
                CorrectsBlock = entry.Corrects is { } deposit ? _correctedDeposits[deposit] : null,
                CounterpartyDisplayName = DisplayNameOf(other),
            });
        }

        return new Statement(
            LedgerId, account, NameOf(account), Period.From, Period.To, new Money(OpeningOf(account)).ToString(),
            entries, new Money(balance).ToString())
        {
            Final = IsFinal,
            Note = Note,
            TimeZone = Period.Zone.Id,
            DisplayName = DisplayNameOf(account),
        };
    }

    /// <inheritdoc/>
    public override void Complete(LedgerState ledger)
    {
        foreach (TransferId deposit in _correctedDeposits.Keys.ToArray())
        {
            _correctedDeposits[deposit] = ledger.TryFind(deposit, out long index, out _) ? index : null;
        }
    }

    private protected override void Record(Posting posting, Block block, long index, long unixMs)
    {
        TransferId? corrects = ((block as Block.Payment)?.Transfer.Terms as TransferTerms.Correction)?.Deposit;
        if (corrects is { } deposit)
        {
            _correctedDeposits[deposit] = null;
        }

        DateOnly? valueDate = ((block as OperatorBlock)?.Order as OperatorOrder.Deposit)?.ValueDate;
        string memo = block.Movement?.Transfer.Terms is Setting.EndClaim end
            ? $"{end.Amount} {(end.IsPaid ? "marked as paid" : "forgiven")}{(block.Memo is "" ? "" : ": ")}{block.Memo}"
            : block.Memo;
        (CollectionsMarshal.GetValueRefOrAddDefault(_entries, posting.Account, out _) ??= []).Add(new Entry(
            posting, index, unixMs, Period.Zone.DayOf(unixMs), block.Operation, memo, valueDate, corrects));
    }

    private readonly record struct Entry(
        Posting Posting, long Index, long UnixMs, DateOnly Day, string Operation, string Memo, DateOnly? ValueDate,
        TransferId? Corrects);
}
