using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>One payment or record that the user means to make once.</summary>
/// <param name="coins">Null for <c>all</c>.</param>
/// <param name="text">Null for a payment.</param>
internal sealed class Purpose(int? coins, string? text, string? key)
{
    public int? Amount => coins;

    public string? Text => text;

    public string? Key => key;

    /// <summary>The transactions that a node accepted or a command reported for it.</summary>
    public HashSet<string> Ids { get; } = [];
}

/// <summary>Compares what commands print with what the nodes have.</summary>
internal sealed partial class WalletRules(WalletWorld world)
{
    public const string DoublePayment = "paid twice";
    public const string SilentLoss = "vanished silently";
    private readonly Dictionary<string, Transaction> _accepted = [];
    private readonly HashSet<string> _reported = [];

    public List<Purpose> Purposes { get; } = [];

    public List<string> Violations { get; } = [];

    /// <summary>The claims that were checked, to show that a run reached them.</summary>
    public HashSet<string> Claims { get; } = [];

    public void Require(bool holds, string violation)
    {
        if (!holds)
        {
            Violations.Add(violation);
        }
    }

    public async Task NoteAsync(Purpose? purpose, Connection connection, CommandRun run)
    {
        foreach (Transaction transaction in connection.Accepted)
        {
            _accepted[$"{transaction.Id}"] = transaction;
            purpose?.Ids.Add($"{transaction.Id}");
        }

        if (run.Sent is { } id)
        {
            _reported.Add(id);
            purpose?.Ids.Add(id);
        }

        Require(!run.Error.Contains("sent nothing") || connection.Accepted.Count == 0, $"untrue: {run.Error}");
        await CheckTextAsync(connection.Node, run.Error);
    }

    public async Task CheckOutcomeAsync(Connection connection, WriteOutcome outcome, string? txid)
    {
        Transaction[] held = [.. await connection.Node.ConfirmedAsync(), .. await connection.Node.MempoolAsync()];
        bool isTrue = outcome switch
        {
            WriteOutcome.NotApplied => connection.Accepted.Count == 0,
            WriteOutcome.Applied => held.Any(each => $"{each.Id}" == txid),
            _ => txid is not null && connection.Requests.Any(hop => hop.IsPost),
        };
        Claims.Add(outcome.Name());
        Require(isTrue, $"the outcome of {txid} is not {outcome.Name()}");
        Require(connection.Accepted.All(each => $"{each.Id}" == txid), $"the node accepted another than {txid}");
    }

    public async Task CheckPaymentsAsync()
    {
        Purpose[] keyed = [.. Purposes.Where(each => each.Key is not null)];
        Require(keyed.All(each => each.Ids.Count <= 1), "a key names two transactions");
        Require(keyed.SelectMany(each => each.Ids).CountBy(id => id).All(each => each.Value == 1), "keys share one");
        foreach (IsolatedNode node in (IsolatedNode[])[world.A, world.B])
        {
            string[] confirmed = [.. (await node.ConfirmedAsync()).Select(each => $"{each.Id}")];
            Require(Purposes.All(each => confirmed.Count(each.Ids.Contains) <= 1), DoublePayment);
        }
    }

    /// <returns>The transactions that the commands advise resending.</returns>
    public async Task<string[]> CheckListingsAsync(IsolatedNode node)
    {
        Connection connection = new(node);
        CommandRun[] runs = [await world.HistoryAsync(connection), await world.RecordsAsync(connection)];
        Require(runs.All(run => run.Code == 0) && !connection.Requests.Any(hop => hop.IsPost), "a listing failed");
        string warnings = string.Concat(runs.Select(run => run.Warnings));
        await CheckTextAsync(node, warnings);
        string output = string.Concat(runs.Select(run => run.Output));
        string[] named = [.. Claim().Matches(warnings).Select(claim => claim.Groups[1].Value)];
        Require(_reported.All(id => output.Contains(id) || named.Contains(id)), SilentLoss);
        return [.. runs.SelectMany(run => run.AdvisedInWarnings)];
    }

    public async Task CheckBalanceAsync(bool asJson, IsolatedNode first, IsolatedNode second)
    {
        if (asJson)
        {
            JsonNode balance = JsonNode.Parse((await world.BalanceAsync(asJson, first)).Output)!;
            foreach (JsonNode? each in balance["unconfirmed"]!.AsArray())
            {
                await CheckClaimAsync(first, (string)each!["txid"]!, (string)each["state"]!);
            }

            return;
        }

        (BlockHash[] one, BlockHash[] other) = (await first.HashesAsync(), await second.HashesAsync());
        int common = one.Intersect(other).Count();
        string output = (await world.BalanceAsync(asJson, first, second)).Output;
        bool isForked = common < Math.Min(one.Length, other.Length);
        string agreement = one.Length == other.Length ? "agree" : $"agree up to block {common - 1}";
        Require(output.Contains($"branches from block {common}") == isForked, $"wrong about a fork: {output}");
        Require(!output.Contains("agree") || (!isForked && output.Contains(agreement)), $"untrue: {output}");
        Claims.UnionWith(((string[])["agree", "branches"]).Where(output.Contains));
    }

    public async Task CheckBallotsAsync(VoteSession session, IsolatedNode node)
    {
        await session.LookAsync(_ => { }, default);
        (Transaction[] confirmed, Transaction[] mempool) = (await node.ConfirmedAsync(), await node.MempoolAsync());
        foreach (CastBallot ballot in session.Cast)
        {
            TransactionId id = ballot.Transaction.Id;
            Transaction? counted =
                confirmed.OfType<Transaction.Ballot>().SingleOrDefault(each => each.Voter == ballot.Voter);
            string truth = counted switch
            {
                null => mempool.Any(each => each.Id == id) ? "unconfirmed" : "missing",
                _ => counted.Id == id ? "confirmation" : "does not count",
            };
            Claims.Add(truth);
            Require(VoteText.DescribeFinal(ballot).Contains(truth), $"not {truth}: {VoteText.DescribeFinal(ballot)}");
        }
    }

    private async Task CheckTextAsync(IsolatedNode node, string text)
    {
        foreach (Match claim in Claim().Matches(text))
        {
            await CheckClaimAsync(node, claim.Groups[1].Value, claim.Groups[2].Value);
        }
    }

    private async Task CheckClaimAsync(IsolatedNode node, string id, string claim)
    {
        Transaction[] chain = await node.ConfirmedAsync();
        bool isConfirmed = chain.Any(each => $"{each.Id}" == id);
        bool isPending = (await node.MempoolAsync()).Any(each => $"{each.Id}" == id);
        bool? hasConflict = _accepted.TryGetValue(id, out Transaction? sent) ? chain.Any(sent.SharesInputWith) : null;
        bool isTrue = claim switch
        {
            "pending" => isPending,
            "confirmed" => isConfirmed,
            "dropped" => !isConfirmed && hasConflict != false,
            "missing" => !isConfirmed && !isPending && hasConflict != true,
            _ => !isConfirmed && !isPending && hasConflict != true && !_reported.Contains(id),
        };
        Claims.Add(claim);
        Require(isTrue, $"{id} is not {claim}");
    }

    [GeneratedRegex(@"(\w{64})(?: of \S+ to \w+)? (?:is still|is|was|has an) "
        + "(pending|confirmed|missing|dropped|unknown)")]
    private static partial Regex Claim();
}
