using System.Globalization;
using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>A client as a person names it: by the number of its account or by its name.</summary>
/// <param name="Number">The number; 0 where a name was given.</param>
public readonly record struct AccountWord(int Number, string? Name = null)
{
    /// <summary>A number.</summary>
    public static implicit operator AccountWord(int number) => new(number);

    /// <summary>The number of the account that is meant; null where no client has the name.</summary>
    public int? Find(LedgerState ledger) => Name is { } name ? ledger.FindNamed(name)?.Id : Number;

    internal static AccountWord Of(string word) =>
        TransferOrder.NumberOf(word) is { } number ? number : new AccountWord(0, word);

    /// <inheritdoc/>
    public override string ToString() => Name ?? Number.ToString(CultureInfo.InvariantCulture);
}

/// <summary>One command, understood. The prompt, <c>-c</c> and pipes share them. Each kind has its grammar, requirement
/// and handler in one file, and a line in <see cref="CommandTable"/>.</summary>
public abstract record Command
{
    /// <inheritdoc cref="Arguments.FindDoubt"/>
    internal string? Doubt { get; init; }

    public Attendance Attendance { get; init; }

    /// <summary>Set for a single order.</summary>
    internal AnswerOptions Given { get; init; }

    /// <summary>Whether it comes from <c>-c</c> or is run with <c>--json</c>. Such a command may have a terminal that
    /// nobody watches, so it is never asked.</summary>
    public bool IsScripted { get; init; }

    /// <summary>What the client must have before it runs the command.</summary>
    public abstract Requirement Requirement { get; }

    internal abstract Task<Reply> RunAsync(CommandContext context);

    private protected static bool IsLast(string word) => word.Equals("last", StringComparison.OrdinalIgnoreCase);

    private protected static bool TryCount(string word, out long count) =>
        long.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out count) && count >= 1;

    /// <param name="word">An account's name or number; null for the client's own.</param>
    /// <param name="read">It may throw a <see cref="FormatException"/>.</param>
    private protected static ReadResult ReadFor(string? word, Func<AccountWord?, ReadResult> read)
    {
        try
        {
            return word is null ? read(null)
                : TransferOrder.CheckAccount(word) is { } invalid ? new ParseFault(invalid.Message)
                : read(AccountWord.Of(word));
        }
        catch (FormatException error)
        {
            return new ParseFault(error.Message);
        }
    }
}

/// <summary>A command without arguments, which <see cref="CommandSpec.Plain"/> declares.</summary>
internal sealed record PlainCommand(string Name, Requirement Needs, Func<CommandContext, Task<Reply>> Handler) : Command
{
    public override Requirement Requirement => Needs;

    internal override Task<Reply> RunAsync(CommandContext context) => Handler(context);
}
