using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Messages;

/// <summary>
/// What a client tells the bank on its link. Each may be lost, repeated or late: the client says it again until the
/// state that it wants has come, and the bank answers the same again. Closed.
/// </summary>
public abstract record ToBank
{
    private ToBank()
    {
    }

    /// <summary>First on every new link: who is there, where it can be reached, and what it has from the
    /// bank.</summary>
    /// <param name="Incarnation">Counts the client's starts; joins of earlier ones are void.</param>
    /// <param name="Endpoint">Where peers reach the client.</param>
    /// <param name="Settled">Number of settled blocks (rule 14).</param>
    /// <param name="Checkpoint">The latest checkpoint that the client holds, null if none (rule 14).</param>
    public sealed record Hello(long Incarnation, string Endpoint, long Settled, Checkpoint? Checkpoint) : ToBank;

    /// <summary>"I am alive": keeps the lease. Says too how far the client has settled and which view it has installed,
    /// so that the bank can tell it what it missed.</summary>
    /// <param name="Epoch">The view installed, 0 for none.</param>
    public sealed record Heartbeat(int Epoch, long Settled) : ToBank
    {
        /// <summary>Whether the client has transfers to pay, and has not yet held the lock in its latest view.
        /// </summary>
        public bool AwaitsTurn { get; init; }
    }

    /// <summary>The client wants the ledger but not the lock. It precedes the hello and every heartbeat for as long as
    /// that is so.</summary>
    /// <param name="IsTakingPart">Whether it still answers requests, so that removing it from the view can wait.
    /// </param>
    public sealed record Follow(bool IsTakingPart) : ToBank;

    /// <summary>A follower asks for the lock group on its link, which saves a connection. It is repeated before every
    /// heartbeat until the bank has answered.</summary>
    /// <param name="Attempt">Continues the count of <see cref="JoinRequest.Attempt"/>.</param>
    /// <param name="Settled">The number of settled blocks.</param>
    internal sealed record Join(long Incarnation, long Attempt, long Settled, bool Pipelines) : ToBank;

    /// <summary>The members that this member's first request in a view is waiting for. It precedes each heartbeat, so
    /// that the bank can tell the followers in line who is slow.</summary>
    internal sealed record Blocked(IReadOnlyList<int> By) : ToBank;

    /// <summary>"Apply this": rule 6, sent only inside the critical section, or ahead of it by rule 20.</summary>
    public sealed record Apply(SignedRequest Request) : ToBank
    {
        /// <summary>The request that must be applied first; null for none.</summary>
        public Token? Predecessor { get; init; }
    }

    /// <summary>"Pass this on": for a peer that cannot be reached directly.</summary>
    /// <param name="Frame">The frame, for <see cref="Frame.To"/>.</param>
    public sealed record Relay(Frame Frame) : ToBank;

    /// <summary>"I am leaving."</summary>
    public sealed record Leave : ToBank;

    /// <summary>The client's wall clock, against which the bank checks its own (rule 17).</summary>
    public sealed record WallClock(long UnixMs) : ToBank;

    /// <summary>A challenge for another client of the bank's choice.</summary>
    public sealed record Challenge(Messages.Challenge Question) : ToBank;

    /// <summary>The answer to a client's challenge.</summary>
    public sealed record Attest(int To, Attestation Attestation) : ToBank;

    /// <summary>The answer to the <see cref="FromBank.Query"/> with the same id.</summary>
    public abstract record Answer(long Id) : ToBank;

    /// <summary>Settled blocks from the requested index on; empty at the end of the chain.</summary>
    public sealed record Blocks(long Id, IReadOnlyList<Block> Page) : Answer(Id);

    /// <summary>The lock as this client sees it.</summary>
    /// <param name="IsHeld">Whether this client is in the critical section.</param>
    /// <param name="FirstInQueue">The member with the earliest request; 0 for none.</param>
    /// <param name="WaitingFor">The members that this client's request is waiting for.</param>
    public sealed record LockState(long Id, bool IsHeld, int FirstInQueue, IReadOnlyList<int> WaitingFor) : Answer(Id)
    {
        /// <summary>The members that this client ignores.</summary>
        public IReadOnlyList<IgnoredPeer> Ignored { get; init; } = [];
    }
}

/// <summary>What the bank tells a client on its link. Closed.</summary>
public abstract record FromBank
{
    private FromBank()
    {
    }

    /// <summary>The current view, once it is durable; again when an address changed or a client seems to have missed
    /// it.</summary>
    /// <param name="Cause">Why it was made, for people; empty when this life of the bank did not make it.</param>
    public sealed record NewView(ViewInfo View, string Cause) : FromBank;

    /// <summary>The request has its rows: ordered for good unless the bank dies before <see cref="Durable"/> reaches
    /// them.</summary>
    /// <param name="RecordedToken">The token under which the transfers stand in the ledger: another one when they had
    /// been applied before.</param>
    /// <param name="Outcomes">One per transfer, in the order of the request.</param>
    /// <param name="Head">Hash of the request's last block.</param>
    public sealed record Receipt(
        Token Token, Token RecordedToken, long FirstIndex, IReadOnlyList<Outcome> Outcomes, Hash Head) : FromBank
    {
        /// <summary>The booking time of its blocks; null before format 3.</summary>
        public long? BookedMs { get; init; }
    }

    /// <summary>The request has no row and, under this epoch and token, never will.</summary>
    public sealed record Refused(Token Token, Refusal Reason) : FromBank;

    /// <summary>Everything up to this block is on disk.</summary>
    public sealed record Durable(long Index, Hash Hash) : FromBank;

    /// <summary>The same with the bank's signature, now and then.</summary>
    public sealed record Signed(Checkpoint Checkpoint) : FromBank;

    /// <summary>A frame that a peer sent through the bank.</summary>
    public sealed record Relayed(Frame Frame) : FromBank;

    /// <summary>Another client, with which a follower can compare checkpoints.</summary>
    public sealed record Contact(MemberInfo Peer) : FromBank;

    /// <summary>The accounts that the operator has suspended. A new link starts with none.</summary>
    public sealed record Suspended(IReadOnlyList<int> Accounts) : FromBank;

    /// <summary>Another client's <see cref="ToBank.Challenge"/>.</summary>
    public sealed record Challenged(int From, Challenge Question) : FromBank;

    /// <summary>Another client's <see cref="ToBank.Attest"/>.</summary>
    public sealed record Attested(int From, Attestation Attestation) : FromBank;

    /// <summary>Accepts a <see cref="ToBank.Join"/>.</summary>
    /// <param name="View">The first view that the follower may install.</param>
    public sealed record Admitted(long Incarnation, long Attempt, ViewInfo View) : FromBank;

    /// <summary>Refuses a <see cref="ToBank.Join"/>. A join over HTTP gives the reason.</summary>
    public sealed record Declined(long Incarnation, long Attempt) : FromBank;

    /// <summary>The follower is waiting for a round.</summary>
    /// <param name="Ahead">The number of followers before it in the line.</param>
    /// <param name="Slow">The members that are holding up the current round.</param>
    public sealed record InLine(int Ahead, IReadOnlyList<int> Slow) : FromBank;

    /// <summary>The members of a view that pipeline their requests. It precedes that view.</summary>
    public sealed record Round(int Epoch, IReadOnlyList<int> Pipelining) : FromBank;

    /// <summary>Durable blocks that the client would otherwise have to fetch.</summary>
    public sealed record NewBlocks(long From, IReadOnlyList<Block> Blocks) : FromBank;

    /// <summary>A question that the client's host answers without changing any protocol state.</summary>
    public abstract record Query(long Id) : FromBank;

    /// <summary>Asks for <see cref="ToBank.Blocks"/> that a restored bank lacks.</summary>
    public sealed record GetBlocks(long Id, long From) : Query(Id);

    /// <summary>Asks for <see cref="ToBank.LockState"/>.</summary>
    public sealed record GetLockState(long Id) : Query(Id);
}

/// <summary>A view as the bank announces it: the VIEW block's content and where the members are.</summary>
/// <param name="Clock">Clock of that block's token: the least that a member's clock may show.</param>
/// <param name="Members">The members, ascending by id.</param>
public sealed record ViewInfo(int Epoch, long Index, Hash Hash, long Clock, IReadOnlyList<MemberInfo> Members)
{
    /// <summary>As a trace shows it.</summary>
    public override string ToString() =>
        $"view {Epoch} at {Index} clock {Clock} members {string.Join(' ', Members.Select(m => m.Id))}";
}

/// <summary>One member of a view.</summary>
/// <param name="Endpoint">Where it listens; empty while the bank does not know.</param>
public sealed record MemberInfo(int Id, string Endpoint);

/// <summary>A client's request to be a member, over HTTP.</summary>
/// <param name="PublicKey">Key of the client; an account is found again by it.</param>
/// <param name="Incarnation">Counts the client's starts.</param>
/// <param name="Attempt">Counts the joins of one start, so that a recorded one is worth nothing.</param>
/// <param name="Checkpoint">The latest checkpoint that the client holds, null if none (rule 14).</param>
public sealed record JoinRequest(
    string Name, PublicKey PublicKey, long Incarnation, long Attempt, string Endpoint, Checkpoint? Checkpoint)
{
    /// <summary>What the client supports.</summary>
    public ProgramVersion Version { get; init; } = ProgramVersion.Current;

    /// <summary>The client's wall clock, if it gave one. A new client has no link to report it on.</summary>
    public long? UnixMs { get; init; }

    /// <summary>Whether the client asks only to follow the ledger, which needs no view once it has an account.
    /// </summary>
    public bool Follows { get; init; }

    /// <summary>Whether the client is a follower that pipelines, and leaves the view when its round ends.</summary>
    public bool Pipelines { get; init; }

    /// <summary>The key changes that led to this key, oldest first.</summary>
    public IReadOnlyList<KeyHandover> KeyHandovers { get; init; } = [];

    /// <summary>Set by the bank's host for a client that may supply missing blocks, but not open an account.</summary>
    public bool IsUninvited { get; init; }

    /// <summary>Whether it was made later than another of the same client.</summary>
    public bool IsLaterThan(long incarnation, long attempt) =>
        (Incarnation, Attempt).CompareTo((incarnation, attempt)) > 0;
}

/// <summary>The bank's yes to a <see cref="JoinRequest"/>.</summary>
/// <param name="Ledger">Hash of the ledger's first block.</param>
/// <param name="BankKey">The key with which the bank signs.</param>
/// <param name="LeaseMs">Silence after which a member is evicted, in milliseconds.</param>
/// <param name="View">The first view that this incarnation may install.</param>
public sealed record JoinAccepted(
    long Incarnation, int Id, Hash Ledger, PublicKey BankKey, int LeaseMs, ViewInfo View);

/// <summary>Why the bank does not let a client join.</summary>
public enum JoinRefusal
{
    /// <summary>Another key owns an account of this name.</summary>
    NameTaken,

    /// <summary>The name has characters or a length that is not allowed.</summary>
    InvalidName,

    /// <summary>The key is no point of the curve.</summary>
    InvalidKey,

    /// <summary>The view is full.</summary>
    Full,

    /// <summary>A later incarnation of the same client has joined.</summary>
    Superseded,

    /// <summary>This join, or a later one of the same start, was heard before: it was recorded, or held up. A client
    /// that lives asks again.</summary>
    Repeated,

    /// <summary>The bank waits, or takes back what it lost; ask again.</summary>
    Recovering,

    /// <summary>A client, this one or another, holds a checkpoint that contradicts the bank's ledger.</summary>
    Forked,

    /// <summary>The client names another ledger.</summary>
    OtherLedger,

    /// <summary>The client is new and brings no invitation that is good.</summary>
    Uninvited,

    /// <summary>The ledger has blocks in a format that the client cannot replay.</summary>
    UpgradeRequired,

    /// <summary>The operator has suspended the account.</summary>
    Suspended,

    /// <summary>The client is new, and the operator has closed admission.</summary>
    AdmissionClosed,

    /// <summary>The client asks to follow, and the bank has <see cref="Limits.Followers"/> already.</summary>
    TooManyFollowers,

    /// <summary>The account is closed, and the operator has revoked its access.</summary>
    Revoked,
}
