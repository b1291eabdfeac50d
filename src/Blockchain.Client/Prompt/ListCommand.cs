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
internal sealed class ListCommand(ClientApplication app, Action<string>? notice, Action<HashSet<string>>? listed)
{
    public const string Question = "pay anyway? [y/N] ";

    private const string Unconfirmed = "unconfirmed";
    private const int LongList = 1_000;

    public static readonly CommandSpec Spec = CommandSpec.WithOptions(
        "pay", [], "FILE.csv [--atomic] [--dry-run] [--strict] [--yes] [--allow-similar]",
        "pay a list of transfers", Read,
        "The columns are to, amount, key and memo. --atomic pays all rows or none, --dry-run only checks, "
            + "--strict refuses a doubtful list, and --yes accepts it. --allow-similar pays rows whose keys resemble "
            + "earlier ones (17 and 0017, INV-1 and inv-1) without a warning.");

    public static readonly string[] Flags = ["--allow-similar", "--atomic", "--dry-run", "--strict", "--yes"];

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
            return await run(pay with { Warnings = OnWarning.Report });
        }

        Reply reply = await run(pay with { Warnings = OnWarning.Stop });
        return reply.Json is ProblemDto { Type: ProblemTypes.Prefix + Unconfirmed }
            && (await dialog.Ask(Question))?.Trim().ToLowerInvariant() is "y" or "yes"
                ? await run(pay with { Warnings = OnWarning.Confirmed })
                : reply;
    }

    public static Task<Reply> LoadAndRunAsync(
        Command.Pay pay, Func<Command.Pay, Task<Reply>> run, Func<Task<string?>>? ask, CancellationToken cancel) =>
        LoadAndRunAsync(pay, run, ask is null ? null : new ListDialog(_ => { }, _ => ask()), cancel);

    /// <summary>Checks every row, and pays those that were not paid before.</summary>
    public async Task<Reply> PayAsync(Command.Pay pay, CancellationToken cancellation)
    {
        TransferList list;
        try
        {
            list = TransferList.Parse(pay.Content ?? ListFile.Read(pay.File), pay.IsCollection);
        }
        catch (InvalidDataException error)
        {
            return Unusable(pay, error);
        }

        Wording wording = await app.Session.NamesAsync();
        BankWait wait = app.Wait(notice);
        BatchResult result = await app.Batches.RunAsync(OrderOf(pay, list), wait, cancellation);
        BatchPlan plan = result.Plan;
        string nothing = plan.Items.Any(item => item.IsReplay) ? "nothing new was paid." : "nothing was paid.";
        if (result.FaultOf(pay.File) is { } fault)
        {
            return Refuse([.. fault.Rows, $"{fault.Summary}: {nothing}"]);
        }

        if (pay.Strict && plan.Warnings.Count > 0)
        {
            return Refuse($"{pay.File} has warnings, which --strict does not accept: {nothing}");
        }

        if (result.IsUnconfirmed)
        {
            notice?.Invoke(Summary(plan));
            return Reply.Error(ExitCode.Failed, Unconfirmed, $"{pay.File} was not confirmed; {nothing}");
        }

        if (result.IsPending)
        {
            return Reply.Error(
                ExitCode.Unreachable, "unreachable",
                $"{wait.Describe()}. The transfers of {pay.File} are stored, and complete when this client reaches "
                    + "the bank again. Repeat the command then to see their results; nothing is paid twice.");
        }

        return result.Rejection is { } rejection
            ? Replies.Of(rejection)
            : ListReport.Render(plan, [.. list.Notes, .. plan.Warnings.Lines], wording, pay);
    }

    private BatchOrder OrderOf(Command.Pay pay, TransferList list) => new(list.Rows)
    {
        IsAtomic = pay.Atomic,
        IsCollection = pay.IsCollection,
        DryRun = pay.DryRun,
        Lookalikes = new KeyLookalikes(FromCsv: true, Confirmed: pay.AllowSimilar),
        Warnings = list.Warnings,
        NeedsConfirmation = plan => plan.Warnings.Count > 0 && (pay.Strict || pay.Warnings == OnWarning.Stop),
        Checked = plan =>
        {
            string[] warnings = pay.Warnings == OnWarning.Confirmed ? [] : [.. list.Notes, .. plan.Warnings.Lines];
            foreach (string warning in warnings)
            {
                notice?.Invoke($"warning: {warning}");
            }
        },
        Paying = plan =>
        {
            if (plan.Unpaid.Count() >= LongList)
            {
                notice?.Invoke(Summary(plan));
            }

            listed?.Invoke([.. plan.Unpaid.Select(item => item.Order.Key)]);
        },
    };

    private static ReadResult Read(CommandWords words)
    {
        // "pay bob 5" and "pay 5 to bob" are transfers.
        Arguments either = new("pay", words, ["--key", "--memo"], ["--wait", .. Flags]);
        if (either.Values is [var first, var second, ..]
            && (second.Text.Any(char.IsAsciiDigit) || WordOrder.IsAmount(first))
            && !either.Values.Take(2).Any(word => word.Text.EndsWith(".csv", StringComparison.OrdinalIgnoreCase)))
        {
            return TransferCommand.Read(words);
        }

        return ReadList("pay", words);
    }

    /// <summary>Whether the words after <c>collect</c> are a file and options.</summary>
    public static bool NamesFile(CommandWords words) =>
        new Arguments("collect", words, ["--key", "--memo"], ["--wait", .. Flags]).Values.Count == 1;

    /// <param name="command">"pay" or "collect".</param>
    public static ReadResult ReadList(string command, CommandWords words)
    {
        bool isCollection = command == "collect";
        Arguments arguments = new(command, words, [], isCollection ? [.. Flags.Except(["--atomic"])] : Flags);
        return arguments.Fault is { } fault ? fault
            : arguments.Has("--strict") && arguments.Has("--yes")
                ? new ParseFault(
                    $"{command}: --strict refuses a doubtful list and --yes accepts it. Give only one of them.")
            : arguments.Values is [{ Text: { Length: > 0 } file }]
                ? new Command.Pay(file, arguments.Has("--dry-run"))
                {
                    IsCollection = isCollection,
                    Yes = arguments.Has("--yes"),
                    Atomic = arguments.Has("--atomic"),
                    Strict = arguments.Has("--strict"),
                    AllowSimilar = arguments.Has("--allow-similar"),
                }
                : new ParseFault(
                    $"pay: name one file, in quotes if it has spaces. Usage: {Spec.Usage}, or pay TO AMOUNT [MEMO]");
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

/// <summary>What <c>pay</c> does with a list that has warnings.</summary>
internal enum OnWarning
{
    /// <summary>Print them and pay.</summary>
    Report,

    /// <summary>Print them and pay nothing, so that the user can be asked.</summary>
    Stop,

    /// <summary>Pay; the user has seen them.</summary>
    Confirmed,
}
