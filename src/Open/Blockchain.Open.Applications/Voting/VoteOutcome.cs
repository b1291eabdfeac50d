using Blockchain.Infrastructure;

namespace Blockchain.Open.Applications.Voting;

/// <summary>What became of a vote.</summary>
internal enum VoteResult
{
    /// <summary>It counts, or waits for a block and will.</summary>
    Accepted,

    /// <summary>It was not taken now and may be later.</summary>
    Retry,

    /// <summary>It will never count.</summary>
    Invalid,
}

/// <summary>What became of a vote, and why.</summary>
/// <param name="Result">In a word.</param>
/// <param name="Reason">The cause, in words; empty for a vote that counts.</param>
/// <param name="Txid">The ballot's transaction; null when there is none.</param>
/// <param name="Height">The block that has it; null while it waits.</param>
internal sealed record VoteOutcome(VoteResult Result, string Reason, string? Txid, int? Height)
{
    /// <summary>Whether the ballot was last seen in the mempool.</summary>
    public bool IsPending { get; init; }

    /// <summary>Whether it was not cast because of a question.</summary>
    public bool IsQuestioned { get; init; }

    /// <summary>The exit code for this result. A ballot that waits for a block is judged when the command ends.
    /// </summary>
    public int Code => Result switch
    {
        VoteResult.Accepted => ExitCode.Done,
        VoteResult.Retry => ExitCode.Unreachable,
        _ => ExitCode.Failed,
    };

    /// <summary>The vote counts.</summary>
    public static VoteOutcome Counted(string txid, int height) => new(VoteResult.Accepted, string.Empty, txid, height);

    /// <summary>The vote waits for a block.</summary>
    public static VoteOutcome Waiting(string txid, string reason) => new(VoteResult.Accepted, reason, txid, null);

    /// <summary>The vote was not taken now.</summary>
    public static VoteOutcome Again(string reason) => new(VoteResult.Retry, reason, null, null);

    /// <summary>The vote will never count.</summary>
    public static VoteOutcome Refused(string reason) => new(VoteResult.Invalid, reason, null, null);
}
