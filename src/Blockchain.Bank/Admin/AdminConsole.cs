using Blockchain.Bank.Store;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>How an admin command talks to the operator before it acts.</summary>
/// <param name="Notices">For text that is not part of the result.</param>
/// <param name="Ask">Shows a question and reads a line; null without a terminal.</param>
public sealed record AdminConsole(TextWriter Notices, Func<string, Task<string?>>? Ask)
{
    public static AdminConsole None => new(TextWriter.Null, null);

    /// <summary>What the command has written so far, which its failure must tell the operator.</summary>
    public WriteAttempt Attempt { get; init; } = new();

    /// <summary>Where the subcommand leaves what a later one must know; null at the bank's own prompt.</summary>
    public LedgerFolder? Folder { get; init; }

    public bool CanAsk => Ask is not null;

    /// <summary>Whether a program reads the result. It is not asked, even at a terminal.</summary>
    public bool IsScripted { get; init; }

    /// <summary>What a command does about a question. A dry run asks nothing, and ends as a script would.</summary>
    /// <param name="answer">The option that answers it.</param>
    public QuestionAction ActionFor(Arguments arguments, string answer)
    {
        Attendance attendance = arguments.Has(answer) ? Attendance.Confirmed
            : CanAsk && !IsScripted && !arguments.Has("--dry-run") ? Attendance.Attended
            : Attendance.Unattended;
        return new QuestionPolicy(arguments.Has(QuestionPolicy.StrictOption), attendance).Action;
    }

    /// <summary>Shows what will be booked and the questions about it, and returns if the operator accepts.</summary>
    /// <exception cref="CliException">The operator declines.</exception>
    public async Task RequireConsentAsync(IEnumerable<string> plan, IEnumerable<string> questions, string verb)
    {
        foreach (string line in plan.Concat(questions.Select(question => $"warning: {question}")))
        {
            await Notices.WriteLineAsync(line);
        }

        if (!await ConfirmAsync($"{verb} anyway?"))
        {
            throw new CliException(ExitCode.Failed, $"the {verb} was not confirmed; nothing was booked.");
        }
    }

    public async Task<bool> ConfirmAsync(string question) => Ask is not null && await YesNo.AskAsync(question, Ask);
}
