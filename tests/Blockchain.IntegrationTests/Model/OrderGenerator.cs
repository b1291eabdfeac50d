namespace Blockchain.IntegrationTests.Model;

/// <summary>Draws random orders that the model expects to have a given outcome.</summary>
internal sealed class OrderGenerator(Random random, Books books)
{
    private const decimal Cent = 0.01m;

    public T Pick<T>(IEnumerable<T> choices) => random.GetItems(choices.ToArray(), 1)[0];

    /// <summary>One order. A list also gets a new row, and a row that was paid before if the payer has one.</summary>
    public Order[] Draw(Route route, Outcome goal)
    {
        Order[] repeatable = [.. books.Paid.Where(paid => Carries(route, paid))];
        Order order = goal switch
        {
            Outcome.Paid => New(route),
            Outcome.Replayed => Pick(repeatable),
            Outcome.KeyInUse => Alter(Pick(repeatable)),
            Outcome.NoFunds => Overdraw(New(route)),
            _ => New(route) with { To = "nobody" },
        };
        if (!Teller.TakesLists(route))
        {
            return [order];
        }

        Order[] earlier = [.. repeatable.Where(paid => paid.From == order.From && paid.Key != order.Key)];
        Order[] rows =
        [
            order, New(order.From, Payee(order.From)) with { Key = NewKey(order.From, skip: 1) },
            .. earlier.Length == 0 ? [] : random.GetItems(earlier, 1),
        ];
        random.Shuffle(rows);
        return rows;
    }

    /// <summary>A transfer that its payer can afford.</summary>
    public Order NewTransfer()
    {
        string payer = Payer();
        return New(payer, Payee(payer));
    }

    private static bool Carries(Route route, Order order) => (route == Route.Admin) == (order.From == Books.Outside)
        && !(Teller.TakesLists(route) && order.To == Books.Outside);

    private Order New(Route route) =>
        route == Route.Admin ? New(Books.Outside, Pick(books.Balances.Keys))
        : !Teller.TakesLists(route) && random.Next(3) == 0 ? New(Payer(), Books.Outside)
        : NewTransfer();

    // At most a third of the balance, so that accounts do not run dry.
    private Order New(string from, string to) => new(
        from, to, Cent * random.Next(1, from == Books.Outside ? 1_000 : 2 + (int)(books.Balances[from] / Cent / 3)),
        NewKey(from));

    // Accounts use the same keys as each other, and the key of a refused order comes up again.
    private string NewKey(string payer, int skip = 0) => Enumerable.Range(1, int.MaxValue).Select(i => $"k{i}")
        .Where(key => !books.Paid.Exists(paid => paid.From == payer && paid.Key == key)).ElementAt(skip);

    private Order Alter(Order paid) => random.Next(2) == 0
        ? paid with { Amount = paid.Amount + Cent }
        : paid with { To = Pick(books.Balances.Keys.Except([paid.From, paid.To])) };

    private Order Overdraw(Order order) => order with { Amount = books.Balances[order.From] + Cent };

    private string Payer() => Pick(Deployment.Clients.OrderByDescending(name => books.Balances[name]).Take(2));

    private string Payee(string payer) => Pick(books.Balances.Keys.Except([payer]));
}
