using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Open.Applications.Verbs;

/// <summary>The options that answer a command's <see cref="Questions"/> in advance, or decline to be asked.</summary>
/// <param name="similar">The description of <c>--allow-similar</c>.</param>
/// <param name="yes">That of <c>--yes</c>; null if it would answer nothing.</param>
internal sealed class AnswerOptions(string similar, string? yes = null)
{
    public Option<bool>[] All { get; } =
    [
        new(QuestionPolicy.SimilarOption) { Description = similar },
        .. yes is null ? [] : (Option<bool>[])[new(QuestionPolicy.YesOption) { Description = yes }],
        new(QuestionPolicy.StrictOption) { Description = "Refuse instead of asking, even at a terminal." },
    ];

    /// <summary>Whether a person can answer. A program that reads JSON is not asked, even at a terminal.</summary>
    public static bool IsAttended(bool asJson) => !asJson && (Prompting.IsTerminal || Prompting.IsDumbTerminal);

    public string[] ReadGiven(VerbContext context) =>
        [.. All.Where(context.Settings.Read).Select(option => option.Name)];

    /// <summary>For a command that has no dialogue of its own.</summary>
    public Questions Read(VerbContext context, bool asJson) =>
        new(ReadGiven(context), IsAttended(asJson) ? ConfirmAsync : null);

    private static Task<bool> ConfirmAsync(string warning, CancellationToken cancellationToken)
    {
        Console.Error.WriteLine(warning);
        return YesNo.AskAsync("Send it anyway?", Console.Error, cancellationToken);
    }
}
