using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>One of the states in which the <see cref="WriteGate"/> waits for clients, with its exit condition.
/// </summary>
internal abstract class GateWait(GateState state, ClientReports reports)
{
    public GateState State => state;

    /// <summary>Whether there is a reason to end the wait. Without one, the bank is idle.</summary>
    public virtual bool HasDemand => Reports.HasDemand;

    /// <summary>Whether enough clients have reported to accept blocks that no checkpoint covers, and then to write.
    /// </summary>
    public abstract bool HasEnoughReports { get; }

    /// <summary>The accounts that keep the gate closed even after the deadline.</summary>
    public virtual IEnumerable<int> Awaited => [];

    protected ClientReports Reports => reports;

    /// <summary>Whether the bank waits for this client's blocks however long it takes.</summary>
    public virtual bool InsistsOn(int account) => false;

    /// <summary>After a crash or a failover, one member is enough. A snapshot of a running bank looks the same, so
    /// the running followers are heard too.</summary>
    public sealed class Restart(ClientReports reports) : GateWait(GateState.Restart, reports)
    {
        public override bool HasEnoughReports =>
            !Reports.AreFollowersArriving
            && (Reports.HaveAllMembersReported || Reports.IsPastDeadline
                || (Reports.HadTimeToReconnect && Reports.HasAnyMemberReported));
    }

    /// <summary>If the ledger may be a copy, each member may hold blocks that the others lack.</summary>
    public sealed class PossibleCopy(ClientReports reports) : GateWait(GateState.PossibleCopy, reports)
    {
        public override bool HasEnoughReports =>
            !Reports.AreFollowersArriving && (Reports.HaveAllMembersReported || Reports.IsPastDeadline);

        // Continuing between a member's handshake and its hello could fork the ledger.
        public override IEnumerable<int> Awaited => Reports.AboutToReport;
    }

    /// <summary>After a restore, every open account must report unless the operator releases it.</summary>
    /// <remarks>A <see cref="RestoreHold"/> also keeps out the blocks that no checkpoint covers, because the holder
    /// of a stolen key could make them up before the operator has suspended it again.</remarks>
    public sealed class ExplicitRestore(ClientReports reports, BankPolicy policy)
        : GateWait(GateState.ExplicitRestore, reports)
    {
        public override bool HasDemand =>
            policy.Hold is not null || Reports.HasDemand || Reports.HasAnyFollowerReported;

        public override bool HasEnoughReports => policy.Hold is null && Reports.HadTimeToReconnect
            && Accounts.ExceptBy(Excused, each => each.Id).All(IsAccountedFor);

        public override IEnumerable<int> Awaited => Reports.Outstanding.Where(InsistsOn).Except(Excused);

        private IReadOnlyList<Account> Accounts => Reports.Ledger.Accounts;

        // If no account had a client, members may have claimed theirs since. The restore then waits for the first one.
        private IEnumerable<int> Excused => Accounts.All(account => account.IsClosed || HasNoClient(account))
            ? []
            : Accounts.Where(HasNoClient).Select(account => account.Id);

        public override bool InsistsOn(int account) => !policy.ReleasedAccounts.Contains(account);

        // An account whose new key is among the missing blocks can only ask to join until those are recovered.
        private bool IsAccountedFor(Account account) => Reports.HasReported(account.Id) || account.IsClosed
            || !InsistsOn(account.Id) || Reports.IsJoiningWithNewKey(account);

        // Nobody holds blocks for an imported account until its member claims it or the treasurer uses it.
        private bool HasNoClient(Account account) => account is { IsManaged: true, HasBeenMember: false }
            && !Reports.HasReported(account.Id) && !Reports.IsJoiningWithNewKey(account);
    }
}
