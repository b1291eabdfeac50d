using System.Text.RegularExpressions;
using ADRaffy.ENSNormalize;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Voting;

/// <summary>Finds names that the chain tells apart but people confuse: they differ only in case, accents, spaces or
/// invisible characters.</summary>
internal static partial class LookAlikes
{
    /// <summary>The groups of look-alikes among an election's choices, and among its voters.</summary>
    public static IEnumerable<(string Kind, string[] Names)> In(ElectionDto? election) =>
        Groups(election?.Tally.Select(line => line.Choice) ?? []).Select(names => ("choices", names))
            .Concat(Groups(election?.Voters ?? []).Select(names => ("voters", names)));

    /// <summary>What a ballot's voter and choice look like. A roll or a list of choices leaves no doubt.</summary>
    public static async Task<List<string>> OfBallotAsync(
        INodeApi node, ElectionDto? election, string voter, string choice, CancellationToken cancellation)
    {
        List<string> found = [];
        if (Find(election?.Voters ?? [], voter) is { } earlier)
        {
            found.Add($"Voter {Quote(voter)} looks like {Quote(earlier)}, who has voted already.");
        }

        if (election is not { Choices: [] })
        {
            return found;
        }

        TransactionDto[] pending = election.Pending == 0 ? [] : (await node.GetPendingAsync(cancellation)).Transactions;
        IEnumerable<string> waiting =
            pending.Where(each => each.Election == election.Name).Select(each => each.Choice).OfType<string>();
        if (Find([.. election.Tally.Select(line => line.Choice), .. waiting], choice) is { } other)
        {
            found.Add($"Choice {Quote(choice)} looks like {Quote(other)}, but would be counted separately.");
        }

        return found;
    }

    /// <summary>A sentence if an election's name seems to be a misspelling of another; otherwise null.</summary>
    /// <param name="election">The node's election of this name; null if it has none.</param>
    public static async Task<string?> OfElectionAsync(
        INodeApi node, string name, ElectionDto? election, CancellationToken cancellation)
    {
        string[] names = election?.Txid is null ? (await node.GetInfoAsync(cancellation)).Elections ?? [] : [];
        foreach (string other in names.Where(other => other != name && IsOneEditApart(Fold(name), Fold(other))))
        {
            // Names such as poll1 and poll2 are a series, unless someone took the trouble to open the other.
            bool isSeries = WithoutDigits(name) == WithoutDigits(other);
            if ((election is null && !isSeries)
                || (await node.FindElectionAsync(other, cancellation))?.Txid is not null)
            {
                return $"Election {Quote(name)} was never opened, and is separate from {Quote(other)}.";
            }
        }

        return null;
    }

    /// <summary>The name in quotes, with its invisible characters escaped.</summary>
    public static string Quote(string name) =>
        $"'{Invisible().Replace(name, found => $"\\u{(int)found.Value[0]:x4}")}'";

    private static IEnumerable<string[]> Groups(IEnumerable<string> names) =>
        names.GroupBy(Fold).Select(group => group.ToArray()).Where(group => group.Length > 1);

    private static string? Find(string[] names, string name) =>
        names.Contains(name) ? null : names.FirstOrDefault(other => Fold(other) == Fold(name));

    private static string Fold(string name) => Ignored().Replace(ENSNormalize.NF.NFD(name), "").ToUpperInvariant();

    private static string WithoutDigits(string name) => string.Concat(name.Where(each => !char.IsAsciiDigit(each)));

    // Equal, or apart by one insertion, deletion, substitution or transposition.
    private static bool IsOneEditApart(ReadOnlySpan<char> left, ReadOnlySpan<char> right)
    {
        int common = left.CommonPrefixLength(right);
        left = left[common..];
        right = right[common..];
        while (left is [.., var last] && right is [.., var other] && last == other)
        {
            left = left[..^1];
            right = right[..^1];
        }

        return Math.Max(left.Length, right.Length) <= 1
            || (left is [var first, var second] && right.SequenceEqual([second, first]));
    }

    [GeneratedRegex(@"[\p{Cf}\p{Z}\u0300-\u036f\ufe00-\ufe0f]")]
    private static partial Regex Ignored();

    [GeneratedRegex(@"[\p{Cf}\p{Z}\ufe00-\ufe0f-[ ]]")]
    private static partial Regex Invisible();
}
