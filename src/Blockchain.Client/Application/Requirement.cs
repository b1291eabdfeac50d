using Blockchain.Client.Service;

namespace Blockchain.Client.Application;

/// <summary>How an operation finds out the state of the client's copy.</summary>
public enum CopyCheck
{
    /// <summary>Its answer does not come from the copy.</summary>
    None,

    /// <summary>From what the client already knows, which costs no round trip.</summary>
    Known,

    /// <summary>By asking the bank, unless the client is a member and has its link.</summary>
    AskUnlessMember,

    /// <summary>By asking the bank for its last block, and waiting briefly for that.</summary>
    Ask,
}

/// <summary>What a kind of operation needs. Every command, route and <see cref="Order"/> declares one of these, and
/// <see cref="ClientApplication.RunAsync"/> enforces it.</summary>
/// <param name="Needs">What a script or an HTTP request first waits for. A prompt does not.</param>
/// <param name="Accepts">The worst copy that it runs on. With a worse one, it waits.</param>
public sealed record Requirement(Needs Needs, CopyCheck Check, CopyLevel Accepts = CopyLevel.Partial)
{
    public static readonly Requirement Nothing = new(Needs.Nothing, CopyCheck.None);

    public static readonly Requirement LockState = new(Needs.View, CopyCheck.None);

    /// <summary>The bank confirms the answer itself.</summary>
    public static readonly Requirement Balance = new(Needs.Bank, CopyCheck.None);

    /// <summary>The balances, the chain and the queue together.</summary>
    public static readonly Requirement Overview = new(Needs.Membership, CopyCheck.Known);

    public static readonly Requirement Read = new(Needs.Chain, CopyCheck.Ask);

    /// <summary>Blocks at a prompt, whose user may be delaying them in order to watch them arrive.</summary>
    public static readonly Requirement Inspection = new(Needs.Chain, CopyCheck.AskUnlessMember);

    /// <summary>A read on which a program bases its next payment, so it waits longer for blocks.</summary>
    public static readonly Requirement Lookup = Read with { BlockTimeout = BankWait.Patience };

    /// <summary>A lookup whose answer later blocks cannot make wrong.</summary>
    public static readonly Requirement KnownTransfer = new(Needs.Nothing, CopyCheck.Known);

    /// <summary>A client that has not joined does not say that a key is unused.</summary>
    public static readonly Requirement UnknownKey = Lookup with { Needs = Needs.Bank };

    /// <summary>The ledger itself checks the funds and the idempotency key, so any copy will do.</summary>
    public static readonly Requirement Transfer = new(Needs.Membership, CopyCheck.Known) { Replays = true };

    /// <summary>A refund or a setting, which refers to blocks that may just have arrived.</summary>
    public static readonly Requirement ResolvedOrder = Transfer with { Check = CopyCheck.Ask };

    /// <summary>Only a whole copy shows whether it is a retry. See <see cref="CopyGuard.BeforeCollectingAsync"/>.
    /// </summary>
    public static readonly Requirement KeyedCollection = Transfer with { Accepts = CopyLevel.Stale };

    /// <summary>Its rows are compared with all of the account's own entries.</summary>
    public static readonly Requirement List = ResolvedOrder with { Accepts = CopyLevel.Stale };

    /// <summary>The retry of unpaid collections. See <see cref="CopyGuard.BeforeCollectingAsync"/>.</summary>
    public static readonly Requirement Retry = List with { Replays = false };

    /// <summary>Whether it still reports an earlier attempt with the same key after a wait has failed.</summary>
    public bool Replays { get; private init; }

    /// <summary>Whether it may submit an order.</summary>
    public bool Submits => Needs == Needs.Membership && !ReferenceEquals(this, Overview);

    /// <summary>How long to wait for blocks that the bank says it has.</summary>
    public TimeSpan BlockTimeout { get; private init; } = ClientSessionExtensions.SyncTimeout;

    /// <summary>A dry run moves nothing, so it answers from any copy.</summary>
    public Requirement OrDryRun(bool dryRun) =>
        dryRun ? this with { Needs = Needs.Bank, Check = CopyCheck.Ask, Accepts = CopyLevel.Partial } : this;
}
