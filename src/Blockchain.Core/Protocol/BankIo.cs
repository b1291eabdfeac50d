using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Core.Protocol;

/// <summary>Everything that can happen to a <see cref="BankProcess"/>. Closed.</summary>
public abstract record BankInput
{
    private BankInput()
    {
    }

    /// <summary>Time has passed. Hosts send one several times a second.</summary>
    /// <param name="NowMs">Milliseconds on a clock that never goes back.</param>
    /// <param name="UnixMs">Wall clock, for booking times only.</param>
    public sealed record Tick(long NowMs, long UnixMs) : BankInput;

    /// <summary>A client wants to be a member; the host has checked that it holds the key.</summary>
    /// <param name="Call">Names the call that waits for <see cref="BankOutput.AnswerJoin"/> or
    /// <see cref="BankOutput.RefuseJoin"/>.</param>
    public sealed record Join(long Call, JoinRequest Request) : BankInput
    {
        /// <summary>The client on whose link the join came, and is answered; null for a call.</summary>
        internal int? Link { get; init; }

        /// <summary>The account of a follower that wants a place in a round; null for every other join.</summary>
        internal int? Follower { get; init; }
    }

    /// <summary>The owner of an account gives it another key. A client that runs with the key before is taken out of
    /// the view.</summary>
    public sealed record ChangeKey(NewKey Key) : BankInput;

    /// <summary>A client's link is up. The host has checked that it holds the key of account
    /// <paramref name="Client"/>.</summary>
    public sealed record Connected(int Client) : BankInput
    {
        /// <summary>What the client declared on this link.</summary>
        public ProgramVersion Version { get; init; } = ProgramVersion.Current;
    }

    /// <summary>A client's link is down. The client stays a member if it is soon back.</summary>
    public sealed record Disconnected(int Client) : BankInput;

    /// <summary>A message of a client.</summary>
    /// <param name="SignatureHolds">For <see cref="ToBank.Apply"/>: whether the host found the signature to be the
    /// client's. Checked outside the loop, so that nobody waits for it.</param>
    public sealed record Received(int Client, ToBank Message, bool SignatureHolds = false) : BankInput;

    /// <summary>The blocks up to this index are on disk.</summary>
    public sealed record Persisted(long Index) : BankInput;

    /// <summary>The signature that <see cref="BankOutput.SignCheckpoint"/> asked for.</summary>
    public sealed record CheckpointSigned(Checkpoint Checkpoint) : BankInput;

    /// <summary>Blocks that <see cref="BankOutput.Fetch"/> asked for.</summary>
    /// <param name="From">Index of the first.</param>
    /// <param name="Blocks">The blocks, in order; none when the client has none.</param>
    public sealed record Fetched(long From, IReadOnlyList<Block> Blocks) : BankInput;

    /// <summary>The client of <see cref="BankOutput.Fetch"/> did not answer.</summary>
    public sealed record FetchFailed : BankInput;

    /// <summary>The operator takes a client out of the view.</summary>
    public sealed record Evict(int Client) : BankInput;

    /// <summary>The operator has changed the policy, and the host has stored it.</summary>
    public sealed record SetPolicy(BankPolicy Policy) : BankInput;

    /// <summary>Records an order, in a view change within this step. Nothing is recorded unless
    /// <see cref="BankProcess.IsComplete"/> and the ledger allows the order; the host retries. An order that the ledger
    /// allows ends the wait of an idle bank.</summary>
    public sealed record Book(OperatorOrder Order) : BankInput;

    /// <summary>Records deposits in one view change, under the same conditions as <see cref="Book"/>. It stops before
    /// the first that the ledger refuses or that repeats an id or key, and at <see cref="Limits.ViewChanges"/>.
    /// </summary>
    public sealed record BookDeposits(IReadOnlyList<OperatorOrder.Deposit> Deposits) : BankInput;

    /// <summary>A stopped client has shown where its chain leaves the ledger. The host has checked that its blocks lead
    /// from the ledger's to the checkpoint.</summary>
    /// <param name="From">The index of the first block that differs from the ledger's.</param>
    /// <param name="Hashes">The hashes of the blocks from there to the checkpoint.</param>
    public sealed record ForkReported(string Holder, Checkpoint Checkpoint, long From, IReadOnlyList<Hash> Hashes)
        : BankInput
    {
        public bool Contains(BlockRef block) =>
            block.Index >= From && block.Index - From < Hashes.Count && Hashes[(int)(block.Index - From)] == block.Hash;
    }

    /// <summary>Opens all of these accounts or none, under the same conditions as <see cref="Book"/>.</summary>
    public sealed record Import(IReadOnlyList<ImportedAccount> Accounts) : BankInput;

    /// <summary>Gives an unclaimed account another temporary key, under the same conditions as <see cref="Book"/>.
    /// </summary>
    public sealed record Reinvite(NewKey Key) : BankInput;

    /// <summary>Makes an idle bank stop waiting for a first client, without an order.</summary>
    public sealed record OperatorWaiting : BankInput;

    /// <summary>Makes a view in order to record the bank's time, under the same conditions as <see cref="Book"/>.
    /// </summary>
    public sealed record RecordTime : BankInput;

    /// <summary>The operator vouches that this time has been reached.</summary>
    public sealed record ConfirmClock(long UnixMs) : BankInput;
}

/// <summary>Everything a <see cref="BankProcess"/> can want of its host. Closed.</summary>
public abstract record BankOutput
{
    private BankOutput()
    {
    }

    /// <summary>
    /// Append these blocks, in one database transaction or together with later ones in one, and say
    /// <see cref="BankInput.Persisted"/> when they are flushed. A flush that fails is never repeated: the bank stops.
    /// </summary>
    /// <param name="From">Index of the first.</param>
    public sealed record Persist(long From, IReadOnlyList<Block> Blocks, IReadOnlyList<Hash> Hashes) : BankOutput;

    /// <summary>Send to a client on its link; dropped when there is none.</summary>
    /// <param name="CanWait">Whether this DURABLE may wait for the next tick, or be replaced by a later one.</param>
    public sealed record Send(int Client, FromBank Message, bool CanWait = false) : BankOutput;

    /// <summary>Answer a join.</summary>
    public sealed record AnswerJoin(long Call, JoinAccepted Answer) : BankOutput;

    /// <summary>Refuse a join.</summary>
    public sealed record RefuseJoin(long Call, JoinRefusal Reason) : BankOutput;

    /// <summary>Sign this with the bank's key, then say <see cref="BankInput.CheckpointSigned"/>.</summary>
    public sealed record SignCheckpoint(long Index, Hash Hash, Hash Digest) : BankOutput;

    /// <summary>Get settled blocks that the bank has lost from a client's chain (rule 14), and answer with
    /// <see cref="BankInput.Fetched"/> or <see cref="BankInput.FetchFailed"/>.</summary>
    /// <param name="Key">Key of the client: nobody else is asked.</param>
    /// <param name="From">Index of the first block.</param>
    public sealed record Fetch(PublicKey Key, long From) : BankOutput;

    /// <summary>Close the link of a client.</summary>
    public sealed record Disconnect(int Client) : BankOutput;

    /// <summary>Something happened that people may want to see.</summary>
    public sealed record Tell(BankEvent Event) : BankOutput;
}

/// <summary>What the bank tells its operator, its log and its event stream. Closed.</summary>
public abstract record BankEvent
{
    private BankEvent()
    {
    }

    /// <summary>A request was applied; it is durable when <see cref="Durable"/> reaches it.</summary>
    public sealed record Ordered(long FirstIndex, Token Token, IReadOnlyList<Outcome> Outcomes) : BankEvent;

    /// <summary>The ledger is on disk up to here.</summary>
    public sealed record Durable(long Index, Hash Hash) : BankEvent;

    /// <summary>A request was refused.</summary>
    public sealed record Refused(int Client, Token Token, Refusal Reason) : BankEvent;

    /// <summary>A view was made.</summary>
    public sealed record ViewMade(ViewInfo View, string Cause) : BankEvent;

    /// <summary>The bank had lost blocks and has taken them back from a client (rule 14).</summary>
    /// <param name="Client">The client that had them; 0 for one whose account is among them.</param>
    /// <param name="From">Index of the first.</param>
    public sealed record Restored(int Client, long From, long Count) : BankEvent;

    /// <summary>Recovery has refused a client's blocks from this index on, and stored none of them.</summary>
    public sealed record BlocksRefused(int Client, long Index, string Reason) : BankEvent;

    /// <summary>A client holds a checkpoint of this bank that contradicts its ledger. Writes stop until the operator
    /// resolves the fork.</summary>
    /// <param name="Client">The client; 0 for one without an account in this ledger.</param>
    public sealed record Alarm(int Client, Evidence Evidence) : BankEvent;

    /// <summary>The bank was restored and appends nothing until these accounts have connected.</summary>
    public sealed record Awaiting(IReadOnlyList<int> Accounts) : BankEvent;

    /// <summary>The ledger may be an old copy, and the bank continues without what these accounts hold.</summary>
    public sealed record Unheard(IReadOnlyList<int> Accounts) : BankEvent;

    /// <summary>A member is making no progress installing a view, and is kept out until it has caught up.</summary>
    public sealed record Stalled(int Client, int Epoch) : BankEvent;

    /// <summary>The bank's clock disagrees with the ledger or with a client.</summary>
    public sealed record ClockWarning(string Explanation) : BankEvent;
}
