using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Core.Network;

/// <summary>Defaults for a test's session, which has no client folder, links or followers.</summary>
internal interface IPartialSession : IClientSession
{
    bool IClientSession.LacksBackup => false;

    bool IClientSession.HasBankOtherLedger => false;

    bool IClientSession.IsKnownMember => false;

    bool IClientSession.HasSeenFork => false;

    long IClientSession.PageReached => 0;

    DownloadMark? IClientSession.UnfinishedDownload => null;

    Namesake? IClientSession.Namesake => null;

    ProtocolTrace? IClientSession.Trace => null;

    TimeSpan IClientSession.Hold => TimeSpan.Zero;

    Token? IClientSession.HeldToken => null;

    DelayLine? IClientSession.Delays => null;

    WitnessLog? IClientSession.Witnesses => null;

    OwedFile? IClientSession.Owed => null;

    UntoldPayments? IClientSession.Payments => null;

    Rechecks? IClientSession.Rechecks => null;

    IntentOrigin? IClientSession.OriginOf(TransferId id) => null;

    bool IClientSession.IsCopied(TransferId id) => false;

    ValueTask IClientSession.SendHeldAsync(TransferId id) => ValueTask.CompletedTask;

    async Task<SubmitResult?> IClientSession.TrySubmitAsync(
        Func<ClientProcess, Transfer?> decide, Recheck? recheck, ScriptCall? call) =>
        await ReadAsync(decide) is { } order ? await SubmitAsync(order) : null;

    async Task<bool> IClientSession.TrySyncAsync(TimeSpan timeout, CancellationToken cancel)
    {
        await SyncAsync().WaitAsync(cancel);
        return BankReachable;
    }

    Task<bool> IClientSession.RulesOutRestoreAsync(CancellationToken cancel) => Task.FromResult(true);

    Task<BankRefusal?> IClientSession.ProbeBankAsync(TimeSpan maxAge) => Task.FromResult<BankRefusal?>(null);

    ValueTask IClientSession.EnrollAsync(CancellationToken cancel) => ValueTask.CompletedTask;

    Task<MemberDto[]> IClientSession.FollowersAsync(CancellationToken cancel) => Task.FromResult<MemberDto[]>([]);

    Task<SubmitResult> IClientSession.SubmitAsync(Transfer order, Recheck? recheck, ScriptCall? call) =>
        order.Terms is null
            ? SubmitAsync(order.To, order.Amount, order.Memo, order.PaymentKey)
            : throw new NotSupportedException();

    Task<ClientEvent[]> IClientSession.SubmitAtomicAsync(IReadOnlyList<Transfer> orders) =>
        throw new NotSupportedException();

    Task<bool> IClientSession.CancelAsync(TransferId id) => Task.FromResult(false);

    Task<bool> IClientSession.TryCatchUpAsync(CancellationToken cancel) => Task.FromResult(false);

    void IClientSession.Join()
    {
    }
}
