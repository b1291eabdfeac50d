using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using Blockchain.Cli.Verbs;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli;

/// <summary>The command line as a whole: its verbs, and how errors leave the process.</summary>
public static class CommandLine
{
    // '@FILE' is for the verb. The parser would put the words of the file in its place.
    internal static readonly ParserConfiguration Parser = new() { ResponseFileTokenReplacer = null };

    private static readonly string[] SecretVariables = ["BLOCKCHAIN_PASSPHRASE", "PGPASSWORD"];

    /// <summary>Runs one command line to its end.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public static async Task<int> RunAsync(string[] arguments)
    {
        EnsureHome();
        RootCommand root = Create(arguments.FirstOrDefault());
        arguments = arguments is ["help", .. string[] verb] ? [.. verb, "--help"] : arguments;
        (string[] words, string? misread) = OptionText.Protect(root, arguments);
        ParseResult parsed = root.Parse(words, Parser);
        if (arguments.FirstOrDefault(PlainText.IsDamaged) is { } damaged)
        {
            return End(
                parsed, arguments, ExitCode.Usage,
                $"'{damaged}' is not UTF-8, so characters were lost. Convert it to UTF-8.");
        }

        if (misread is not null)
        {
            return End(parsed, arguments, ExitCode.Usage, misread);
        }

        // Help that is asked for something unknown is no help.
        if ((parsed.UnmatchedTokens.Count > 0 && parsed.Action is HelpAction)
            || (parsed.Errors.Count > 0 && parsed.Action is null or { ClearsParseErrors: false }))
        {
            return End(parsed, arguments, ExitCode.Usage, Explain(parsed));
        }

        InvocationConfiguration configuration = new()
        {
            EnableDefaultExceptionHandler = false,
            ProcessTerminationTimeout = null,
        };
        try
        {
            if (parsed.Action is HelpAction)
            {
                Command command = parsed.CommandResult.Command;
                if (command == root)
                {
                    Console.Out.WriteLine(HelpPages.Overview);
                    return ExitCode.Done;
                }

                HelpPages.ShortenSubcommands(command);
                if ((AdminVerb.HelpOf(command, root) ?? GroupedHelp.Of(command, root)) is { } page)
                {
                    Console.Out.WriteLine(page);
                    return ExitCode.Done;
                }
            }

            return await parsed.InvokeAsync(configuration, CancellationToken.None);
        }
        catch (Exception fault)
        {
            (int exitCode, string line) = Subcommand.AttemptOf(parsed)?.Explain(fault) ?? Failures.Explain(fault);
            string? shown = Subcommand.AttemptOf(parsed)?.Txid; // It looks like a secret, but is not one.
            string[] others =
                Array.FindAll(arguments, each => !each.Trim().Equals(shown, StringComparison.OrdinalIgnoreCase));
            return End(parsed, others, exitCode, line);
        }
    }

    /// <summary>Says why the process ends: to people on standard error, and to a program that wants JSON on standard
    /// output, too. Who starts a service as a part of itself reads the first.</summary>
    private static int End(ParseResult parsed, string[] arguments, int exitCode, string line)
    {
        line = PassphrasesIn(arguments).Aggregate(line, (text, secret) => text.Replace(secret, Secrets.Mask));
        line = Invocation.Here(Secrets.Hide(line, [.. arguments, .. Configuration.Values()]));
        TryWrite(Console.Error, $"{CliException.Prefix}{line}");
        if (arguments.Contains("--json") && !arguments.Intersect(["--with-parent", "--commands"]).Any())
        {
            WriteAttempt? attempt = Subcommand.AttemptOf(parsed);
            Reply error = Reply.Error(exitCode, KindOf(exitCode), line);
            ProblemDto problem = (ProblemDto)error.Json;
            error = error with { Json = problem with { Outcome = attempt?.Outcome.Name(), Txid = attempt?.Txid } };
            TryWrite(attempt is null ? Console.Out : new ResultWriter(Console.Out, Console.Error), error.JsonText);
        }

        return exitCode;
    }

    private static void TryWrite(TextWriter writer, string line)
    {
        try
        {
            writer.WriteLine(line);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The other stream and the exit code are all that is left.
        }
    }

    // TLS in .NET throws if the user has no home folder, although it needs nothing there. The fallback is "/".
    private static void EnsureHome()
    {
        if (!OperatingSystem.IsWindows() && Environment.GetEnvironmentVariable("HOME") is null or "")
        {
            Environment.SetEnvironmentVariable("HOME", Environment.GetFolderPath(
                Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify));
        }
    }

    // A passphrase has no form. It is known by the option before it, or by being the value of its variable. A short one
    // may as well be an ordinary word of the message, such as "postgres".
    private static IEnumerable<string> PassphrasesIn(string[] arguments) => arguments
        .Where((_, at) => at > 0 && arguments[at - 1] is "--password" or "--passphrase" or "--token")
        .Concat(arguments.Intersect(SecretVariables.Select(Environment.GetEnvironmentVariable).OfType<string>())
            .Where(value => value.Length > "blockchain".Length))
        .Where(value => value.Length > 0);

    private static string KindOf(int exitCode) => exitCode switch
    {
        ExitCode.Usage => "usage",
        ExitCode.Unreachable => "unreachable",
        ExitCode.Integrity => "integrity",
        _ => "failed",
    };

    internal static RootCommand Create(string? subcommand)
    {
        RootCommand root = new();
        foreach (Command verb in All.For(subcommand))
        {
            root.Subcommands.Add(verb);
        }

        foreach (VersionOption version in root.Options.OfType<VersionOption>())
        {
            version.Recursive = true;
        }

        return root;
    }

    /// <summary>The parser tells one mistake several times in its own words; a person needs it once.</summary>
    private static string Explain(ParseResult parsed)
    {
        Command command = parsed.CommandResult.Command;
        string name = NameOf(command);
        bool isGroup = command.Subcommands.Count > 0 && command.Action is null;
        string? unknown = parsed.UnmatchedTokens.Count > 0 ? parsed.UnmatchedTokens[0] : null;
        string cause = (isGroup, unknown) switch
        {
            (true, null) when command is RootCommand =>
                "a subcommand is missing. Try 'blockchain demo', or start a ledger with 'blockchain bank'.",
            (true, null) => "a subcommand is missing.",
            (true, not null) when !unknown.StartsWith('-') =>
                $"no such subcommand: {unknown}.{Suggest(command, unknown)}",
            (_, not null) when command.Options.Any(option => option.Name == unknown) =>
                $"{unknown} must come after '{command.Name}'.",
            (_, not null) when unknown.StartsWith('-') => $"no such option: {unknown}.{Suggest(command, unknown)}",
            (_, not null) when Suggest(command, unknown) is [_, ..] hint => $"unexpected argument: {unknown}.{hint}",
            (_, not null) when LacksName(parsed) && ClientName.IsValid(unknown) =>
                $"unexpected argument: {unknown}. To name the account, write --name "
                    + $"{(unknown.All(char.IsAsciiDigit) ? "client-" : "")}{unknown}.",
            (_, not null) => $"unexpected argument: {unknown}.",
            _ when parsed.Errors[0].SymbolResult is OptionResult { IdentifierTokenCount: > 1 } twice =>
                $"{twice.Option.Name} was given twice.",
            _ when parsed.Errors[0].SymbolResult is OptionResult option => $"{option.Option.Name} needs a value.",
            _ when Missing(parsed) is { } missing => $"{missing} is missing.",
            _ => parsed.Errors[0].Message,
        };
        return $"{cause} See '{name} --help'.";
    }

    private static bool LacksName(ParseResult parsed) =>
        NameOf(parsed.CommandResult.Command).StartsWith("blockchain client", StringComparison.Ordinal)
            && !parsed.Tokens.Any(token => token.Value == "--name");

    private static string? Missing(ParseResult parsed) => parsed.CommandResult.Command.Arguments
        .FirstOrDefault(argument => argument.Arity.MinimumNumberOfValues > 0
            && parsed.GetResult(argument) is not { Tokens.Count: > 0 })?.Name;

    private static string NameOf(Command command) => command is RootCommand
        ? "blockchain"
        : $"{NameOf(command.Parents.OfType<Command>().First())} {command.Name}";

    private static string Suggest(Command command, string word)
    {
        IEnumerable<string> known = word.StartsWith('-')
            ? command.Options.SelectMany(OptionNames.Of)
            : command.Subcommands.Select(verb => verb.Name);
        string? nearest = command is RootCommand && word.ToLowerInvariant() is "server" or "serve"
            ? "bank"
            : Suggestion.Nearest(word, known);
        return nearest is null ? string.Empty : $" Did you mean {nearest}?";
    }
}
