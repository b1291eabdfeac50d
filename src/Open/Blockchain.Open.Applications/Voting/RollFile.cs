using System.Text.RegularExpressions;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Voting;

/// <summary>A file with the voters of an election: a line each, the id, a space, tab, comma or semicolon, and the
/// key; <c>#</c> begins a comment. Either, or the whole line, may be quoted as in CSV.</summary>
internal static partial class RollFile
{
    private const int MaxLength = 1 << 20;

    /// <summary>The line for a voter, with the id quoted if it would otherwise be read differently.</summary>
    public static string LineOf(string voter, string key) => voter is ['#' or '"' or ',' or ';', ..] or [.., ',' or ';']
        ? $"\"{voter.Replace("\"", "\"\"")}\" {key}"
        : $"{voter} {key}";

    /// <summary>Reads a file.</summary>
    /// <exception cref="CliException">It cannot be read, or a line is not one voter.</exception>
    public static IReadOnlyList<RollEntry> Read(string path, Action<string>? warn = null)
    {
        try
        {
            return Parse(UserText.ReadAll(path, MaxLength).Split('\n'), path, warn);
        }
        catch (FormatException fault)
        {
            throw new CliException(ExitCode.Usage, $"{path} is not a voter roll: {fault.Message}.", fault);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CliException(
                ExitCode.Failed,
                $"the roll {path} cannot be read: {fault.Message.TrimEnd('.')}. Specify another.", fault);
        }
    }

    /// <summary>Reads lines.</summary>
    /// <param name="name">What to call them when one is wrong.</param>
    /// <param name="warn">Receives a message for each line that is accepted but is probably a mistake.</param>
    /// <exception cref="CliException">A line is not one voter.</exception>
    public static IReadOnlyList<RollEntry> Parse(IEnumerable<string> lines, string name, Action<string>? warn = null)
    {
        List<RollEntry> roll = [];
        HashSet<string> voters = new(StringComparer.Ordinal);
        int number = 0;
        foreach (string line in lines)
        {
            number++;
            string text = ContentOf(line);
            if (text.StartsWith('#') && AnyKey().IsMatch(text))
            {
                warn?.Invoke(
                    $"{name}, line {number} contains a key but is skipped as a comment. If the voter's id begins "
                        + "with #, put the id in double quotes.");
            }

            if (text.Length == 0 || text[0] == '#' || (roll.Count == 0 && Heading().IsMatch(text)))
            {
                continue;
            }

            if (PlainText.IsDamaged(text))
            {
                throw Wrong(name, number, "it is not UTF-8. Save the file as UTF-8");
            }

            Match row = Row().Match(text);
            if (!Ed25519Key.TryParse(row.Groups["key"].ValueSpan, out Ed25519Key key))
            {
                throw Wrong(name, number, "expected a voter id, a space and a key of 64 hexadecimal digits");
            }

            string voter = VotingNames.Of(row.Groups["quoted"] is { Success: true } quoted
                ? quoted.Value.Replace("\"\"", "\"").Trim()
                : row.Groups["id"].Value);
            if (FaultOf(voter, row) is { } fault)
            {
                throw Wrong(name, number, fault);
            }

            if (!voters.Add(voter))
            {
                throw Wrong(name, number, $"voter '{voter}' is already on the roll");
            }

            if (roll.Count == OpenLimits.Roll)
            {
                throw Wrong(name, number, $"a roll has at most {OpenLimits.Roll} voters");
            }

            if (row.Groups["id"].Value is ['"', .. var rest] && !rest.Contains('"'))
            {
                warn?.Invoke($"{name}, line {number} has an unmatched quote, which becomes part of the voter's id.");
            }

            roll.Add(new RollEntry(voter, key));
        }

        return roll.Count > 0
            ? roll
            : throw new CliException(
                ExitCode.Usage, $"the roll {name} has no voters. Omit --roll to let anyone vote.");
    }

    /// <summary>Why no roll accepts this id, or null. An election cannot be amended, so an id that its voter cannot
    /// type would exclude that voter for good.</summary>
    public static string? FaultOf(string voter)
    {
        if (Characters.Count(voter) is 0 or > OpenLimits.BallotCharacters)
        {
            return $"a voter's id has 1 to {OpenLimits.BallotCharacters} characters";
        }

        if (PlainText.IsDamaged(voter))
        {
            return "the voter's id is not UTF-8";
        }

        return Invisible().Match(voter) is { Success: true } found
            ? $"the voter's id contains the invisible character U+{(int)found.Value[0]:X4}"
            : null;
    }

    private static string? FaultOf(string voter, Match row) =>
        row.Groups["id"].ValueSpan.ContainsAny($"\t{row.Groups["separator"]}")
            ? "it has more than two columns. Remove the others, or quote the id"
            : FaultOf(voter);

    // A spreadsheet quotes a line that was pasted into one cell if it contains a separator or a quote.
    private static string ContentOf(string line)
    {
        string text = line.Trim().Trim(',', ';').Trim();
        return QuotedLine().Match(text) is { Success: true } quoted
            ? quoted.Groups["cell"].Value.Replace("\"\"", "\"").Trim()
            : text;
    }

    [GeneratedRegex("""^"(?<cell>([^"]|"")*)"$""", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex QuotedLine();

    [GeneratedRegex("[0-9a-fA-F]{64}")]
    private static partial Regex AnyKey();

    [GeneratedRegex(
        """^("(?<quoted>([^"]|"")*)"|(?<id>.*?))(\s*(?<separator>[,;])\s*|\s+)"?(?<key>[0-9a-fA-F]+)"?$""",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Row();

    [GeneratedRegex("""^"?(voter|id|voter.?id|name)"?[\s,;]+"?(public.?)?key"?$""", RegexOptions.IgnoreCase)]
    private static partial Regex Heading();

    // Between letters, joiners and the ideographic space are ordinary spelling in some scripts.
    [GeneratedRegex(@"[\p{Cc}\p{Cf}\p{Z}-[ \u200c\u200d\u3000]]|^\p{Cf}|\p{Cf}$")]
    private static partial Regex Invisible();

    private static CliException Wrong(string name, int number, string cause) =>
        new(ExitCode.Usage, $"{name}, line {number}: {cause}. 'blockchain vote key VOTER' prints such a line.");
}
