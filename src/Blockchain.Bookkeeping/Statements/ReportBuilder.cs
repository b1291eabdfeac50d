using System.Globalization;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>Builds the report of all accounts that were opened before a period's end.</summary>
/// <param name="count">How many blocks of the ledger count.</param>
public sealed class ReportBuilder(LedgerState ledger, long count, Period period)
    : PeriodReader(ledger, count, Enumerable.Range(1, ledger.Bookings.AccountsOpenedBefore(period.UntilMs)), period)
{
    private const string Transfer = "TRANSFER";
    private static readonly string[] Operations = ["OPEN", "DEPOSIT", "CORRECTION", "WITHDRAWAL", Transfer];

    private readonly Dictionary<int, Turnover> _accounts = [];
    private readonly Dictionary<string, Turnover> _operations = Operations.ToDictionary(x => x, _ => default(Turnover));
    private readonly long _latestMs = Math.Max(ledger.Bookings.LatestMs, ledger.Bookings.LatestPayerMs);
    private readonly FailedCollection[] _unpaid = [.. ledger.Collections.FindOpenAt(period.UntilMs, count)];

    /// <summary>The report.</summary>
    public Report Build()
    {
        decimal opening = Accounts.Sum(account => (decimal)OpeningOf(account));
        Turnover total = new(_accounts.Values.Sum(each => each.In), _accounts.Values.Sum(each => each.Out));
        decimal external = _operations.Where(each => each.Key != Transfer).Sum(each => each.Value.Net);
        Invariant.Holds(total.Net == external, "only money that enters or leaves the ledger changes the total");
        DateOnly latest = Period.Zone.DayOf(_latestMs);
        return new Report(
            LedgerId, Period.From, Period.To, Period.Zone.ToString(), [.. Accounts.Select(LineOf)],
            Text(opening), Text(total.In), Text(total.Out), Text(opening + total.Net),
            [.. Operations.Select(FlowOf)], IsFinal, Note)
        {
            ClosingDay = Period.To ?? (Period.From > latest ? Period.From.Value : latest),
            Unpaid = Array.ConvertAll(_unpaid, claim => new ReportClaim(
                claim.Index, NameOf(claim.Transfer.From), NameOf(claim.Transfer.To), $"{claim.Transfer.Amount}",
                claim.Transfer.Memo)),
        };
    }

    private protected override void Record(Posting posting, Block block, long index, long unixMs)
    {
        string operation = posting.Counterparty == Limits.Bank ? block.Operation : Transfer;
        _operations[operation] = _operations[operation].Plus(posting.Amount);
        _accounts[posting.Account] = _accounts.GetValueOrDefault(posting.Account).Plus(posting.Amount);
    }

    private static string Text(decimal minor) => (minor / 100).ToString("0.00", CultureInfo.InvariantCulture);

    private ReportLine LineOf(int account)
    {
        Turnover turnover = _accounts.GetValueOrDefault(account);
        return new ReportLine(
            account, NameOf(account), DisplayNameOf(account), Text(OpeningOf(account)), Text(turnover.In),
            Text(turnover.Out), Text(OpeningOf(account) + turnover.Net));
    }

    private ReportFlow FlowOf(string operation)
    {
        Turnover turnover = _operations[operation];
        return new ReportFlow(operation, Text(turnover.In), Text(turnover.Out), Text(turnover.Net));
    }

    // In minor units. Balances fit a long, but the same money can move any number of times.
    private readonly record struct Turnover(decimal In, decimal Out)
    {
        public decimal Net => In - Out;

        public Turnover Plus(Money amount) => new(In + Math.Max(amount.Minor, 0), Out - Math.Min(amount.Minor, 0));
    }
}
