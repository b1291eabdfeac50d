using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Microsoft.Extensions.Logging;

namespace Blockchain.Bank.Service;

/// <summary>The bank's log events. Operators alert on their ids and names, so those never change.</summary>
public sealed partial class BankLog(ILogger logger)
{
    private static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private (string? Reason, long At) _lastFailure;

    /// <summary>Whether every request and commit is logged.</summary>
    public bool IsVerbose => logger.IsEnabled(LogLevel.Debug);

    /// <summary>Logs why a request failed, unless an earlier one has just failed in the same way.</summary>
    public void WriteFailure(string reason, TimeProvider time)
    {
        lock (_gate)
        {
            if (reason != _lastFailure.Reason || time.GetElapsedTime(_lastFailure.At) > RepeatAfter)
            {
                _lastFailure = (reason, time.GetTimestamp());
                StoreFailed(reason);
            }
        }
    }

    /// <summary>Logs an event of the protocol.</summary>
    public void Write(BankEvent happened, Wording names)
    {
        switch (happened)
        {
            case BankEvent.Ordered ordered:
                RequestOrdered(ordered.Token, ordered.FirstIndex, ordered.Outcomes.Count);
                break;
            case BankEvent.Durable durable:
                BlocksDurable(durable.Index, durable.Hash);
                break;
            case BankEvent.Refused refused:
                bool isFault = refused.Reason is Refusal.BadSignature or Refusal.Conflict or Refusal.ClockTooFar;
                RequestRefused(
                    isFault ? LogLevel.Warning : LogLevel.Information, refused.Token, names.Client(refused.Client),
                    refused.Reason);
                break;
            case BankEvent.ViewMade { View: var view } made:
                ViewChanged(view.Epoch, names.List(view.Members.Select(member => member.Id)), made.Cause);
                break;
            case BankEvent.Restored restored:
                BlocksRecovered(restored.Count, restored.From, names.Giver(restored.Client));
                break;
            case BankEvent.BlocksRefused refused:
                BlocksRefused(refused.Index, names.Giver(refused.Client), refused.Reason);
                break;
            case BankEvent.Awaiting awaiting:
                AwaitingAccounts(names.List(awaiting.Accounts));
                break;
            case BankEvent.Unheard unheard:
                AccountsUnheard(names.List(unheard.Accounts));
                break;
            case BankEvent.Stalled stalled:
                MemberStalled(names.Client(stalled.Client), stalled.Epoch);
                break;
            case BankEvent.ClockWarning warning:
                ClockInDoubt(warning.Explanation);
                break;
            case BankEvent.Alarm { Evidence: var evidence } alarm:
                ForkDetected(
                    names.Giver(alarm.Client), evidence.Proof?.Index ?? evidence.Index, evidence.Other,
                    evidence.Proof?.Signature, evidence.Index, evidence.Own);
                break;
            default:
                throw new InvariantException("the events of a bank are closed");
        }
    }

    [LoggerMessage(1001, LogLevel.Debug, "request {Token} was applied at block {Index}: {Count} transfers")]
    private partial void RequestOrdered(Token token, long index, int count);

    [LoggerMessage(1002, LogLevel.Debug, "blocks up to {Index} are on disk, hash {Hash}")]
    private partial void BlocksDurable(long index, Hash hash);

    [LoggerMessage(EventId = 1003, Message = "request {Token} of {Client} is refused: {Reason}")]
    private partial void RequestRefused(LogLevel level, Token token, string client, Refusal reason);

    [LoggerMessage(1004, LogLevel.Information, "view {Epoch}, members {Members}: {Cause}")]
    private partial void ViewChanged(int epoch, string members, string cause);

    [LoggerMessage(1005, LogLevel.Warning, "recovered {Count} blocks, starting at block {Index}, from {Client}")]
    private partial void BlocksRecovered(long count, long index, string client);

    [LoggerMessage(1006, LogLevel.Warning, "restored from a backup or a replica; waiting for {Accounts}")]
    private partial void AwaitingAccounts(string accounts);

    [LoggerMessage(1007, LogLevel.Warning,
        "continuing without {Accounts}. If this ledger is an older copy, they may hold transfers that it lacks")]
    private partial void AccountsUnheard(string accounts);

    [LoggerMessage(1008, LogLevel.Warning, "{Client} is making no progress installing view {Epoch} and is removed")]
    private partial void MemberStalled(string client, int epoch);

    [LoggerMessage(1009, LogLevel.Critical,
        "ALARM: writes have stopped. {Client} holds this bank's checkpoint for block {OtherIndex}, hash {OtherHash}, "
            + "signature {Signature}, which contradicts the ledger (block {Index}, hash {Hash}). "
            + "Run 'blockchain admin resolve'.")]
    private partial void ForkDetected(
        string client, long otherIndex, Hash otherHash, Signature? signature, long index, Hash hash);

    [LoggerMessage(1010, LogLevel.Warning, "cannot fetch missing blocks from {Client}: {Reason}")]
    public partial void RecoveryFetchFailed(string client, string reason);

    [LoggerMessage(1011, LogLevel.Information, "the operator ran: {Command} {Argument}")]
    public partial void AdminCommand(string command, string argument);

    [LoggerMessage(1012, LogLevel.Warning, "refused an admin request from {Caller}: wrong or missing token")]
    public partial void AdminDenied(string? caller);

    [LoggerMessage(1030, LogLevel.Error, "no invitation is accepted: {Cause}")]
    public partial void InvitationUnreadable(string cause);

    [LoggerMessage(1015, LogLevel.Warning, "{Explanation}")]
    private partial void ClockInDoubt(string explanation);

    [LoggerMessage(1016, LogLevel.Warning, "refused block {Index} from {Client}: {Reason}")]
    private partial void BlocksRefused(long index, string client, string reason);

    [LoggerMessage(1020, LogLevel.Error, "cannot answer a request: {Reason}")]
    private partial void StoreFailed(string reason);

    [LoggerMessage(1021, LogLevel.Error, "the backup failed: {Reason}")]
    public partial void BackupFailed(string reason);

    [LoggerMessage(1040, LogLevel.Warning, "lost the ledger and returned to standby: {Reason}")]
    public partial void LedgerLost(string reason);

    [LoggerMessage(1041, LogLevel.Warning, "rewrote the lost blocks {First} to {Last} after a failover")]
    public partial void BlocksRewritten(long first, long last);

    [LoggerMessage(1042, LogLevel.Warning, "restored settings that a failover lost: {Commands}")]
    public partial void SettingsRestored(string commands);

    [LoggerMessage(1043, LogLevel.Error,
        "a failover lost {Count} confirmed entries: {Entries}. Review them with 'blockchain admin status', then run "
            + "'blockchain admin clear-losses'.")]
    public partial void EntriesLost(int count, string entries);

    [LoggerMessage(1060, LogLevel.Warning, "this ledger now keeps real books, so new accounts open with {Amount}")]
    public partial void RealBooksBegun(Money amount);
}
