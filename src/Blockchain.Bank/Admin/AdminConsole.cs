using Blockchain.Commands;
using Blockchain.Host;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>How an admin command talks to the operator before it acts.</summary>
/// <param name="Notices">For text that is not part of the result.</param>
/// <param name="Ask">Shows a question and reads a line; null without a terminal.</param>
internal sealed record AdminConsole(TextWriter Notices, Func<string, Task<string?>>? Ask)
{
    public static AdminConsole None => new(TextWriter.Null, null);

    /// <summary>What the command has written so far, which its failure must tell the operator.</summary>
    public WriteAttempt Attempt { get; init; } = new();

    public bool CanAsk => Ask is not null;

    /// <summary>Whether a program reads the result. It is not asked about doubts, even at a terminal.</summary>
    public bool IsScripted { get; init; }

    /// <summary>What a command does about its doubts. A dry run only reports them, as it does warnings.</summary>
    public QuestionAction ActionFor(Arguments arguments)
    {
        Attendance attendance = CanAsk && !IsScripted ? Attendance.Attended : Attendance.Unattended;
        bool isHarmless = arguments.Has("--yes") || arguments.Has("--dry-run");
        return new QuestionPolicy(arguments.Has(QuestionPolicy.StrictOption), isHarmless ? Attendance.Confirmed : attendance)
            .Action;
    }

    /// <summary>Reports doubts, and returns if the command is to go on.</summary>
    /// <param name="plan">What will be booked.</param>
    /// <exception cref="CliException">The operator declines, or the command is strict.</exception>
    public async Task SettleAsync(QuestionAction action, string[] doubts, Func<string[]> plan, string verb)
    {
        foreach (string line in (action == QuestionAction.Ask ? plan() : []).Concat(doubts.Select(d => $"warning: {d}")))
        {
            await Notices.WriteLineAsync(line);
        }

        if (action == QuestionAction.Stop)
        {
            throw new CliException(
                ExitCode.Failed,
                "the input is ambiguous and --strict is set, so nothing was booked. To accept the warnings, add "
                    + "--yes.");
        }

        if (action == QuestionAction.Ask && !await ConfirmAsync($"{verb} anyway?"))
        {
            throw new CliException(ExitCode.Failed, $"the {verb} was not confirmed; nothing was booked.");
        }
    }

    public async Task<bool> ConfirmAsync(string question) => Ask is not null && await YesNo.AskAsync(question, Ask);
}
