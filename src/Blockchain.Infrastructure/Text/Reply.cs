using System.Text.Json;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Infrastructure.Text;

/// <summary>What a command answers: lines for people, an object for programs, and whether it did its work.</summary>
/// <param name="Exit">One of <see cref="ExitCode"/>.</param>
/// <param name="Json">For programs: one of the answers of <see cref="WireJson"/>.</param>
public sealed record Reply(int Exit, IReadOnlyList<string> Lines, object Json)
{
    /// <summary>The transfers whose outcome it tells.</summary>
    public IReadOnlyList<TransferId> Outcomes { get; init; } = [];

    /// <summary>Whether <see cref="Lines"/> are an error.</summary>
    public bool IsError => Json is ProblemDto;

    /// <summary>The object for programs, on one line.</summary>
    public string JsonText => Json is JsonElement relayed
        ? relayed.GetRawText()
        : JsonSerializer.Serialize(Json, Json.GetType(), WireJson.Default);

    /// <summary>An error of one sentence.</summary>
    public static Reply Error(int exit, string kind, string sentence) => new(
        exit, [sentence], new ProblemDto(ProblemTypes.Prefix + kind, kind.Replace('-', ' '), null, sentence));

    /// <summary>The reply to this command. An error does not repeat the command's secrets.</summary>
    public Reply WithoutSecretsOf(string? command)
    {
        if (Json is not ProblemDto problem)
        {
            return this;
        }

        string[] words = [.. CommandTokenizer.Split($"{command}").SelectMany(each => each.Words)];
        string? Hide(string? text) => text is null ? null : Secrets.Hide(text, words);
        return this with
        {
            Lines = [.. Lines.Select(line => Hide(line)!)],
            Json = problem with { Detail = Hide(problem.Detail), Summary = Hide(problem.Summary) },
        };
    }
}
