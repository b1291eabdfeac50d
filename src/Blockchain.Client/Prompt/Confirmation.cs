using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>The part of a command that runs where the user is. The client that carries it out may be another process,
/// so it answers a question with <see cref="Needed"/>, and the command is sent again once the user agrees.</summary>
public static class Confirmation
{
    private const string Unconfirmed = "unconfirmed";

    /// <param name="run">Runs a command, given the text to append to what was typed.</param>
    /// <param name="dialog">Null if nobody is there to ask.</param>
    public static Task<Reply> RunAsync(
        Command command, Func<Command, string, Task<Reply>> run, ListDialog? dialog, CancellationToken cancellation) =>
        command switch
        {
            PayList pay => ListCommand.LoadAndRunAsync(pay, list => run(list, list.Answers), dialog, cancellation),
            CollectOwed retry => OwedCommand.ConfirmAndRunAsync(retry, run, dialog),
            PlaceOrder when dialog is not null && !command.IsScripted =>
                AskAsync(attendance => run(command with { Attendance = attendance }, ""), dialog, "book it anyway?"),
            _ => run(command, string.Empty),
        };

    /// <summary>Runs a command at a terminal, and again if the user answers its question with yes.</summary>
    public static async Task<Reply> AskAsync(Func<Attendance, Task<Reply>> run, ListDialog dialog, string question)
    {
        Reply reply = await run(Attendance.Attended);
        return reply.Json is ProblemDto { Type: ProblemTypes.Prefix + Unconfirmed }
            && await dialog.ConfirmAsync(question)
                ? await run(Attendance.Confirmed)
                : reply;
    }

    public static Reply Needed(string message) => Reply.Error(ExitCode.Failed, Unconfirmed, message);
}
