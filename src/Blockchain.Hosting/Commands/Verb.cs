using System.CommandLine;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Microsoft.Extensions.Logging;

namespace Blockchain.Hosting.Commands;

/// <summary>What a verb gets to run with.</summary>
/// <param name="Interruption">Says when to stop.</param>
public sealed record VerbContext(ParseResult Parsed, SettingsReader Settings, Interruption Interruption)
{
    /// <summary>The least level that is logged.</summary>
    public LogLevel LogLevel { get; init; } = LogLevel.Information;

    /// <summary>Whether that level was asked for, and is not the default.</summary>
    public bool IsLogLevelGiven { get; init; }

    /// <summary>Whether the log file is JSON.</summary>
    public bool IsLogJson { get; init; }

    /// <summary>Cancelled when the process shall stop.</summary>
    public CancellationToken Stopping => Interruption.Token;

    public Subcommand Command => (Subcommand)Parsed.CommandResult.Command;

    /// <summary>Every write to a ledger must be tracked here.</summary>
    public WriteAttempt Attempt => Command.Attempt;

    /// <summary>Standard output, for a subcommand that writes to a ledger.</summary>
    public TextWriter Output { get; } = TextWriter.Synchronized(new ResultWriter(Console.Out, Console.Error));
}

/// <summary>Makes commands of the same manners: an example in --help, --log-level, settings from anywhere.</summary>
public static class Verb
{
    /// <summary>Makes one.</summary>
    /// <param name="name">The verb; of a verb below another, both: "wallet new". The first word names the section of
    /// its settings.</param>
    /// <param name="run">Does it; the result is the exit code.</param>
    public static Command Create(
        string name,
        string description,
        string examples,
        IReadOnlyList<Symbol> symbols,
        Func<VerbContext, Task<int>> run)
    {
        string indented = string.Join(
            Environment.NewLine, Invocation.Here(examples).Split('\n').Select(line => "  " + line.Trim()));
        string[] words = name.Split(' ');
        Subcommand command = new(
            words[^1],
            $"{description}{Environment.NewLine}{Environment.NewLine}Example:{Environment.NewLine}{indented}");
        foreach (Symbol symbol in symbols)
        {
            switch (symbol)
            {
                case Option option:
                    command.Options.Add(option);
                    break;
                case Argument argument:
                    command.Arguments.Add(argument);
                    break;
            }
        }

        Setting<LogLevel> level = new(
            "--log-level", "Minimum log level: trace, debug, info, warning, error or none.", "LEVEL", "info",
            Level);
        command.Options.Add(level.Option);
        command.SetAction(async (parsed, _) =>
        {
            using Interruption interruption = new();
            SettingsReader settings = new(parsed, Configuration.SectionOf(words[0], parsed.RootCommandResult.Command));
            VerbContext context = new(parsed, settings, interruption) 
            {
                LogLevel = settings.Read(level),
                IsLogLevelGiven = settings.IsGiven(level),
            };
            try
            {
                int exitCode = await run(context);

                // An interrupted command may have left a write blocked, for which the flush would wait.
                if (exitCode != ExitCode.Interrupted)
                {
                    await context.Output.FlushAsync(CancellationToken.None);
                }

                return exitCode;
            }
            catch (OperationCanceledException) when (interruption.Token.IsCancellationRequested)
            {
                if (Subcommand.AttemptOf(parsed) is { } attempt)
                {
                    throw attempt.Fail(ExitCode.Interrupted, WriteAttempt.Interrupted);
                }

                // Cut short, whoever asked for it; verbs that run until they are stopped do not come here.
                return ExitCode.Interrupted;
            }
        });
        return command;
    }

    /// <summary>Declares that a subcommand writes to a ledger, so that each of its failures has an outcome.</summary>
    /// <param name="when">Which of its command lines do; null for all.</param>
    public static Command Writes(this Command command, Func<ParseResult, bool>? when = null)
    {
        ((Subcommand)command).IsWrite = when ?? (static _ => true);
        return command;
    }

    private static LogLevel Level(string text) => text.ToLowerInvariant() switch
    {
        "trace" or "verbose" => LogLevel.Trace,
        "debug" => LogLevel.Debug,
        "info" or "information" => LogLevel.Information,
        "warn" or "warning" => LogLevel.Warning,
        "error" => LogLevel.Error,
        "critical" or "fatal" => LogLevel.Critical,
        "none" or "off" => LogLevel.None,
        _ => throw new FormatException("expected trace, debug, info, warning, error or none"),
    };
}
