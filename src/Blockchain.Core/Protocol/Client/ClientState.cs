using System.Collections.Immutable;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>What a client knows when it starts: what it stored in its earlier lives, and where it now
/// listens.</summary>
public sealed record ClientState
{
    /// <summary>Name of the client.</summary>
    public required string Name { get; init; }

    /// <summary>Its key.</summary>
    public required PublicKey PublicKey { get; init; }

    /// <summary>Whether the key was made for an account with this name. Any other key may be run under any name.
    /// </summary>
    public bool IsNameBound { get; init; }

    /// <summary>Null for a client that neither sends challenges nor answers them.</summary>
    public WitnessKeys? Witness { get; init; }

    /// <summary>Counts its starts, from 1; the host stores it before this life begins.</summary>
    public required long Incarnation { get; init; }

    /// <summary>Where peers reach it in this life.</summary>
    public required string Endpoint { get; init; }

    /// <summary>The stored chain, replayed. Empty for a new client.</summary>
    public LedgerState Ledger { get; init; } = new();

    /// <summary>The latest checkpoint of the bank, null for none.</summary>
    public Checkpoint? Checkpoint { get; init; }

    /// <summary>Transfers accepted from the user and not noted as settled, in the order of acceptance.</summary>
    public IReadOnlyList<Transfer> Intents { get; init; } = [];

    /// <summary>Most transfers that one request carries; 1 gives each its own critical section.</summary>
    public int MaxBatch { get; init; } = Limits.RequestTransfers;

    /// <summary>Whether to answer every REQUEST, even when a pending request makes the REPLY redundant.</summary>
    public bool AlwaysReplies { get; init; }

    /// <summary>False in a lesson, where each REQUEST shows all of its transfers.</summary>
    public bool TopsUp { get; init; } = true;

    /// <summary>Whether the client is in the lock group only while it has something to pay.</summary>
    public bool Follows { get; init; }

    /// <summary>How long a follower stays in the lock group after its last transfer, in milliseconds.</summary>
    public int LingerMs { get; init; } = 10_000;

    /// <summary>How long messages are held on their way here, in milliseconds. Waiting times grow by it.</summary>
    public int DelayMs { get; init; }

    /// <summary>The <see cref="ClientOutput.PersistIntent.Anchor"/> of each stored transfer. One without an anchor is
    /// taken to belong to the bank's history.</summary>
    public IReadOnlyDictionary<TransferId, BlockRef>? IntentAnchors { get; init; }

    /// <summary>What the last <see cref="ClientOutput.StoreHolds"/> has stored.</summary>
    public ImmutableHashSet<TransferId> Holds { get; init; } = [];

    /// <summary>The transfers that are noted as settled, but whose blocks a crash has lost. They must not pass for
    /// payments from another device when they settle again.</summary>
    public IReadOnlySet<TransferId> FinishedIntents { get; init; } = ImmutableHashSet<TransferId>.Empty;

    /// <summary>The key changes that led to its key, oldest first.</summary>
    public IReadOnlyList<KeyHandover> KeyHandovers { get; init; } = [];

    /// <summary>About how many blocks one step may settle, for a host with one thread; null for any number.</summary>
    public int? SettleBlocks { get; init; }

    internal bool AcceptsNameOf(Account own) => !IsNameBound || own == Ledger.FindNamed(Name);
}

/// <summary>Where a client stands.</summary>
public enum ClientPhase
{
    /// <summary>Asking the bank to join.</summary>
    Joining,

    /// <summary>Joined, and fetching the chain up to the view.</summary>
    Installing,

    /// <summary>A member: takes part in mutual exclusion.</summary>
    Member,

    /// <summary>Has told the bank that it leaves.</summary>
    Leaving,

    /// <summary>Stopped for good by contradicting evidence, or because the bank will never let it join.</summary>
    Stopped,

    /// <summary>A follower with nothing to pay: keeps the chain, and takes no part in mutual exclusion.</summary>
    Following,
}
