using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Pay a list.</summary>
/// <param name="DryRun">Only check it, and show what would be paid.</param>
public sealed record PayList(string File, bool DryRun) : Command
{
    /// <summary>Have the ledger pay all rows or none.</summary>
    public bool Atomic { get; init; }

    /// <summary>Accept the list as it is read. Held rows stay held.</summary>
    public bool Yes { get; init; }

    /// <summary>Treat a key as new although it may be a used one that a spreadsheet has reformatted.</summary>
    public bool AllowSimilar { get; init; }

    /// <summary>Never ask.</summary>
    public bool Strict { get; init; }

    /// <summary>Whether it is <c>collect FILE</c>.</summary>
    public bool IsCollection { get; init; }

    /// <summary>The value of <c>--encoding</c>; null for UTF-8.</summary>
    public string? Encoding { get; init; }

    /// <summary>The file as UTF-8, once it has been read.</summary>
    public byte[]? Content { get; set; }

    public ListOptions Options { get; init; } = ListOptions.None;

    /// <summary>The options that the user chose when asked, as text to append to the command.</summary>
    public string Answers { get; init; } = string.Empty;

    public override Requirement Requirement => Requirement.List.OrDryRun(DryRun);

    internal override Task<Reply> RunAsync(CommandContext context) =>
        new ListCommand(context.Op, context.Notice, context.Listed).PayAsync(this, context.Cancellation);
}

/// <summary><c>pay</c> and <c>collect FILE</c>: grammar and handler. If any row is wrong, nothing is paid.
/// </summary>
/// <param name="listed">Told the payment keys before they are paid under; null for nobody.</param>
internal sealed class ListCommand(Operation op, Action<string>? notice, Action<HashSet<string>>? listed)
{
    private const int LongList = 1_000;
    private const string Remedy = "Correct it, or add --yes if it is right as it is read.";

    public static readonly CommandSpec Spec = CommandSpec.WithOptions(
        "pay", [], "FILE.csv [--atomic] [--dry-run] [--strict] [--yes] [--allow-similar]",
        "pay a list of transfers", OrderSyntax.MemoOptions, Read,
        "The columns are to, amount, key and memo. --atomic pays all rows or none, --dry-run only checks, "
            + "--yes accepts the list as it is read, and --strict never asks. --allow-similar pays rows whose keys "
            + "resemble earlier ones (17 and 0017, INV-1 and inv-1). For a sheet with other headings, "
            + "--column ROLE=HEADING chooses a column, --where HEADING=VALUE keeps only some rows, --ignore HEADING "
            + "says that a column does not matter, and --key PREFIX derives the keys. A position such as #3 can "
            + "replace a heading. --sign positive or --sign negative keeps only such amounts, without their sign. "
            + "--strict-columns refuses any other unused column. --encoding NAME reads a file that is not UTF-8.") with
    {
        FileOptions = OptionsOf(isCollection: false),
    };

    public static OptionSet OptionsOf(bool isCollection) =>
        new([ListSyntax.Key, ListSyntax.Sign, ListSyntax.Encoding, .. ListSyntax.Repeatable],
            [.. FlagsOf(isCollection), ListSyntax.StrictColumns]);

    /// <summary>The part that runs where the user is: reads the file once, and asks any questions.</summary>
    /// <param name="run">Runs the command, in this process or in a running client.</param>
    /// <param name="dialog">Null if nobody is there to ask.</param>
    public static async Task<Reply> LoadAndRunAsync(
        PayList pay, Func<PayList, Task<Reply>> run, ListDialog? dialog, CancellationToken cancellation)
    {
        try
        {
            // Kept in the command, because a pipe cannot be read again if the command has to be retried.
            pay.Content ??= await Task.Run(() => Load(pay), cancellation).WaitAsync(cancellation);
        }
        catch (InvalidDataException error)
        {
            return Unusable(pay, error);
        }

        if (dialog is null || pay.Yes || pay.Strict)
        {
            return await run(pay);
        }

        (ListOptions options, string answers) = await dialog.ResolveAsync(
            pay.Options, chosen => TransferList.Parse(pay.Content, pay.IsCollection, chosen).Columns);
        pay = pay with { Options = options, Answers = answers };
        return await Confirmation.AskAsync(
            attendance => run(pay with { Attendance = attendance }), dialog, $"{NameOf(pay)} anyway?");
    }

    /// <summary>Checks every row, and pays those that were not paid before.</summary>
    public async Task<Reply> PayAsync(PayList pay, CancellationToken cancellation)
    {
        TransferList list;
        try
        {
            list = await TransferList.ReadAsync(
                op, pay.Content ?? Load(pay), pay.IsCollection, pay.Options, pay.AllowSimilar);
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
        if (!result.IsUnconfirmed && pay.Attendance != Attendance.Confirmed)
        {
            Tell(Warnings(pay, plan));
        }

        if (result.FaultOf(pay.File) is { } fault)
        {
            return Refuse([.. fault.Rows, $"{fault.Summary}: {nothing}"]);
        }

        if (result.Rejection is { } rejection)
        {
            return Replies.Of(rejection);
        }

        if (result.IsUnconfirmed)
        {
            Tell(ListReport.Render(plan, [], wording, pay).Lines);
            if (ActionOf(pay) == QuestionAction.Stop)
            {
                return Refuse([.. QuestionsOf(pay, plan), $"{pay.File} is ambiguous: {nothing} {Remedy}"]);
            }

            Tell([.. Warnings(pay, plan), Summary(plan), .. ListReport.DescribeAnswer(plan, QuestionAction.Ask)]);
            return Confirmation.Needed($"{pay.File} was not confirmed; {nothing}");
        }

        if (result.IsPending)
        {
            return Reply.Error(
                ExitCode.Unreachable, "unreachable",
                $"{wait.Describe()}. The transfers of {pay.File} are stored, and complete when this client reaches "
                    + "the bank again. Repeat the command then to see their results; nothing is paid twice.");
        }

        Reply reply = ListReport.Render(plan, [.. NotesOf(list, plan), .. QuestionsOf(pay, plan)], wording, pay);
        return pay.DryRun && !pay.Yes && QuestionsOf(pay, plan).Any()
            ? reply with { Exit = ExitCode.Failed, Lines = [.. reply.Lines, $"{pay.File} is ambiguous. {Remedy}"] }
            : reply;
    }

    private static byte[] Load(PayList pay) => ListText.ToUtf8(ListFile.Read(pay.File), pay.Encoding);

    private static QuestionAction ActionOf(PayList pay) =>
        new QuestionPolicy(pay.Strict, pay.Yes ? Attendance.Confirmed : pay.Attendance).Action;

    private static IEnumerable<string> QuestionsOf(PayList pay, BatchPlan plan) =>
        plan.Questions.Lines.Append(pay.Doubt).OfType<string>();

    private static IEnumerable<string> Warnings(PayList pay, BatchPlan plan) =>
        QuestionsOf(pay, plan).Select(question => $"warning: {question}");

    private static IEnumerable<string> NotesOf(TransferList list, BatchPlan plan) =>
        list.Notes.Concat(plan.Notes.Lines);

    private BatchOrder OrderOf(PayList pay, TransferList list) => new(list.Rows)
    {
        IsAtomic = pay.Atomic,
        IsCollection = pay.IsCollection,

        // Only a person who has seen the held rows releases them.
        IsStrict = pay.Attendance != Attendance.Confirmed,
        DryRun = pay.DryRun,
        Lookalikes = new KeyLookalikes(FromCsv: true, Confirmed: pay.AllowSimilar),
        Questions = list.Questions,
        NeedsConfirmation = plan => ActionOf(pay) != QuestionAction.Proceed
            && (QuestionsOf(pay, plan).Any() || ListReport.DescribeAnswer(plan, ActionOf(pay)) is [_, ..]),
        Checked = plan =>
        {
            if (pay.Attendance != Attendance.Confirmed)
            {
                Tell([.. NotesOf(list, plan).Select(note => $"note: {note}"), .. list.Columns.RemarkLines]);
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
        if ((arguments.Fault?.Message ?? ListSyntax.Check(options, TransferList.LayoutOf(isCollection))
            ?? ListSyntax.CheckEncoding(arguments)) is { } error)
        {
            return new ParseFault(error);
        }

        if (arguments.Values is not [{ Text: { Length: > 0 } file }])
        {
            return new ParseFault(
                $"pay: name one file, in quotes if it has spaces. Usage: {Spec.Usage}, or pay TO AMOUNT [MEMO]");
        }

        return new PayList(file, arguments.Has("--dry-run"))
        {
            Doubt = arguments.FindDoubt(amountAt: null),
            IsCollection = isCollection,
            Yes = arguments.Has("--yes"),
            Atomic = arguments.Has("--atomic"),
            Strict = arguments.Has("--strict"),
            AllowSimilar = arguments.Has("--allow-similar"),
            Options = options,
            Encoding = arguments[ListSyntax.Encoding],
        };
    }

    private static Reply Unusable(PayList pay, InvalidDataException error) =>
        error.InnerException is FileNotFoundException && ClientName.IsValid(pay.File) && !Path.HasExtension(pay.File)
            ? Refuse(
                $"the amount is missing: {NameOf(pay)} {pay.File} AMOUNT. There is no file named {pay.File} either.")
            : Refuse($"{pay.File} cannot be {(pay.IsCollection ? "collected" : "paid")}: {error.Message}");

    private static string NameOf(PayList pay) => pay.IsCollection ? "collect" : "pay";

    private static string Summary(BatchPlan plan) =>
        $"transfers to pay: {plan.Unpaid.Count()}, total {BatchPlan.Total(plan.Unpaid)}";

    private static Reply Refuse(params string[] lines) => Replies.Error(ExitCode.Failed, "refused", lines);
}
