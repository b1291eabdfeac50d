using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Decides who may join. It changes nothing.</summary>
internal sealed class JoinRules(
    LedgerState ledger, BankLedger writer, Roster roster, JoinQueue joins, WriteGate gate, FollowerFeed followers,
    int maxMembers)
{
    public int MaxMembers => maxMembers;

    /// <summary>Missing blocks may contain a client's account or key, and even a suspended client may hold them. So
    /// <see cref="Forbid"/> is not applied until they are recovered.</summary>
    private bool MayLackBlocks => gate.State is GateState.PossibleCopy or GateState.Recovering
        || (gate.CanRecover && gate.Policy.AwaitsAllAccounts);

    /// <summary>A member that cannot replay the ledger would never install a view, and so block all others.</summary>
    public bool CanReplay(ProgramVersion version) =>
        version.Reads(ledger.FirstFormat) && version.Reads(writer.NextFormat);

    /// <summary>The same for a member. One that has not connected since the start is assumed to.</summary>
    public bool CanReplay(int member) => roster.VersionOf(member) is not { } version || CanReplay(version);

    /// <summary>A client without an account gets one at once. A client with an account becomes a member only when it
    /// has a link and has caught up, because all members wait to hear from each other.</summary>
    public bool IsAdmissible(BankInput.Join join) => ledger.FindOwner(join.Request.PublicKey) is not { Id: var id }
        || (IsResponsive(id) && !IsFarBehind(id, join));

    /// <summary>Whether a client has a link, and has not stalled on a view.</summary>
    public bool IsResponsive(int client) => roster.IsConnected(client) && !roster[client].Progress.IsStalled;

    /// <summary>Whether admitting a join puts its client in the view.</summary>
    public bool WantsPlace(BankInput.Join join) => ledger.FindOwner(join.Request.PublicKey) is { } account
        && (!join.Request.Follows || ledger.IsMember(account.Id));

    /// <summary>Whether a client must download blocks before it gets the place that it asks for. The checkpoint in its
    /// join saves one that is current the wait for its hello.</summary>
    public bool IsFarBehind(int client, BankInput.Join join) => WantsPlace(join)
        && roster[client].Backlog.IsLong(ledger.Count, claimed: join.Request.Checkpoint?.Index + 1 ?? 0);

    /// <summary>Why a join is refused as it arrives; null if it is not.</summary>
    /// <param name="isKeyRetiring">Whether its key is being rotated out.</param>
    public JoinRefusal? Check(BankInput.Join join, bool isKeyRetiring)
    {
        JoinRequest request = join.Request;
        if (CheckRevoked(request) is { } revoked)
        {
            return revoked;
        }

        Account? account = ledger.FindOwner(request.PublicKey);
        bool isDeferred = MayLackBlocks || (gate.CanRecover && request.Checkpoint?.Index >= ledger.Count);
        return !CanReplay(request.Version) ? JoinRefusal.UpgradeRequired
            : account is null && !ClientName.IsFree(request.Name) ? JoinRefusal.InvalidName
            : (account is null ? ledger.HasKey(request.PublicKey) : isKeyRetiring) ? JoinRefusal.InvalidKey
            : gate.Phase == BankPhase.Alarmed ? JoinRefusal.Forked
            : account is null && IsNameRequested(request) ? (isDeferred ? JoinRefusal.Repeated : JoinRefusal.NameTaken)
            : (isDeferred ? null : Forbid(request)) ?? CheckFreshness(request, account) ?? CheckRoom(join, account);
    }

    /// <summary>Unlike a suspended client, a revoked one is refused during a restore too.</summary>
    public JoinRefusal? CheckRevoked(JoinRequest request) =>
        ledger.FindOwner(request.PublicKey) is { } account && gate.Policy.IsRevoked(account)
            ? JoinRefusal.Revoked
            : null;

    /// <summary>Why the ledger or the operator rules a join out; null if neither does.</summary>
    public JoinRefusal? Forbid(JoinRequest request) => ledger.FindOwner(request.PublicKey) switch
    {
        { } account => gate.Policy.IsSuspended(account) ? JoinRefusal.Suspended : null,
        _ when ledger.HasKey(request.PublicKey) => JoinRefusal.InvalidKey,
        _ when KeyHandover.FindMissing(request, ledger) is { } lost =>
            IsSuspendedClaim(lost) ? JoinRefusal.Suspended : MayRotate(lost) ? null : JoinRefusal.InvalidKey,
        _ when request.KeyHandovers.Any(each => ledger.HasKey(each.From)) => JoinRefusal.InvalidKey,
        _ when ledger.HasName(request.Name) => JoinRefusal.NameTaken,
        _ when gate.Policy.IsSuspendedName(request.Name) => JoinRefusal.Suspended,

        // A client with a checkpoint may have lost the account in a fork, which is not looked for after InvalidName.
        _ when ClientName.IsBank(request.Name) =>
            request.Checkpoint is null ? JoinRefusal.InvalidName : JoinRefusal.NameTaken,
        _ when request.IsUninvited => JoinRefusal.Uninvited,
        _ => gate.Policy.IsAdmissionOpen && CanFund(accounts: 1) ? null : JoinRefusal.AdmissionClosed,
    };

    /// <summary>Whether the operator's policy allows a key change that the account's key has signed.</summary>
    public bool MayRotate(NewKey key) => MayReinvite(key) && !IsSuspendedClaim(key);

    /// <summary>The same for the operator's own change of an unclaimed account's key.</summary>
    public bool MayReinvite(NewKey key) =>
        !gate.Policy.IsRevoked(ledger.Find(key.Account)!) && !ViewPlanner.ObstructsRecovery(ledger, gate.Policy, key);

    /// <summary>Whether the opening deposits of so many accounts fit into the ledger's 64-bit total.</summary>
    public bool CanFund(int accounts) =>
        ledger.CanIssue((decimal)accounts * gate.Policy.OpeningBalance(ledger).Minor, long.MaxValue);

    /// <summary>Whether a connected client may go on following.</summary>
    public bool MayFollow(int client) => ledger.Find(client) is { } account
        && (MayLackBlocks || !gate.Policy.IsSuspended(account))
        && roster.VersionOf(client) is { } version && CanReplay(version);

    private bool IsSuspendedClaim(NewKey key) => gate.Policy.BarsClaim(ledger.Find(key.Account)!);

    // After a restore, an account's old and new machines may both be waiting. Neither of them opens an account.
    private bool IsNameRequested(JoinRequest request) => !ledger.HasName(request.Name) && joins.Waiting.Any(other =>
        other.Request.PublicKey != request.PublicKey
        && string.Equals(other.Request.Name, request.Name, StringComparison.OrdinalIgnoreCase));

    private JoinRefusal? CheckFreshness(JoinRequest request, Account? account)
    {
        if (account is null)
        {
            return joins.Find(request.PublicKey)?.Request is { } other
                && !request.IsLaterThan(other.Incarnation, other.Attempt) ? JoinRefusal.Repeated : null;
        }

        Presence presence = roster[account.Id];
        if (request.Incarnation < presence.Incarnation)
        {
            // If the later incarnation is gone, this one may try again after its hello.
            bool isLaterRunning = roster.IsConnected(account.Id) && !presence.IsSoleNewLink;
            return isLaterRunning ? JoinRefusal.Superseded : JoinRefusal.Repeated;
        }

        return request.IsLaterThan(presence.Asked.Incarnation, presence.Asked.Attempt) ? null : JoinRefusal.Repeated;
    }

    private JoinRefusal? CheckRoom(BankInput.Join join, Account? account)
    {
        if (join.Request.Follows && !followers.HasRoomFor(account?.Id ?? 0))
        {
            return JoinRefusal.TooManyFollowers;
        }

        // A join on a link holds no call open, and a follower waits in line for its place in the view.
        if (join.Link is null && joins.Waiting.Count(other => other.Link is null) >= Limits.WaitingJoins)
        {
            return JoinRefusal.Full;
        }

        // Until the gate opens, the members of the last view may be gone, and this client may hold missing blocks.
        bool needsPlace = gate.HasServed && !join.Request.Follows && join.Follower is null
            && !(account is not null && ledger.IsMember(account.Id));
        return needsPlace && ledger.Members.Count + joins.Waiting.Count(other => other.Follower is null) >= maxMembers
            ? JoinRefusal.Full
            : null;
    }
}
