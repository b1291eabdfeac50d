using System.Globalization;
using System.Text.Json;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Applications.Watch;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Voting;

/// <summary>What the voting machine says.</summary>
internal static class VoteText
{
    /// <summary>Asks what to do.</summary>
    public const string Option = "Enter option ('a' add record, 'd' display tally, 'q' quit): ";

    /// <summary>Asks who votes.</summary>
    public const string Voter = "Enter voter id: ";

    /// <summary>Asks for what.</summary>
    public const string Choice = "Enter choice: ";

    /// <summary>The vote will never count.</summary>
    public const string Invalid = "Invalid/duplicate vote";

    /// <summary>What became of a vote.</summary>
    public static string Describe(VoteOutcome outcome) => PlainText.Line(outcome switch
    {
        { Result: VoteResult.Accepted, Height: { } height } =>
            string.Create(CultureInfo.InvariantCulture, $"Vote added: block {height}"),
        { IsQuestioned: true } => $"No vote was cast. {outcome.Reason}",
        { IsPending: true } => $"Vote accepted, but not yet in a block: {outcome.Reason}",
        { Result: VoteResult.Accepted } => $"Vote accepted: {outcome.Reason}",
        { Result: VoteResult.Retry } => $"Retry: {outcome.Reason}",
        _ => $"{Invalid}: {outcome.Reason}",
    });

    /// <summary>The same as JSON.</summary>
    public static string ToJson(
        string voter, string choice, VoteOutcome outcome, WriteAttempt attempt) => JsonLine.Of(writer =>
    {
        writer.WriteString("command", "add");
        writer.WriteString("voter", voter);
        writer.WriteString("choice", choice);
        writer.WriteString("result", outcome.Result.ToString().ToLowerInvariant());
        WriteNumber(writer, "height", outcome.Height);
        writer.WriteString("txid", attempt.Outcome == WriteOutcome.NotApplied ? outcome.Txid : attempt.Txid);
        writer.WriteString("reason", outcome.Reason.Length == 0 ? null : outcome.Reason);
        if (outcome.Height is null)
        {
            writer.WriteString("outcome", attempt.Outcome.Name());
        }
    });

    /// <summary>The count as a table.</summary>
    public static IEnumerable<string> Describe(ElectionDto? election)
    {
        if (election is null || (election.Ballots == 0 && election.Choices.Length == 0))
        {
            return election is { Pending: > 0 }
                ? [$"{WatchText.Count(election.Pending, "ballot")} unconfirmed, none counted yet"]
                : ["No votes yet"];
        }

        TextTable table = new("choice", ">votes");
        IEnumerable<TallyDto> unchosen = election.Choices
            .Where(choice => election.Tally.All(line => line.Choice != choice))
            .Select(choice => new TallyDto(choice, 0));
        foreach (TallyDto line in election.Tally.Concat(unchosen))
        {
            table.Add(PlainText.Line(line.Choice), line.Votes.ToString(CultureInfo.InvariantCulture));
        }

        string turnout = election.RollSize > 0
            ? $"{election.Ballots} of {WatchText.Count(election.RollSize, "voter")} "
                + $"{(election.Ballots == 1 ? "has" : "have")} voted"
            : WatchText.Count(election.Ballots, "ballot");
        string waiting = election.Pending > 0
            ? string.Create(CultureInfo.InvariantCulture, $", {election.Pending} unconfirmed")
            : string.Empty;
        return
        [
            .. table.Lines(),
            string.Create(CultureInfo.InvariantCulture, $"{turnout} up to block {election.Height}{waiting}"),
            .. LookAlikes.In(election).Select(group => PlainText.Line(
                $"these {group.Kind} look alike, but are counted separately: "
                    + string.Join(", ", group.Names.Select(LookAlikes.Quote)))),
        ];
    }

    /// <summary>The same as JSON.</summary>
    public static string ToJson(string name, ElectionDto? election) => JsonLine.Of(writer =>
    {
        writer.WriteString("command", "tally");
        writer.WriteString("election", name);
        writer.WriteStartObject("tally");
        foreach (TallyDto line in election?.Tally ?? [])
        {
            writer.WriteNumber(line.Choice, line.Votes);
        }

        writer.WriteEndObject();
        writer.WriteNumber("ballots", election?.Ballots ?? 0);
        writer.WriteNumber("pending", election?.Pending ?? 0);
        WriteNumber(writer, "height", election?.Height);
        writer.WriteStartArray("lookalikes");
        foreach ((string kind, string[] names) in LookAlikes.In(election))
        {
            writer.WriteStartObject();
            writer.WriteStartArray(kind);
            Array.ForEach(names, writer.WriteStringValue);
            writer.WriteEndArray();
            writer.WriteEndObject();
        }

        writer.WriteEndArray();
    });

    /// <summary>Where a ballot has gone.</summary>
    public static string Describe(CastBallot ballot) => PlainText.Line(ballot.State switch
    {
        BallotState.Counted => string.Create(
            CultureInfo.InvariantCulture, $"the ballot of {ballot.Voter} is in block {ballot.Height} now, and counts"),
        _ when ballot.IsMissing => $"the ballot of {ballot.Voter} is missing at this node: {ballot.Reason}",
        BallotState.Waiting when ballot.IsSentAgain =>
            $"the current node did not have the ballot of {ballot.Voter}, so it was sent again",
        BallotState.Waiting => $"the ballot of {ballot.Voter} is back in the mempool, unconfirmed",
        _ when ballot.IsElectionReplaced => $"the ballot of {ballot.Voter} {ballot.Reason}",
        _ => $"the ballot of {ballot.Voter} does not count: {ballot.Reason}",
    });

    /// <summary>Where a ballot is at the end.</summary>
    public static string DescribeFinal(CastBallot ballot)
    {
        string status = ballot.State switch
        {
            BallotState.Counted => $"block {ballot.Height}, {TransactionStatus.Count(ballot.Confirmations)}",
            _ when ballot.IsMissing => $"missing at this node: {ballot.Reason}",
            BallotState.Waiting => "unconfirmed",
            _ when ballot.IsElectionReplaced => ballot.Reason,
            _ => $"does not count: {ballot.Reason}",
        };
        return PlainText.Line($"voter {ballot.Voter}: {ballot.Choice}, {status}");
    }

    /// <summary>Where a ballot is, as JSON.</summary>
    public static string ToJson(CastBallot ballot) => JsonLine.Of(writer =>
    {
        writer.WriteString("event", "ballot");
        writer.WriteString("voter", ballot.Voter);
        writer.WriteString("choice", ballot.Choice);
        writer.WriteString("state", ballot.State.ToString().ToLowerInvariant());
        WriteNumber(writer, "height", ballot.Height);
        writer.WriteNumber("confirmations", ballot.Confirmations);
        writer.WriteString("txid", ballot.Txid);
        writer.WriteString("reason", ballot.Reason.Length == 0 ? null : ballot.Reason);
        if (ballot.Attempt.Outcome != WriteOutcome.Applied)
        {
            writer.WriteString("outcome", ballot.Attempt.Outcome.Name());
        }
    });

    private static void WriteNumber(Utf8JsonWriter writer, string name, int? number)
    {
        if (number is { } value)
        {
            writer.WriteNumber(name, value);
        }
        else
        {
            writer.WriteNull(name);
        }
    }
}
