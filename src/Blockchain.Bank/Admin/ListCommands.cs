using Blockchain.Host;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>The admin commands that take a CSV file: reading it where the operator is, and their output.</summary>
internal static class ListCommands
{
    public static AdminAction Import(string file, bool isDryRun, bool isConfirmed) => async (bank, cancel) =>
    {
        ImportBody body = new(await ReadAsync(file, cancel), isDryRun, isConfirmed);
        ImportDto result;
        try
        {
            result = await bank.ImportAsync(body, cancel);
        }
        catch (Exception error) when (BookingCommands.IsUnanswered(error))
        {
            throw new CliException(
                ExitCode.Unreachable,
                "the bank did not answer, and has imported either all of the list or none. Repeat the command.", error);
        }

        TextTable table = new(
            ">line", "name", "display name", ">balance", ">limit", "guardians", "allowance", "status");
        foreach (ImportRowDto row in result.Rows)
        {
            table.Add(
                $"{row.Line}", row.Name, row.DisplayName, row.Balance, row.CreditLimit,
                row.Threshold == 0 ? "" : $"{row.Threshold} of {string.Join(", ", row.Guardians)}",
                row.Collector is null ? "" : $"{row.Collector} {row.Allowance}", row.Status);
        }

        int open = result.Rows.Count(row => row.Managed);
        return new(result,
        [
            .. table.Lines(),
            Summary(result.Total, result.Rows.Select(row => row.Status)),
            .. Remarks(result.Notes, result.Warnings),
            isDryRun ? "dry run: nothing was imported"
                : open == 0 ? "no account is left to claim"
                : $"{open} invitation{(open == 1 ? " is" : "s are")} in {result.Invitations}. Send each member their "
                    + "own, privately: whoever has it can claim the account. To run it in an unpacked archive, they "
                    + @"type ./ before it (on Windows, .\).",
        ]);
    };

    /// <summary>Has the bank check the whole list, then deposits its rows in batches.</summary>
    /// <param name="date">The value date of rows that have none.</param>
    public static AdminAction Deposit(
        string file, string? date, bool allowSimilar, bool isDryRun, bool isConfirmed) => async (bank, cancel) =>
    {
        DepositListDto list = await bank.CheckDepositsAsync(
            new DepositListBody(await ReadAsync(file, cancel), date, allowSimilar), cancel);
        if (!isDryRun)
        {
            list = await new DepositSender(bank, isConfirmed).SendAsync(list, cancel);
        }

        TextTable table = new(
            ">line", "to", ">amount", "key", "status", ">block",
            list.Rows.Any(row => row.Date is not null) ? "date" : "",
            list.Rows.Any(row => row.Memo.Length > 0) ? "memo" : "");
        foreach (DepositRowDto row in list.Rows)
        {
            table.Add(
                $"{row.Line}", row.Name, row.Amount, row.Key, row.Status, $"{row.Block}", row.Date ?? "", row.Memo);
        }

        return new(list,
        [
            .. list.Rows.Length == 0
                ? (string[])["no deposits"]
                : [.. table.Lines(), Summary(list.Total, list.Rows.Select(row => row.Status))],
            .. Remarks(list.Notes, list.Warnings),
            .. isDryRun ? ["dry run: nothing was deposited"] : (string[])[],
        ]);
    };

    private static async Task<byte[]> ReadAsync(string file, CancellationToken cancel)
    {
        try
        {
            return await Task.Run(() => ListFile.Read(file), cancel).WaitAsync(cancel);
        }
        catch (InvalidDataException error)
        {
            throw new CliException(ExitCode.Failed, $"{file} cannot be read: {error.Message}", error);
        }
    }

    private static string Summary(string total, IEnumerable<string> states) =>
        $"{total} in all: "
            + string.Join(", ", states.CountBy(state => state).Select(each => $"{each.Value} {each.Key}"));

    private static IEnumerable<string> Remarks(string[] notes, string[] warnings) =>
        notes.Select(note => $"note: {note}").Concat(warnings.Select(warning => $"warning: {warning}"));
}
