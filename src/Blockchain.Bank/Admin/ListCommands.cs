using System.Globalization;
using Blockchain.Commands;
using Blockchain.Host;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>The admin commands that take a CSV file, and their output.</summary>
internal static class ListCommands
{
    public static AdminAction Import(ListRequest request) => async (bank, cancel) =>
    {
        (byte[] file, ListOptions? options) =
            await request.LoadAsync((content, chosen) => MemberList.Parse(content, chosen).Columns, cancel);
        ImportBody body = new(file, request.IsDryRun, request.IsConfirmed) { Options = options };
        WriteAttempt attempt = request.Console.Attempt;
        ImportDto result =
            await ImportAsync(bank, request.ReviewsFirst ? body with { DryRun = true } : body, attempt, cancel);
        await request.ReviewAsync(
            result.Remarks, result.Doubts, result.Warnings, result.Rows.Select(row => row.Status), () => Table(result),
            "import");
        if (request.ReviewsFirst)
        {
            result = await ImportAsync(bank, body, attempt, cancel);
        }

        int open = result.Rows.Count(row => row.Managed);
        return new(result with { Warnings = [.. result.Warnings, .. result.Doubts ?? []] },
        [
            .. Table(result),
            .. Messages(result.Notes, result.Warnings),
            request.IsDryRun ? "dry run: nothing was imported"
                : open == 0 ? "no account is left to claim"
                : $"{open} invitation{(open == 1 ? " is" : "s are")} in {result.Invitations}. Send each member their "
                    + "own, privately: whoever has it can claim the account. To run it in an unpacked archive, they "
                    + @"type ./ before it (on Windows, .\)."
                    + (result.Links is null ? null : $" Their links for a browser are in {result.Links}."),
        ]);
    };

    /// <summary>Has the bank check the whole list, then deposits its rows in batches.</summary>
    /// <param name="date">The value date of rows that have none.</param>
    public static AdminAction Deposit(
        ListRequest request, string? date, bool allowSimilar, bool isStrict, string? total) => async (bank, cancel) =>
    {
        (byte[] file, ListOptions? options) = await request.LoadAsync(
            (content, chosen) => AmountList.Parse(content, ListLayout.Deposits, chosen, ListLedger.Empty).Columns,
            cancel);
        DepositListBody body =
            new(file, date, allowSimilar) { Options = options, Strict = isStrict, ExpectTotal = total };
        WriteAttempt attempt = request.Console.Attempt;
        DepositListDto list = await ListRequest.SendAsync(
            attempt, options is not null || total is not null, () => bank.CheckDepositsAsync(body, cancel), null,
            cancel);
        await request.ReviewAsync(
            list.Remarks, list.Doubts, list.Warnings, list.Rows.Select(row => row.Status), () => Table(list),
            "deposit");
        if (!request.IsDryRun)
        {
            list = await new DepositSender(bank, attempt, request.IsConfirmed, isStrict).SendAsync(list, cancel);
        }

        return new(list with { Warnings = [.. list.Warnings, .. list.Doubts ?? []] },
        [
            .. list.Rows.Length == 0 ? ["no deposits"] : Table(list),
            .. Messages(list.Notes, list.Warnings),
            .. request.IsDryRun ? ["dry run: nothing was deposited"] : (string[])[],
        ]);
    };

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
        IBankControl bank, ImportBody body, WriteAttempt attempt, CancellationToken cancel)
    {
        try
        {
            return await ListRequest.SendAsync(
                attempt, body.Options is not null, () => bank.ImportAsync(body, cancel),
                body.DryRun ? null : BookingCall.RepeatImport, cancel);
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
