using Blockchain.Client.Service;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <summary>What shows that other members have the same chain as this client.</summary>
/// <param name="Code">The last block's index and the start of its hash, for two members to compare by eye.</param>
public sealed record CopyStatus(string Code, Witnessed? Confirmed, Witnessed? Disputed)
{
    // The bank writes both sides of a fork, so it needs only a collision: 2^48 hashes for each block.
    private const int CodeDigits = 24;

    public static Task<CopyStatus> ReadAsync(IClientSession session) => session.ReadAsync(
        process => new CopyStatus(
            CodeOf(process.Ledger), session.Witnesses?.Confirmed, session.Witnesses?.Disputed));

    private static string CodeOf(LedgerState ledger) => ledger.Count == 0
        ? string.Empty
        : $"{ledger.Count - 1}: " + string.Join(
            ' ', ledger.Head.ToString()[..CodeDigits].Chunk(4).Select(digits => new string(digits)));
}
