using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Application;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary><c>statement</c>.</summary>
/// <param name="Account">Null for the client's own.</param>
internal sealed record StatementCommand(AccountWord? Account, Period Period, StatementFormat Format) : Command
{
    public static readonly CommandSpec Spec = CommandSpec.WithOptions(
        "statement", [], "[CLIENT] [--from DATE] [--to DATE]",
        "show a dated statement", new(["--from", "--to", "--tz", "--format"]), Read,
        "DATE is a day, month or year, in UTC or in --tz ZONE. --format is text, csv, json, hledger or "
            + "hledger-strict.");

    public override Requirement Requirement => Requirement.Read;

    public static async Task<Reply> AnswerAsync(
        AccountWord? account, Period period, CommandContext context, Func<Statement, Reply> render)
    {
        if (await context.Op.Statements.ReadAsync(account?.ToString(), period, context.Cancellation) is not { } found)
        {
            return Replies.Of(Rejection.NoSuchAccount($"{account}", hasJoined: account is not null));
        }

        Warn(found, context);
        return render(context.Op.Copy.State.Mark(found.Build()));
    }

    public static void Warn(StatementBuilder statement, CommandContext context)
    {
        if (statement.Caveat is { } caveat)
        {
            context.Notice?.Invoke(caveat);
        }
    }

    internal override Task<Reply> RunAsync(CommandContext context) => AnswerAsync(Account, Period, context, statement =>
    {
        string[] lines = Format.Render(statement).TrimEnd('\n').Split('\n');
        return context.Columns is { } columns && Format == StatementFormat.Parse("text")
            ? new Reply(ExitCode.Done, [.. TextWrap.Lines(lines[0], columns()), .. lines[1..]], statement)
            : new Reply(ExitCode.Done, lines, statement);
    });

    private static ReadResult Read(CommandWords words)
    {
        Arguments given = Spec.Options.Read(Spec.Name, words);
        return given.Fault is not null || given.Values.Count > 1
            ? given.Fault ?? new ParseFault($"statement: too many arguments. Usage: {Spec.Usage}")
            : ReadFor(given.Values is [var word] ? word.Text : null, account => new StatementCommand(
                account, Period.Parse(given["--from"], given["--to"], given["--tz"]),
                StatementFormat.Parse(given["--format"] ?? "text")));
    }
}
