using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Asks a person at a terminal about a list.</summary>
/// <param name="Say">Shows a line.</param>
/// <param name="Ask">Shows a question of one line, and reads the answer.</param>
public sealed record ListDialog(Action<string> Say, Func<string, Task<string?>> Ask)
{
    private const int MaxAttempts = 5;

    /// <summary>Asks about each conflict, until none is left or one is not answered.</summary>
    /// <param name="read">Reads the list with some options.</param>
    /// <returns>The options with the answers, and the answers as text to append to the command.</returns>
    public async Task<(ListOptions Options, string Answers)> ResolveAsync(
        ListOptions options, Func<ListOptions, UnusedColumns> read)
    {
        List<ListOption> answers = [];
        while (FindConflict() is { } conflict && await ChooseAsync(conflict) is { } choice)
        {
            answers.AddRange(choice.Options);
            options = choice.Options.Aggregate(options, (all, option) => option.AddTo(all));
        }

        return (options, string.Concat(answers.Select(answer => $" {answer.Typed}")));

        ColumnFinding? FindConflict()
        {
            try
            {
                return read(options).Conflicts.FirstOrDefault();
            }
            catch (InvalidDataException)
            {
                // The command reads the list again, and reports this.
                return null;
            }
        }
    }

    public Task<bool> ConfirmAsync(string question) => YesNo.AskAsync(question, Ask);

    private async Task<ColumnChoice?> ChooseAsync(ColumnFinding conflict)
    {
        Say(conflict.Text);
        foreach ((int index, ColumnChoice choice) in conflict.Choices.Index())
        {
            Say($"{index + 1}) {choice}");
        }

        for (int attempt = 0; attempt < MaxAttempts; attempt++)
        {
            string? answer = (await Ask("type a number to run the list, or press Enter to stop: "))?.Trim();
            if (answer?.ToLowerInvariant() is null or "" or "n" or "no" or "q")
            {
                break;
            }

            if (int.TryParse(answer, out int number) && conflict.Choices.ElementAtOrDefault(number - 1) is { } chosen)
            {
                return chosen;
            }

            Say($"'{FieldText.Excerpt(answer!)}' is not one of the choices.");
        }

        return null;
    }
}
