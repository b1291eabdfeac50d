using Blockchain.Infrastructure.Errors;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Applications.Voting;

/// <summary>Where a ballot is.</summary>
internal enum BallotState
{
    /// <summary>It waits for a block.</summary>
    Waiting,

    /// <summary>It is in a block and counts.</summary>
    Counted,

    /// <summary>It does not count: mostly since another ballot of the voter does.</summary>
    Replaced,
}

/// <summary>A ballot that was cast here, and where it was seen last. When its node ends, the one that takes the place
/// may know neither the ballot nor its block: then it is handed in again.</summary>
internal sealed class CastBallot(Transaction.Ballot ballot, WriteAttempt attempt)
{
    /// <summary>The signed ballot.</summary>
    public Transaction.Ballot Transaction => ballot;

    public WriteAttempt Attempt => attempt;

    /// <summary>The voter's id.</summary>
    public string Voter => ballot.Voter;

    /// <summary>What was chosen.</summary>
    public string Choice => ballot.Choice;

    /// <summary>Its transaction.</summary>
    public string Txid { get; } = ballot.Id.ToString();

    /// <summary>Where it was seen last.</summary>
    public BallotState State { get; private set; }

    /// <summary>Why the node does not have it; empty if it does.</summary>
    public string Reason { get; private set; } = string.Empty;

    /// <summary>Whether another election took the name. Then <see cref="Reason"/> says where it counts.</summary>
    public bool IsElectionReplaced { get; private set; }

    /// <summary>Whether it waits since it was handed in again.</summary>
    public bool IsSentAgain { get; private set; }

    /// <summary>Whether the node lacks it and will not take it, although its chain has no conflict.</summary>
    public bool IsMissing => State == BallotState.Waiting && Reason.Length > 0;

    /// <summary>The block that has it; null while none has.</summary>
    public int? Height { get; private set; }

    /// <summary>Confirmations when it was seen last.</summary>
    public int Confirmations { get; private set; }

    /// <summary>Notes what the node says of it. Even a replaced ballot can count again.</summary>
    public void Update(TransactionStatus status, bool isSentAgain = false)
    {
        State = status.State switch
        {
            TransactionState.Confirmed => BallotState.Counted,
            TransactionState.Dropped => BallotState.Replaced,
            _ => BallotState.Waiting,
        };
        (Height, Confirmations, Reason) = (status.Height, status.Confirmations, status.Reason ?? string.Empty);
        (IsSentAgain, IsElectionReplaced) = (isSentAgain, false);
        attempt.Observe(status.IsAtNode);
    }

    /// <summary>Notes that another election has taken the name.</summary>
    public void LoseElection(string reason)
    {
        Update(new TransactionStatus(
            TransactionState.Dropped,
            "does not count in the election that was opened, and may be counted in the other one of that "
                + $"name: {reason}"));
        IsElectionReplaced = true;
    }
}
