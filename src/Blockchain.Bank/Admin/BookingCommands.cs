using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>The grammar and output of the admin commands that are recorded in the chain.</summary>
internal static class BookingCommands
{
    private const string Yes = QuestionPolicy.YesOption;
    private const string DryRun = "--dry-run";
    private const string AllowSimilar = QuestionPolicy.SimilarOption;
    private const string Strict = QuestionPolicy.StrictOption;

    private static readonly AdminParameter NeverAsk = new(Strict, "Never ask, even at a terminal.");

    private static readonly AdminParameter[] AnyBooking =
    [
        new(DryRun, "Show what would be booked, and change nothing."),
        new(Yes, "Accept the input as it is read. It books no held row."),
        NeverAsk,
    ];

    private static readonly AdminParameter[] AnyList =
    [
        new("--column ROLE=HEADING", "Use this column for a role; repeatable. A position such as #3 can be a HEADING."),
        new("--where HEADING=VALUE", "Keep only the file's rows that have this value; repeatable."),
        new("--sign positive|negative", "Keep only the rows whose amount has this sign. An import keeps the minus "
            + "sign of a negative amount, but a deposit drops it."),
        new("--ignore HEADING", "Disregard this column of the file; repeatable."),
        new("--strict-columns", "Refuse a file with an unused column that --ignore does not name."),
        new($"{ListSyntax.Encoding} NAME", "The encoding of a file that is not UTF-8, such as windows-1252."),
    ];

    private static readonly AdminParameter[] AnyDeposit =
    [
        new("--date DATE", "Value date of the deposit, or of the file's rows that have none."),
        new($"{ListSyntax.DateOrder} dmy|mdy|ymd", "The order of day, month and year in --date and in the file's "
            + "dates. With this option, a year may have two digits."),
        new($"{ExpectedTotal.Option} AMOUNT", "Book nothing unless all balances would then add up to this."),
        new(AllowSimilar, "Book deposits that resemble earlier ones, by their dates or their keys."),
        .. AnyBooking,
    ];

    private static readonly AdminParameter[] SingleDeposit =
    [
        AdminParameter.Account,
        new("AMOUNT", "The amount to credit, such as 12.50."),
        new("[MEMO]", "Text to record with the deposit."),
        new("--memo TEXT", "Memo of a single deposit, in place of MEMO."),
        new("--key KEY", "Idempotency key of a single deposit, which makes it safe to repeat."),
        .. AnyDeposit,
    ];

    private static readonly AdminParameter[] DepositList =
    [
        new("FILE.csv", $"A list of deposits. {ListLayout.Deposits.Rule}"),
        new("--key PREFIX", "Derive idempotency keys from this prefix, for a file that has none."),
        new($"{OverlapHolds.FirstDayOption} DATE", "The first day whose money the opening balances do not include. "
            + "Without it, a row is held unless it is dated after their import."),
        .. AnyDeposit,
        .. AnyList,
    ];

    private static readonly AdminParameter[] ImportList =
    [
        new("FILE.csv", $"A list of members. {ListLayout.Members.Rule}"),
        .. AnyBooking,
        .. AnyList,
    ];

    private static readonly AdminParameter[] Closing =
    [
        AdminParameter.Account,
        NeverAsk,
        new(Yes, "Close it even if that leaves a collection unpaid or an account unguarded."),
    ];

    public static IReadOnlyList<AdminCommand> All { get; } =
    [
        new("import", ImportList, "members.csv --dry-run",
            "Opens an account for each member in a list, and writes their invitations.", Import)
        {
            Effect = AdminEffect.SeveralSteps,
            Timeout = TimeSpan.FromMinutes(5),
        },
        new("deposit", SingleDeposit, "bob 50 dues --key slip-17",
            "Credits an account, or those in a list, at most once per KEY.", Deposit)
        {
            Effect = AdminEffect.SeveralSteps,
            OtherForm = DepositList,
        },
        new("limit", [AdminParameter.Account, new("AMOUNT", "The credit limit; 0 for none.")], "bob 100",
            "Sets an account's credit limit to AMOUNT.", Limit),
        new("close", Closing, "bob", "Permanently closes an account whose balance is zero.", Close)
        {
            Effect = AdminEffect.SeveralSteps,
        },
        new("upgrade", [], "", "Upgrades an older ledger now, instead of at the bank's first write.", Upgrade),
    ];

    public static string Place(BookingDto result) => result.Block is { } index ? $"block {index}" : "unchanged";

    private static AdminAction? Import(AdminLine line)
    {
        (Arguments arguments, ListOptions options) = line.ReadList();
        ThrowIfInvalid(arguments.Fault?.Message ?? ListSyntax.Check(options, ListLayout.Members)
            ?? ListSyntax.CheckEncoding(arguments));
        return arguments.Values is [{ Text: { Length: > 0 } file }]
            ? ListCommands.Import(new ListRequest(file, options, arguments, line.Console))
            : null;
    }

    private static AdminAction? Deposit(AdminLine line)
    {
        (Arguments arguments, ListOptions options) = line.ReadList(DepositList);
        if (line.ReadList().Arguments.Values is [var first, var second, ..])
        {
            bool hasListOptions = options with { KeyPrefix = null, DateOrder = null } != ListOptions.None;
            ThrowIfInvalid(hasListOptions && arguments.Fault is null
                ? $"deposit: unexpected '{FieldText.Excerpt(second.Text)}' after '{FieldText.Excerpt(first.Text)}'. "
                    + "With the options of a list, such as --column or --where, give only a file. Write amounts "
                    + "without spaces, and put other values in quotes."
                : null);
            arguments = line.Read(SingleDeposit);
        }

        string? order = arguments[ListSyntax.DateOrder];
        ThrowIfInvalid(arguments.Fault?.Message ?? CellDate.CheckOrder(order));
        ThrowIfInvalid(CellDate.Parse(arguments["--date"] ?? "", CellDate.StyleOf(order, []), out DateOnly? day));
        string? date = day is null ? arguments["--date"] : $"{day:O}";
        string? total = arguments[ExpectedTotal.Option];
        ThrowIfInvalid(total is null ? null : MemberCells.ReadTotal(total, out _));
        if (arguments.Values is [var name, var text, ..])
        {
            return DepositCommand.Create(arguments, name, text, date, line.Console);
        }

        // Without its amount, the name of an account is not taken for a missing file.
        if (arguments.Values is not [{ Text: { Length: > 0 } file }]
            || (!File.Exists(file) && !Path.HasExtension(file) && ClientName.IsValid(file)))
        {
            return null;
        }

        ThrowIfInvalid(ListSyntax.Check(options, ListLayout.Deposits) ?? ListSyntax.CheckEncoding(arguments));
        string? firstDay = arguments[OverlapHolds.FirstDayOption];
        ThrowIfInvalid(CellDate.Parse(firstDay ?? "", out _));
        return ListCommands.Deposit(new ListRequest(file, options, arguments, line.Console), date, firstDay, total);
    }

    private static AdminAction? Limit(AdminLine line)
    {
        Arguments arguments = line.Read();
        if (arguments.Values is not [var name, var amount])
        {
            return null;
        }

        ThrowIfInvalid(FieldText.ParseAmount(amount.Text, out _, allowZero: true));
        return async (bank, cancel) =>
        {
            BookingDto result = await bank.SetLimitAsync(new(name.Text, amount.Text), cancel);
            return new(
                result, $"{result.Name} has a credit limit of {result.CreditLimit}   {Place(result)}",
                $"balance {result.Balance}");
        };
    }

    private static AdminAction? Close(AdminLine line)
    {
        Arguments arguments = line.Read();
        return arguments.Values is [var name]
            ? CloseCommand.Create(
                new(name.Text, arguments.Has(Yes)), line.Console.ActionFor(arguments, Yes), line.Console)
            : null;
    }

    private static AdminAction? Upgrade(AdminLine line) => line.Read().Values is not [] ? null : async (bank, cancel) =>
    {
        UpgradeDto result = await bank.UpgradeAsync(cancel);
        return new(result, $"the ledger is {(result.Changed ? "now" : "already")} up to date");
    };

    public static void ThrowIfInvalid(string? error)
    {
        if (error is not null)
        {
            throw new CliException(ExitCode.Usage, error);
        }
    }
}
