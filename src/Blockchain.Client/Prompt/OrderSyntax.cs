using Blockchain.Client.Application;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Places a single order.</summary>
public sealed record PlaceOrder(Order Order, bool DryRun) : Command
{
    /// <summary>Whether the prompt waits for the outcome. Scripts always do.</summary>
    public bool Wait { get; init; } = true;

    /// <summary>Null unless it is a plain transfer.</summary>
    public WordOrder? Words { get; init; }

    public override Requirement Requirement => Order.Requirement.OrDryRun(DryRun);

    internal override Task<Reply> RunAsync(CommandContext context) =>
        new TransferCommand(context.Op, context.Notice, context.Call).RunAsync(this, context.Cancellation);
}

/// <summary>The grammar that the commands for single orders share.</summary>
internal static class OrderSyntax
{
    public const string QuestionHelp = "A script is refused where a person would be asked, and so is anyone with "
        + "--strict. --yes accepts an ambiguous line as it is read, and --allow-similar books an order that resembles "
        + "an earlier one.";

    public static readonly OptionSet Options = new(["--key"], ["--wait", "--dry-run", .. AnswerOptions.Names]);
    public static readonly OptionSet MemoOptions = new([.. Options.Valued, Arguments.Memo], Options.Flags);

    /// <param name="read">Makes the order without its memo and key; null if the words do not fit.</param>
    /// <param name="memoAt">The position of the memo, which follows the amount; null if there is none.</param>
    /// <param name="expected">The error if the words do not fit.</param>
    public static CommandSpec Spec(
        string name, string arguments, string summary, string? details, Func<Arguments, Order?> read,
        int? memoAt = null, string expected = "wrong arguments")
    {
        OptionSet options = memoAt is null ? Options : MemoOptions;
        string usage = $"{arguments}{(memoAt is null ? "" : " [--memo TEXT]")} [--key KEY] [--dry-run]";
        details = memoAt is null ? details : $"{details} {QuestionHelp}".TrimStart();
        return CommandSpec.WithOptions(name, [], usage, summary, options, Read, details);

        ReadResult Read(CommandWords words)
        {
            Arguments given = options.Read(name, words);
            (ParseFault? fault, string memo) = (given.Fault, string.Empty);
            fault ??= memoAt is { } at ? given.CheckAmountEnds(at - 1) ?? given.ReadMemo(at, out memo) : null;
            if (fault is not null || read(given) is not { } order)
            {
                return fault ?? new ParseFault($"{name}: {expected}. Usage: {name} {arguments}");
            }

            order = order with { Memo = memo, Key = given["--key"] };
            return order.Invalid is { } invalid
                ? new ParseFault(invalid.Message)
                : new PlaceOrder(order, given.Has("--dry-run"))
                {
                    Doubt = given.FindDoubt(memoAt - 1),
                    Given = AnswerOptions.Of(given),
                };
        }
    }
}
