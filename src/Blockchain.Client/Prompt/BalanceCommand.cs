using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary><c>balance</c>: the bank's current balances, or the chain's at the end of a day.</summary>
/// <param name="Account">Null for the client's own, or for all.</param>
internal sealed record BalanceCommand(AccountWord? Account, bool IsForAll = false) : Command
{
    public static readonly CommandSpec Spec =
        new("balance", ["bal", "b"], "[CLIENT|all] [--at DATE]", "show balances", 5, Read)
        {
            Options = new(["--at", "--tz"]),
            Details = "--at shows them as of the end of a day, month or year, in UTC or in --tz ZONE.",
        };

    /// <summary>The day of <c>--at</c>; null for now.</summary>
    public Period? Day { get; init; }

    public override Requirement Requirement => Day is null ? Requirement.Balance : Requirement.Read;

    internal override Task<Reply> RunAsync(CommandContext context) =>
        Day is { } day ? ReadPastAsync(day, context)
        : IsForAll ? context.State.BalancesAsync(context.Cancellation)
        : context.ForAccountAsync(Account, id => context.State.BalanceAsync(id, context.Cancellation));

    private static ReadResult Read(IReadOnlyList<string> words)
    {
        Arguments given = Spec.Options.Read(Spec.Name, new CommandWords(words, null));
        if (given.Fault is not null || given.Values.Count > 1)
        {
            return given.Fault ?? new ParseFault($"balance: too many arguments. Usage: {Spec.Usage}");
        }

        string? word = given.Values is [var only] ? only.Text : null;
        bool isForAll = "all".Equals(word, StringComparison.OrdinalIgnoreCase);
        return ReadFor(isForAll ? null : word, account =>
            given["--at"] is { } at ? new BalanceCommand(account, isForAll) { Day = DayOf(at, given["--tz"]) }
            : given.Has("--tz") ? new ParseFault("balance: --tz requires --at DATE.")
            : new BalanceCommand(account, isForAll));
    }

    private static Period DayOf(string date, string? zone)
    {
        DateOnly day = Period.Parse(null, date).To!.Value;
        return new(day, day) { Zone = Zone.Parse(zone) };
    }

    private static BalanceLine LineOf(Statement statement) =>
        new(statement.Account, statement.Name, statement.ClosingBalance) { DisplayName = statement.DisplayName };

    private async Task<Reply> ReadPastAsync(Period day, CommandContext context)
    {
        if (!IsForAll)
        {
            return await StatementCommand.AnswerAsync(Account, day, context, one => StateCommands.Render(LineOf(one)));
        }

        StatementBuilder all = await context.Op.Statements.ReadAllAsync(day, context.Cancellation);
        StatementCommand.Warn(all, context);
        return StateCommands.Render([.. all.Accounts.Select(all.Build).Select(LineOf)]);
    }
}
