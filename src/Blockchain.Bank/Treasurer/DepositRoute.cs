using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Treasurer;

/// <summary>One deposit by hand. A confirmation books only if it has answered every doubt that there is now.</summary>
internal sealed class DepositRoute(AdminLink link, DownloadMemory memory, TreasurerLog log)
{
    public Task<OrderAnswer> DepositAsync(DepositOrder order, CancellationToken cancellationToken) => link.RunAsync(
        async bank =>
        {
            if (order.Kind is not (null or PageKeys.Cash or PageKeys.Transfer))
            {
                throw AdminLink.Refuse("say whether it was cash or a transfer.");
            }

            // The page asks about a twin itself, in its own words.
            DepositBody body = new(order.Account, order.Amount, order.Memo, PageKeys.OfHand(order.Kind, order.Id))
            {
                Date = order.Date,
                AllowSimilar = true,
            };
            BookingDto plan = await bank.Admin.DepositAsync(body with { DryRun = true }, bank.Stopping);
            FieldText.ParseAmount(order.Amount, out Money amount);
            MoneyBook book = await bank.Page.GetMoneyOfAsync(plan.Id, bank.Stopping);
            string[] questions = plan.Block is not null ? []
                : [.. FindTwin(book, order, plan.Name, MoneyBooks.ValueOf(amount)), .. FindOpening(book, order, plan)];
            if (plan.Block is not null || order.Reviewed is null || questions.Except(order.Reviewed).Any())
            {
                return new OrderAnswer(plan, questions, IsDone: plan.Block is not null);
            }

            log.Did($"is depositing {amount} for {plan.Name}, with the key {body.Key}");
            return new OrderAnswer(await bank.Admin.DepositAsync(body, bank.Stopping), [], IsDone: true);
        },
        cancellationToken);

    private IEnumerable<string> FindOpening(MoneyBook book, DepositOrder order, BookingDto plan) =>
        from account in book.Accounts
        where account.Name == plan.Name
        let first = memory.Read().FirstDays?.FirstOrDefault(each => each.Imported == account.Imported)?.Day
            ?? account.Imported
        where Bookkeeper.ReadDate(order.Date) < first
        select $"The opening balances may include money from before {first:O}.";

    private static string[] FindTwin(MoneyBook book, DepositOrder order, string account, decimal amount)
    {
        DateOnly date = Bookkeeper.ReadDate(order.Date)!.Value;
        return
        [
            .. book.Deposits.Where(each => (each.Account, each.Net) == (account, amount) && MayBeSameKind(each.Key)
                    && (each.Date is null ? each.Booked.AddDays(DepositCheck.MaxDaysAhead) >= date : each.Date == date))
                .TakeLast(1).Select(each => FormattableString.Invariant($"{account} already has a deposit of {amount} ")
                    + (each.Date is null ? $"booked on {each.Booked:O}." : $"with the date {date:O}.")),
        ];

        bool MayBeSameKind(string key) => order.Kind == PageKeys.Cash
            ? !PageKeys.Is(key, PageKeys.Transfer) && PageKeys.RowOf(key) is null
            : !PageKeys.Is(key, PageKeys.Cash);
    }
}
