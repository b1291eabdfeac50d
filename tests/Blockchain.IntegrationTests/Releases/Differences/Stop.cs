namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>A kind of input that a release booked and this version stops.</summary>
/// <param name="Kind">Its name in UPGRADING.md.</param>
/// <param name="WrongResult">What the release does with such input, for at least some of its authors.</param>
internal sealed record Stop(string Kind, string WrongResult)
{
    public static readonly Stop Unit =
        new("A unit after a whole amount", "pays 50.00 for 50 cents, or 5.00 for five dozen");

    public static readonly Stop Number = new("An amount with two readings", "pays 1.00 for 1 000");

    public static readonly Stop Directions = new("Rows in both directions", "books money that went the other way");

    public static readonly Stop Debits = new("Debits in a deposit list or an import", "credits money that went out");

    public static readonly Stop Failures = new("Failed or pending rows", "books a canceled order or a denied payment");

    public static readonly Stop Scale = new("A column of units or currencies", "books cents or dollars as euros");

    public static readonly Stop TwoBalances = new("Two balances", "opens the accounts with last year's balances");

    public static readonly Stop Namesakes = new("One display name twice", "gives one person two opening balances");

    public static readonly Stop OldDate = new("A date before 1970", "books a deposit in the year 26");

    public static readonly Stop ExactPayment =
        new("A retry after exactly its amount was sent", "collects dues that were paid by hand");

    public static readonly Stop CoveringPayment =
        new("A list's retry after enough was sent", "collects rows that one transfer has paid together");

    public static readonly Stop PartPayment =
        new("A `--strict` retry after anything was sent", "collects 30.00 of dues after 12.00 of them were paid");

    public static readonly Stop Overlap =
        new("A deposit that another list has", "credits a row twice that two downloads share");

    public static readonly Stop OwnNumbers =
        new("Numbers in a chosen account column", "debits the account that has a household's number");

    public static readonly Stop UnmatchedValue =
        new("A misspelled `--where` value", "leaves out the rows of a misspelled value");
}
