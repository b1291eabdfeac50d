using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>The grammar and output of the admin commands about the bank's time.</summary>
internal static class ClockCommands
{
    private static readonly AdminParameter Zone =
        new("--tz ZONE", "IANA time zone of DATE, such as Europe/Madrid; UTC if omitted.");

    public static IReadOnlyList<AdminCommand> All { get; } =
    [
        new("finalize", [new("DATE", "A past day, month or year: 2026-05-17, 2026-05 or 2026."), Zone], "2026-05",
            "Makes statements final up to a past day, month or year.", Finalize),
        new("confirm-date", [new("DATE", "Today's date, such as 2026-05-17."), Zone], "2026-05-17",
            "Confirms today's date after the bank has reported a clock jump.", Confirm),
    ];

    private static AdminAction? Finalize(AdminLine line)
    {
        if (Parse(line) is not var (period, zone))
        {
            return null;
        }

        return async (bank, cancel) =>
        {
            FinalizedDto result = await bank.FinalizeAsync($"{period.To:O}", zone, cancel);
            string through = result.Through + period.Zone.Id?.Insert(0, " in ");
            return new(result, $"statements up to {through} are {(result.Changed ? "now" : "already")} final");
        };
    }

    private static AdminAction? Confirm(AdminLine line)
    {
        if (Parse(line) is not var (day, zone) || day.From != day.To)
        {
            return null;
        }

        return async (bank, cancel) =>
        {
            ConfirmedTimeDto result = await bank.ConfirmDateAsync($"{day.To:O}", zone, cancel);
            return new(result, $"the bank's clock is confirmed: {result.Time}");
        };
    }

    private static (Period Period, string? Zone)? Parse(AdminLine line)
    {
        Arguments arguments = line.Read();
        try
        {
            string? zone = arguments[Zone.Name];
            return arguments.Values is [var date] ? (Period.Parse(date.Text, date.Text, zone), zone) : null;
        }
        catch (FormatException error)
        {
            throw new CliException(ExitCode.Usage, error.Message, error);
        }
    }
}
