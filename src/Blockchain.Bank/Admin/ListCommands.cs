using System.Globalization;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>The admin commands that take a CSV file, and their output.</summary>
internal static class ListCommands
{
    // Removing a row would change the derived keys of the account's other rows, which are booked by now.
    private const string HoldAdvice =
        "Leave held rows in the file. If one resembles an earlier deposit but is a further payment, repeat the command "
            + $"at a terminal, which asks about each row, or with {QuestionPolicy.SimilarOption} if all of them are.";

    public static AdminAction Import(ListRequest request) => async (bank, cancel) =>
    {
        (byte[] file, ListOptions options) =
            await request.LoadAsync((content, chosen) => MemberList.Parse(content, chosen).Columns, cancel);
        ImportBody body =
            new(file, request.IsDryRun, Confirm: request.OnQuestion == QuestionAction.Proceed) { Options = options };
        WriteAttempt attempt = request.Console.Attempt;
        if (request.IsAttended)
        {
            ImportDto plan = await ImportAsync(bank, body with { DryRun = true }, attempt, cancel);
            body = body with { Confirm = await request.ConfirmAsync(plan.Warnings, Table(plan), "import") };
        }

        ImportDto result = await ImportAsync(bank, body, attempt, cancel);
        Array.ForEach(result.Remarks, request.Console.Notices.WriteLine);
        int open = result.Rows.Count(row => row.Managed);
        return new(result,
        [
            .. Table(result),
            .. Messages(result.Notes, result.Warnings),
            request.IsDryRun ? DescribeDryRun("imported", result.Warnings, body.Confirm)
                : open == 0 ? "no account is left to claim"
                : $"{open} invitation{(open == 1 ? " is" : "s are")} in {result.Invitations}. Send each member their "
                    + "own, privately: whoever has it can claim the account. To run it in an unpacked archive, they "
                    + @"type ./ before it (on Windows, .\)."
                    + (result.Links is null ? null : $" Their links for a browser are in {result.Links}."),
        ])
        {
            ExitCode = result.Warnings is [] || body.Confirm ? ExitCode.Done : ExitCode.Failed,
        };
    };

    /// <summary>Has the bank check the whole list, then deposits its rows in batches.</summary>
    /// <param name="date">The value date of rows that have none.</param>
    public static AdminAction Deposit(
        ListRequest request, string? date, string? firstDay, string? total) => async (bank, cancel) =>
    {
        (byte[] file, ListOptions options) = await request.LoadAsync(
            (content, chosen) => AmountList.Parse(content, ListLayout.Deposits, chosen, ListLedger.Empty).Columns,
            cancel);
        bool allowSimilar = request.Arguments.Has(QuestionPolicy.SimilarOption);
        DepositListBody body = new(file, date, allowSimilar) { Options = options, FirstDay = firstDay };
        WriteAttempt attempt = request.Console.Attempt;
        bool isConfirmed = request.OnQuestion == QuestionAction.Proceed;
        if (request.IsAttended)
        {
            DepositListDto plan = await CheckAsync(body);
            isConfirmed = await request.ConfirmAsync(plan.Warnings, Table(plan), "deposit");
            body = body with { Accepted = await request.AcceptAsync(plan.Rows) };
        }

        body = body with { ExpectTotal = total };
        DepositListDto list = await CheckAsync(body);
        Array.ForEach(list.Remarks, request.Console.Notices.WriteLine);
        bool isAnswered = list.Warnings is [] || isConfirmed;
        list = request.IsDryRun ? list : await new DepositRun(bank, attempt, isConfirmed).BookAsync(body, list, cancel);
        string[] held = ListErrors.Held(list.Rows);
        return new(list,
        [
            .. list.Rows.Length == 0 ? ["no deposits"] : Table(list),
            .. Messages(list.Notes, list.Warnings),
            .. held is [] ? [] : held.Select(line => $"held: {line}").Append(HoldAdvice),
            .. request.IsDryRun ? [DescribeDryRun("deposited", list.Warnings, isConfirmed)] : (string[])[],
        ])
        {
            ExitCode = held is [] && isAnswered ? ExitCode.Done : ExitCode.Failed,
        };

        Task<DepositListDto> CheckAsync(DepositListBody asked) =>
            BookingCall.SendAsync(attempt, () => bank.CheckDepositsAsync(asked, cancel), advice: null, cancel);
    };

    private static string DescribeDryRun(string verb, string[] questions, bool isConfirmed) =>
        questions is [] || isConfirmed
            ? $"dry run: nothing was {verb}"
            : $"dry run: nothing was {verb}. Correct the list, or add --yes if it is right as it is read.";

    private static string[] Table(ImportDto result)
    {
        TextTable table = new(
            ">line", "name", "display name", ">balance", ">limit", "guardians", "allowance", "status");
        foreach (ImportRowDto row in result.Rows)
        {
            table.Add(
                $"{row.Line}", row.Name, row.DisplayName, row.Balance, row.CreditLimit,
                row.Threshold == 0 ? "" : $"{row.Threshold} of {string.Join(", ", row.Guardians)}",
                row.Collector is null ? "" : $"{row.Collector} {row.Allowance}", row.Status);
        }

        return [.. table.Lines(), .. Summary(result.Total, result.Rows.ToLookup(r => r.Status, r => r.Balance))];
    }

    private static string[] Table(DepositListDto list)
    {
        TextTable table = new(
            ">line", "to", ">amount", "key", "status", ">block",
            list.Rows.Any(row => row.Date is not null) ? "date" : "",
            list.Rows.Any(row => row.Memo.Length > 0) ? "memo" : "");
        foreach (DepositRowDto row in list.Rows)
        {
            table.Add(
                $"{row.Line}", row.Name, row.Amount, row.Key, row.Status, $"{row.Block}", row.Date ?? "", row.Memo);
        }

        return [.. table.Lines(), .. Summary(list.Total, list.Rows.ToLookup(row => row.Status, row => row.Amount))];
    }

    private static async Task<ImportDto> ImportAsync(
        IBankAdmin bank, ImportBody body, WriteAttempt attempt, CancellationToken cancel)
    {
        try
        {
            return await BookingCall.SendAsync(
                attempt, () => bank.ImportAsync(body, cancel), body.DryRun ? null : BookingCall.RepeatImport, cancel);
        }
        catch (CliException error) when (error.InnerException is ApiException { Status: >= 500 })
        {
            // Unlike that of a deposit, the dry run of an import has this exit code too.
            throw new CliException(ExitCode.Unreachable, error.Message, error) { StatesOutcome = true };
        }
    }

    private static IEnumerable<string> Summary(string total, ILookup<string, string> amountsByStatus)
    {
        yield return $"{total} in all: " + string.Join(", ", amountsByStatus.Select(all => $"{all.Count()} {all.Key}"));
        if (amountsByStatus.Count > 1)
        {
            yield return "by status: " + string.Join(", ", amountsByStatus.Select(all => FormattableString.Invariant(
                $"{all.Key} {all.Sum(amount => decimal.Parse(amount, CultureInfo.InvariantCulture)):0.00}")));
        }
    }

    private static IEnumerable<string> Messages(string[] notes, string[] warnings) =>
        notes.Select(note => $"note: {note}").Concat(warnings.Select(warning => $"warning: {warning}"));
}
