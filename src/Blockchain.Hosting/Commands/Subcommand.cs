using System.CommandLine;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;

namespace Blockchain.Hosting.Commands;

/// <summary>A subcommand, with what it has written to a ledger. Each one is built for a single run.</summary>
public sealed class Subcommand(string name, string description) : Command(name, description)
{
    /// <summary>Whether a command line asks for a write, even if it is malformed. Null if none can.</summary>
    public Func<ParseResult, bool>? IsWrite { get; set; }

    public WriteAttempt Attempt { get; } = new();

    /// <summary>Replaces <see cref="Attempt"/> in a script, where each order is an attempt of its own.</summary>
    public Func<WriteAttempt?>? CurrentAttempt { get; set; }

    /// <summary>The attempt whose outcome a failure must state; null if the failure concerns no write.</summary>
    public static WriteAttempt? AttemptOf(ParseResult parsed) => (parsed.CommandResult.Command as Subcommand) switch
    {
        { CurrentAttempt: { } current } => current(),
        { Attempt: { Outcome: not WriteOutcome.NotApplied } begun } => begun,
        { IsWrite: { } isWrite, Attempt: var attempt } when isWrite(parsed) => attempt,
        _ => null,
    };
}
