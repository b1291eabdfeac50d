using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Refuses an operator's list as a whole, with a line for each cause.</summary>
/// <param name="nothing">Says that the list had no effect.</param>
internal sealed class ListErrors(string nothing)
{
    /// <summary>The first messages in the order of their lines, then how many were left out.</summary>
    public static string[] Lines(IEnumerable<(int Line, string Text)> messages) =>
        [.. Findings.Of(messages.OrderBy(message => message.Line)).Lines];

    /// <summary>The same for the reasons why rows are held.</summary>
    public static string[] Held(IEnumerable<DepositRowDto> rows) =>
        Lines(rows.Where(row => row.Reason is not null).Select(row => (row.Line, row.Reason!)));

    public T Parse<T>(Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (InvalidDataException error)
        {
            throw OrderRunner.Conflict("refused", $"the list cannot be used: {error.Message}");
        }
    }

    public void ThrowIfAny(IReadOnlyCollection<(int Line, string Text)> errors)
    {
        if (errors.Count > 0)
        {
            string count = $"{errors.Count} error{(errors.Count == 1 ? "" : "s")}";
            throw Refuse("refused", $"the list has {count}, so {nothing}:", Lines(errors));
        }
    }

    /// <summary>Refuses a list whose questions nobody has answered.</summary>
    public void ThrowIfUnconfirmed(string[] questions, bool isConfirmed)
    {
        if (questions.Length > 0 && !isConfirmed)
        {
            throw Refuse(
                "confirmation-required", $"{nothing}. Correct the list, or add --yes if it is right as it is read:",
                questions);
        }
    }

    private static ApiException Refuse(string type, string summary, string[] lines) =>
        OrderRunner.Conflict(type, string.Join("\n  ", [summary, .. lines]));
}
