using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;

namespace Blockchain.Client.Service;

/// <summary>
/// Adapts another program's <see cref="IClientSession"/>, which the public prompt and script classes accept. Such a
/// session has no client folder, links or followers.
/// </summary>
internal sealed class ExternalSession(IClientSession session) : IClientInternals
{
    public bool HasBankOtherLedger => false;

    public bool IsKnownMember => false;

    public bool HasSeenFork => false;

    public long PageReached => 0;

    public DownloadMark? UnfinishedDownload => null;

    public Namesake? Namesake => null;

    public ProtocolTrace? Trace => null;

    public TimeSpan Hold => TimeSpan.Zero;

    public Token? HeldToken => null;

    public DelayLine? Delays => null;

    public WitnessLog? Witnesses => null;

    public OwedFile? Owed => null;

    public UntoldPayments? Payments => null;

    public Rechecks? Rechecks => null;

    public IntentOrigin? OriginOf(TransferId id) => null;

    public bool IsCopied(TransferId id) => false;

    public ValueTask SendHeldAsync(TransferId id) => ValueTask.CompletedTask;

    public async Task<SubmitResult?> TrySubmitAsync(Func<ClientProcess, PaymentOrder?> decide) =>
        await session.ReadAsync(decide) is { } order ? await session.SubmitAsync(order) : null;

    public async Task<bool> TrySyncAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        await session.SyncAsync().WaitAsync(cancellationToken);
        return session.BankReachable;
    }

    public Task<bool> RulesOutRestoreAsync(CancellationToken cancellationToken) => Task.FromResult(true);

    public Task<BankRefusal?> ProbeBankAsync(TimeSpan maxAge) => Task.FromResult<BankRefusal?>(null);

    public ValueTask EnrollAsync(CancellationToken cancellationToken) => ValueTask.CompletedTask;

    public Task<MemberDto[]> FollowersAsync(CancellationToken cancellationToken) => Task.FromResult<MemberDto[]>([]);
}
