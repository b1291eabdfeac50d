using System.CommandLine;

namespace Blockchain.Commands;

/// <summary>A subcommand, with what it has written to a ledger. Each one is built for a single run.</summary>
internal sealed class Subcommand(string name, string description) : Command(name, description)
{
    /// <summary>Whether a command line asks for a write, even if it is malformed. Null if none can.</summary>
    public Func<ParseResult, bool>? IsWrite { get; set; }

    public WriteAttempt Attempt { get; } = new();

    /// <summary>The attempt whose outcome a failure must state; null for a command line that writes nothing.</summary>
    public static WriteAttempt? AttemptOf(ParseResult parsed) => parsed.CommandResult.Command is Subcommand command
        && (command.Attempt.Outcome != WriteOutcome.NotApplied || command.IsWrite?.Invoke(parsed) == true)
        ? command.Attempt
        : null;
}
