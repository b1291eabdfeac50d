using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;

namespace Blockchain.Client.Application;

/// <summary>The state of a transfer after an operation on it.</summary>
public abstract record TransferResult
{
    private TransferResult()
    {
    }

    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>What else a setting has changed, or still needs.</summary>
    public string? Note { get; init; }

    /// <summary>Whether an earlier request with the same idempotency key created the transfer.</summary>
    public bool IsReplay { get; init; }

    /// <summary>The outcome of the order that has this result. An abort moves no money, so it is not applied.
    /// </summary>
    public WriteOutcome Effect => this switch
    {
        Settled { Event.Block.Outcome: Outcome.Success } => WriteOutcome.Applied,
        Recorded { Block.Movement.Outcome: Outcome.Success } => WriteOutcome.Applied,
        Rejected { MayBeSent: true } => WriteOutcome.Unknown,
        Settled or Recorded or Preview or Unrecorded or Cancelled or Rejected => WriteOutcome.NotApplied,
        _ => WriteOutcome.Unknown,
    };

    /// <summary>It is stored on disk, and the caller did not wait for more.</summary>
    public sealed record Accepted(SubmitResult Submission) : TransferResult;

    /// <summary>It settled while the caller waited, as SUCCESS or ABORT.</summary>
    public sealed record Settled(ClientEvent.Settled Event) : TransferResult;

    /// <summary>It was already in the chain, in a block with a <see cref="Block.Movement"/>.</summary>
    public sealed record Recorded(Block Block, long Index, Hash Hash) : TransferResult;

    /// <summary>It is stored on disk and will settle unless it is cancelled.</summary>
    /// <param name="WaitingFor">The clients that it waits for, "a turn" or "the bank".</param>
    public sealed record Pending(Transfer Transfer, IReadOnlyList<string> WaitingFor) : TransferResult;

    /// <summary>It is held, or may be with the next view.</summary>
    public sealed record Held(HeldTransfer Stored) : TransferResult;

    /// <summary>A dry run: the outcome that it would have now. The transfer has no id.</summary>
    public sealed record Preview(Transfer Transfer, Outcome Outcome) : TransferResult;

    /// <summary>It would abort, and was not submitted because that would upgrade the ledger's format for nothing. The
    /// transfer has no id.</summary>
    public sealed record Unrecorded(Transfer Transfer, Outcome Outcome) : TransferResult;

    /// <summary>It was cancelled and will never be paid.</summary>
    public sealed record Cancelled(Transfer Transfer) : TransferResult
    {
        /// <summary>The names of its accounts, if it was held.</summary>
        public Wording? Names { get; init; }
    }

    /// <summary>Nothing was paid.</summary>
    public sealed record Rejected(Rejection Reason) : TransferResult
    {
        /// <summary>Whether the order was stored and is now held, so that its owner can still send it.</summary>
        public bool MayBeSent { get; init; }
    }
}
