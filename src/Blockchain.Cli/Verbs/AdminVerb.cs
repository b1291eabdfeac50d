using System.CommandLine;
using System.Text.Json;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain admin COMMAND</c>: controls the bank that runs on this machine.</summary>
internal static class AdminVerb
{
    /// <summary>Creates the subcommand.</summary>
    public static Command Create()
    {
        string line = Environment.NewLine;
        Command admin = new(
            "admin",
            $"Controls the bank that runs on this machine.{line}{line}Example:{line}"
                + $"  {Invocation.Here("blockchain admin status")}");
        foreach (AdminCommand command in AdminCommands.All)
        {
            admin.Subcommands.Add(Create(command));
        }

        return admin;
    }

    /// <summary>The arguments and options that a subcommand declares beyond those that the parser knows.</summary>
    public static IEnumerable<(string Term, string Description)> ParametersOf(Command subcommand) =>
        Find(subcommand)?.Parameters.Select(each => (each.Term, each.Description)) ?? [];

    /// <summary>Whether a word is one of those options, and has the next word as its value.</summary>
    public static bool TakesValue(Command subcommand, string word) => Find(subcommand) is { } command
        && command.Parameters.Any(each => each is { IsOption: true, TakesValue: true }
            && each.Name.Equals(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>The help of an admin command; null for any other subcommand.</summary>
    public static string? HelpOf(Command subcommand, Command root)
    {
        if (Find(subcommand) is not { } command)
        {
            return null;
        }

        IEnumerable<AdminParameter> common = subcommand.Options.Concat(root.Options).Select(option =>
            new AdminParameter($"{OptionNames.ForHelp(option)} {option.HelpName}".TrimEnd(), option.Description!));
        return string.Join(Environment.NewLine, AdminHelp.Page(command, "blockchain admin ", common));
    }

    private static AdminCommand? Find(Command subcommand) =>
        subcommand.Parents.Any(parent => parent.Name == "admin") ? AdminCommands.Find(subcommand.Name) : null;

    private static Command Create(AdminCommand command)
    {
        Setting<string> data = CommonSettings.Data();
        Option<bool> json = CommonSettings.Json();

        // The command reads its own words, as at the bank's prompt. As options of the parser, they would be
        // case-sensitive and lose their order.
        Argument<string[]> words = new("ARGUMENTS") { Hidden = true };
        words.CompletionSources.Add(context => command.Complete(context.WordToComplete));
        return Verb.Create(
            $"admin {command.Name}",
            command.Summary,
            $"blockchain admin {command.Name} {command.Example}",
            command.Parameters.Any() ? [words, data.Option, json] : [data.Option, json],
            async context =>
            {
                LedgerFolder folder = new(DataFolders.Find(context.Settings.Read(data)).Bank);
                bool asJson = context.Settings.Read(json);
                context.Settings.ThrowIfFaulty();
                AdminConsole console = OpenConsole(context.Stopping) with
                {
                    IsScripted = asJson,
                    Attempt = context.Attempt,
                    Folder = folder,
                };
                AdminAction action = command.Parse(context.Parsed.GetValue(words) ?? [], console);
                AdminReply reply = await RunningBank.CallAsync(
                    folder, (bank, _) => action(bank, context.Stopping),
                    "Start it, or check --data. If it is running as a standby, use the active bank instead.",
                    command.Timeout);
                context.Output.WriteLine(
                    asJson ? JsonOf(reply, context.Attempt) : string.Join(Environment.NewLine, reply.Lines));
                reply.OnReported?.Invoke();
                return reply.ExitCode;
            }).Writes(_ => command.Effect != AdminEffect.ReadOnly);
    }

    private static string JsonOf(AdminReply reply, WriteAttempt attempt)
    {
        string json = JsonSerializer.Serialize(reply.Json, reply.Json.GetType(), AdminJson.Default);
        return reply.ExitCode == ExitCode.Done ? json : attempt.AddTo(json);
    }

    // Standard output is only for the result, which may be JSON.
    private static AdminConsole OpenConsole(CancellationToken cancel)
    {
        return new(Console.Error, Console.IsInputRedirected || Console.IsErrorRedirected ? null : AskAsync);

        Task<string?> AskAsync(string question)
        {
            Console.Error.Write(question);
            return Task.Run(Console.ReadLine, cancel).WaitAsync(cancel);
        }
    }
}
