using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Watch;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Applications.Voting;

/// <summary>Checks and summarizes an election before it is signed.</summary>
internal static class ElectionPreview
{
    /// <summary>One line with the number of voters and the choices.</summary>
    /// <exception cref="CliException">The election is malformed or exceeds a limit.</exception>
    public static string Of(string name, IReadOnlyList<string> choices, IReadOnlyList<RollEntry> roll)
    {
        if (FaultOf(new Transaction.Election(name, choices, roll, default, default)) is { } fault)
        {
            throw new CliException(ExitCode.Usage, $"the election is refused: {fault}.");
        }

        string voters = roll.Count == 0 ? "anyone may vote" : $"{WatchText.Count(roll.Count, "voter")} on the roll";
        string allowed = choices.Count == 0
            ? "any choice is allowed"
            : $"{WatchText.Count(choices.Count, "choice")}: {string.Join(", ", choices)}";
        return PlainText.Line($"Opening election {name}: {voters}; {allowed}");
    }

    private static string? FaultOf(Transaction.Election election) => TransactionForm.Check(election) switch
    {
        Refusal.None => null,
        Refusal.MalformedElection when election.Choices.Count > OpenLimits.Choices =>
            $"it has {election.Choices.Count} choices, and the limit is {OpenLimits.Choices}",
        Refusal.TooLarge =>
            $"with its roll and choices it takes {election.Size} bytes, and the limit is "
                + $"{OpenLimits.TransactionBytes}. Use shorter voter ids, or fewer voters or choices",
        var refusal => refusal.Describe(),
    };
}
