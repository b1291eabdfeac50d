using Blockchain.Host;
using Blockchain.Host.Http;
using Blockchain.Host.Statements;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>The grammar and output of the admin commands about the bank's time.</summary>
internal static class ClockCommands
{
    public static IReadOnlyList<AdminCommand> All { get; } =
    [
        new("finalize", "DATE", "2026-05", "Makes statements final up to a past day or month.", Finalize),
        new("confirm-date", "DATE", "2026-05-17", "Confirms a clock that the bank doubts. DATE is today.", Confirm),
    ];

    private static AdminAction? Finalize(CommandWords line)
    {
        if (line.Words is not [var text])
        {
            return null;
        }

        DateOnly day = Parse(text).To!.Value;
        return async (bank, cancel) =>
        {
            FinalizedDto result = await bank.FinalizeAsync($"{day:O}", cancel);
            return new(result, $"statements up to {result.Through} are {(result.Changed ? "now" : "already")} final");
        };
    }

    private static AdminAction? Confirm(CommandWords line)
    {
        if (line.Words is not [var text] || (Parse(text) is var day && day.From != day.To))
        {
            return null;
        }

        return async (bank, cancel) =>
        {
            ConfirmedTimeDto result = await bank.ConfirmDateAsync($"{day.To:O}", cancel);
            return new(result, $"the bank's clock is confirmed: {result.Time}");
        };
    }

    private static Period Parse(string text)
    {
        try
        {
            return Period.Parse(text, text);
        }
        catch (FormatException error)
        {
            throw new CliException(ExitCode.Usage, error.Message, error);
        }
    }
}
