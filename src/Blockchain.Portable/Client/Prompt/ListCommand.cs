using Blockchain.Client.Application;
using Blockchain.Client.Csv;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Prompt;

/// <summary><c>pay</c> and <c>collect FILE</c>: grammar and handler. If any row is wrong, nothing is paid.
/// </summary>
/// <param name="listed">Told the payment keys before they are paid under; null for nobody.</param>
internal sealed class ListCommand(Operation op, Action<string>? notice, Action<HashSet<string>>? listed)
{
    private const int LongList = 1_000;

    // After a longer plan, the warnings above it are repeated.
    private const int RowsOnScreen = 15;

    public static readonly CommandSpec Spec = CommandSpec.WithOptions(
        "pay", [], "FILE.csv [--atomic] [--dry-run] [--strict] [--yes] [--allow-similar]",
        "pay a list of transfers", OrderSyntax.MemoOptions, Read,
        "The columns are to, amount, key and memo. --atomic pays all rows or none, --dry-run only checks, "
            + "--strict refuses a doubtful list, and --yes accepts it. --allow-similar pays rows whose keys resemble "
            + "earlier ones (17 and 0017, INV-1 and inv-1) without a warning. For a sheet with other headings, "
            + "--column ROLE=HEADING chooses a column, --where HEADING=VALUE keeps only some rows, --ignore HEADING "
            + "says that a column does not matter, and --key PREFIX derives the keys. A position such as #3 can "
            + "replace a heading. --sign positive or --sign negative keeps only such amounts, without their sign. "
            + "--strict-columns refuses any other unused column.") with
    {
        FileOptions = OptionsOf(isCollection: false),
    };

    public static OptionSet OptionsOf(bool isCollection) =>
        new([ListSyntax.Key, ListSyntax.Sign, .. ListSyntax.Repeatable],
            [.. FlagsOf(isCollection), ListSyntax.StrictColumns]);

    /// <summary>The part that runs where the user is: reads the file once, and asks about any warnings.</summary>
    /// <param name="run">Runs the command, in this process or in a running client.</param>
    /// <param name="dialog">Null if nobody is there to ask.</param>
    public static async Task<Reply> LoadAndRunAsync(
        Command.Pay pay, Func<Command.Pay, Task<Reply>> run, ListDialog? dialog, CancellationToken cancellation)
    {
        try
        {
            // Kept in the command, because a pipe cannot be read again if the command has to be retried.
            pay.Content ??= await Task.Run(() => ListFile.Read(pay.File), cancellation).WaitAsync(cancellation);
        }
        catch (InvalidDataException error)
        {
            return Unusable(pay, error);
        }

        if (dialog is null || pay.Yes)
        {
            return await run(pay);
        }

        (ListOptions options, string answers) = await dialog.ResolveAsync(
            pay.Options, chosen => TransferList.Parse(pay.Content, pay.IsCollection, chosen).Columns);
        pay = pay with { Options = options, Answers = answers };
        return await Confirmation.AskAsync(
            attendance => run(pay with { Attendance = attendance }), dialog, "pay anyway?");
    }

    /// <summary>Checks every row, and pays those that were not paid before.</summary>
    public async Task<Reply> PayAsync(Command.Pay pay, CancellationToken cancellation)
    {
        TransferList list;
        try
        {
            list = await TransferList.ReadAsync(
                op, pay.Content ?? ListFile.Read(pay.File), pay.IsCollection, pay.Options, pay.AllowSimilar);
        }
        catch (InvalidDataException error)
        {
            return Unusable(pay, error);
        }

        Wording wording = await op.Session.NamesAsync();
        BankWait wait = op.Wait(notice);
        BatchResult result = await op.Batches.RunAsync(OrderOf(pay, list), wait, cancellation);
        BatchPlan plan = result.Plan;
        string nothing = plan.Items.Any(item => item.IsReplay) ? "nothing new was paid." : "nothing was paid.";
        if (result.FaultOf(pay.File) is { } fault)
        {
            return Refuse([.. fault.Rows, $"{fault.Summary}: {nothing}"]);
        }

        if (result.Rejection is { } rejection)
        {
            return Replies.Of(rejection);
        }

        if (ActionOn(pay, list, plan) == QuestionAction.Stop)
        {
            return Refuse($"{pay.File} has warnings, which --strict does not accept: {nothing}");
        }

        if (result.IsUnconfirmed)
        {
            if (IsUnconfirmed(pay, list, plan))
            {
                Tell(ListReport.Render(plan, [], wording, pay).Lines);
                Tell(plan.Items.Count > RowsOnScreen ? plan.Warnings.Lines.Select(line => $"warning: {line}") : []);
            }

            Tell([Summary(plan)]);
            string advice = pay.Attendance == Attendance.Attended ? "" : " If these are the right accounts, add --yes.";
            return Confirmation.Needed($"{pay.File} was not confirmed; {nothing}{advice}");
        }

        if (result.IsPending)
        {
            return Reply.Error(
                ExitCode.Unreachable, "unreachable",
                $"{wait.Describe()}. The transfers of {pay.File} are stored, and complete when this client reaches "
                    + "the bank again. Repeat the command then to see their results; nothing is paid twice.");
        }

        return ListReport.Render(plan, [.. WarningsOf(pay, list, plan)], wording, pay);
    }

    // Here every warning is treated as a doubt.
    private static QuestionAction ActionOn(Command.Pay pay, TransferList list, BatchPlan plan)
    {
        bool mayAsk = !pay.IsScripted || plan.Warnings.Count > list.Unasked;
        return plan.Warnings.Count > 0 || pay.Doubt != null
            ? new QuestionPolicy(pay.Strict, mayAsk ? pay.Attendance : Attendance.Unattended).Action
            : QuestionAction.Proceed;
    }

    private static IEnumerable<string> WarningsOf(Command.Pay pay, TransferList list, BatchPlan plan) =>
        list.Notes.Concat(plan.Warnings.Lines).Append(pay.Doubt).OfType<string>();

    private static bool IsUnconfirmed(Command.Pay pay, TransferList list, BatchPlan plan) =>
        ActionOn(pay, list, plan) == QuestionAction.Ask
            || (pay.Attendance == Attendance.Unattended && list.HasDisplayNames && !pay.Yes);

    private BatchOrder OrderOf(Command.Pay pay, TransferList list) => new(list.Rows)
    {
        IsAtomic = pay.Atomic,
        IsCollection = pay.IsCollection,
        IsStrict = pay.Strict,
        DryRun = pay.DryRun,
        Lookalikes = new KeyLookalikes(FromCsv: true, Confirmed: pay.AllowSimilar),
        Warnings = list.Warnings,
        NeedsConfirmation = plan => ActionOn(pay, list, plan) == QuestionAction.Stop || IsUnconfirmed(pay, list, plan)
            || (pay.Attendance == Attendance.Attended && list.Columns.Remarks.Count > 0 && plan.Submitted.Any()),
        Checked = plan =>
        {
            if (pay.Attendance != Attendance.Confirmed)
            {
                Tell(WarningsOf(pay, list, plan).Select(warning => $"warning: {warning}"));
                Tell(list.Columns.RemarkLines);
            }
        },
        Paying = plan =>
        {
            if (plan.Unpaid.Count() >= LongList)
            {
                notice?.Invoke(Summary(plan));
            }

            listed?.Invoke([.. plan.Submitted.Select(item => item.Order.Key)]);
        },
    };

    private void Tell(IEnumerable<string> lines)
    {
        foreach (string line in lines)
        {
            notice?.Invoke(line);
        }
    }

    private static ReadResult Read(CommandWords words)
    {
        // "pay bob 5" and "pay 5 to bob" are transfers.
        Arguments either = ReadEitherForm(words);
        if (either.Values is [var first, var second, ..]
            && (second.Text.Any(char.IsAsciiDigit) || WordOrder.IsAmount(first))
            && !either.Values.Take(2).Any(word => word.Text.EndsWith(".csv", StringComparison.OrdinalIgnoreCase)))
        {
            return TransferCommand.Read(words);
        }

        return ReadList("pay", words);
    }

    /// <summary>Whether the words after <c>collect</c> are a file and options.</summary>
    public static bool NamesFile(CommandWords words) => ReadEitherForm(words).Values.Count == 1;

    private static string[] FlagsOf(bool isCollection) =>
        ["--allow-similar", .. isCollection ? [] : (string[])["--atomic"], "--dry-run", "--strict", "--yes"];

    private static Arguments ReadEitherForm(CommandWords words) =>
        ListSyntax.Read("pay", words, ["--key", "--memo"], ["--wait", .. FlagsOf(isCollection: false)]).Arguments;

    /// <param name="command">"pay" or "collect".</param>
    public static ReadResult ReadList(string command, CommandWords words)
    {
        bool isCollection = command == "collect";
        (Arguments arguments, ListOptions options) =
            ListSyntax.Read(command, words, [ListSyntax.Key], FlagsOf(isCollection));
        if ((arguments.Fault?.Message ?? ListSyntax.Check(options, TransferList.LayoutOf(isCollection))) is { } error)
        {
            return new ParseFault(error);
        }

        if (arguments.Has("--strict") && arguments.Has("--yes"))
        {
            return new ParseFault(
                $"{command}: --strict refuses a doubtful list and --yes accepts it. Give only one of them.");
        }

        if (arguments.Values is not [{ Text: { Length: > 0 } file }])
        {
            return new ParseFault(
                $"pay: name one file, in quotes if it has spaces. Usage: {Spec.Usage}, or pay TO AMOUNT [MEMO]");
        }

        return new Command.Pay(file, arguments.Has("--dry-run"))
        {
            Doubt = arguments.FindDoubt(amountAt: null),
            IsCollection = isCollection,
            Yes = arguments.Has("--yes"),
            Atomic = arguments.Has("--atomic"),
            Strict = arguments.Has("--strict"),
            AllowSimilar = arguments.Has("--allow-similar"),
            Options = options,
        };
    }

    private static Reply Unusable(Command.Pay pay, InvalidDataException error) =>
        error.InnerException is FileNotFoundException && ClientName.IsValid(pay.File) && !Path.HasExtension(pay.File)
            ? Refuse(
                $"the amount is missing: {NameOf(pay)} {pay.File} AMOUNT. There is no file named {pay.File} either.")
            : Refuse($"{pay.File} cannot be {(pay.IsCollection ? "collected" : "paid")}: {error.Message}");

    private static string NameOf(Command.Pay pay) => pay.IsCollection ? "collect" : "pay";

    private static string Summary(BatchPlan plan) =>
        $"transfers to pay: {plan.Unpaid.Count()}, total {BatchPlan.Total(plan.Unpaid)}";

    private static Reply Refuse(params string[] lines) => Replies.Error(ExitCode.Failed, "refused", lines);
}
