using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Client.Copies;

/// <summary>Takes the place of the event loop and its sockets, for one client of a <see cref="TestNetwork"/>. Its tasks
/// complete on the thread that advances the time, so a seed always gives the same run.</summary>
internal sealed class NetworkSession : IPartialSession, ISyncTarget
{
    private readonly TestNetwork _network;
    private readonly int _id;
    private readonly TimeProvider _time;
    private readonly Dictionary<TransferId, TaskCompletionSource<ClientEvent>> _ends = [];
    private readonly Queue<ClientEvent> _untold = [];

    public NetworkSession(TestNetwork network, int id, TimeProvider time, string folder)
    {
        (_network, _id, _time, Owed) = (network, id, time, new OwedFile(folder));
        Client.AfterStep = AfterStep;
    }

    /// <summary>The transfers that the client has stored for this session's user.</summary>
    public List<Transfer> Stored { get; } = [];

    /// <summary>Whether it has sent a request on a dead link, or to a bank that is being restored.</summary>
    public bool HasSentBlindly { get; private set; }

    /// <summary>The ledger of another bank that answers HTTP requests at the bank's address.</summary>
    public LedgerPageDto? OtherBank { get; set; }

    /// <summary>Runs when a client whose join is deferred has downloaded the ledger.</summary>
    public Action? AfterCatchUp { get; set; }

    public bool IsJoinDeferred => Client.DefersJoin;

    public bool HasCaughtUp { get; private set; }

    public Hash? LedgerId => _network.Bank.Ledger.LedgerId;

    public string Name => Client.Name;

    public string BankAddress => "bank";

    public string LogPath => string.Empty;

    public bool BankReachable { get; set; } = true;

    public string? BankTrouble => null;

    public bool IsAnswered => false;

    public IReadOnlyList<Transfer> Unfinished => [];

    public IReadOnlyList<Transfer> Untold => [];

    public Broadcast<ClientEvent> Events { get; } = new();

    public bool HasBankOtherLedger => false;

    public bool IsKnownMember => Process.Phase == ClientPhase.Member;

    public bool HasSeenFork { get; set; }

    public long PageReached => 0;

    public DownloadMark? UnfinishedDownload { get => Process.Ledger.Count < field?.Target ? field : null; set; }

    public Namesake? Namesake => null;

    public ProtocolTrace Trace => new(_time);

    public TimeSpan Hold => TimeSpan.Zero;

    public Token? HeldToken => null;

    public DelayLine Delays => new(PeerDelays.None, new Inbox(), _time);

    public WitnessLog? Witnesses => null;

    public OwedFile Owed { get; }

    public Rechecks Rechecks { get; } = new();

    private TestClient Client => _network.Clients[_id - 1];

    private ClientProcess Process => Client.Process;

    private bool HasHttp => !Client.IsOffline || IsJoinDeferred;

    public static LedgerPageDto Describe(Block first, Hash ledgerId, long count, Hash head) =>
        new([BlockJson.From(first, 0, Hash.Empty, ledgerId, settled: true)], count, $"{head}");

    /// <summary>Resumes whoever waits for a transfer. Call it between the network's steps.</summary>
    public void Publish()
    {
        while (_untold.TryDequeue(out ClientEvent? happened))
        {
            if (SubmitResult.EndOfWait(happened) is { } id)
            {
                _ends.GetValueOrDefault(id)?.TrySetResult(happened);
            }
        }
    }

    public void TellFromNowOn()
    {
    }

    public void Told(TransferId id)
    {
    }

    public IntentOrigin? OriginOf(TransferId id) => null;

    public UntoldPayments? Payments => null;

    public bool IsCopied(TransferId id) => false;

    public Task<T> ReadAsync<T>(Func<ClientProcess, T> read) => Task.FromResult(read(Process));

    public async Task<SubmitResult?> TrySubmitAsync(
        Func<ClientProcess, Transfer?> decide, Recheck? recheck, ScriptCall? call) =>
        decide(Process) is { } draft ? await SubmitAsync(draft, recheck) : null;

    public Task<SubmitResult> SubmitAsync(int to, Money amount, string memo, string paymentKey = "") =>
        SubmitAsync(new Transfer(default, Process.Id, to, amount, memo, 0, paymentKey));

    public async Task<SubmitResult> SubmitAsync(Transfer draft, Recheck? recheck = null, ScriptCall? call = null)
    {
        ClientInput.Submit submit = ToInput(draft, recheck);
        Task<ClientEvent[]> end = SubmitAsync([submit]);
        SubmitFault? fault = end.IsCompleted ? ((await end)[0] as ClientEvent.Rejected)?.Reason : null;
        return new SubmitResult(submit.Id, fault, SettleAsync());

        async Task<ClientEvent.Settled> SettleAsync() =>
            (await end)[0] as ClientEvent.Settled ?? throw new OperationCanceledException();
    }

    public Task<ClientEvent[]> SubmitAllAsync(IReadOnlyList<Transfer> drafts, Recheck? recheck) =>
        SubmitAsync([.. drafts.Select(draft => ToInput(draft, recheck))]);

    public Task<ClientEvent[]> SubmitAtomicAsync(IReadOnlyList<Transfer> drafts)
    {
        ClientInput.Submit[] rows = [.. drafts.Select(draft => ToInput(draft, null))];
        TransferTerms.Atomic batch = new(rows[0].Id, rows.Length);
        return SubmitAsync([.. rows.Select(row => row with { Terms = batch })]);
    }

    public Task SyncAsync() =>
        BankReachable ? TrySyncAsync(ClientSessionExtensions.SyncTimeout, default) : Task.CompletedTask;

    public Task<bool> TrySyncAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        new LedgerSync(this, _time).TrySyncAsync(timeout, cancellationToken);

    public Task<LedgerPageDto> DescribeLedgerAsync(CancellationToken cancellation)
    {
        if (!HasHttp)
        {
            return Task.FromResult(OtherBank ?? throw new HttpRequestException());
        }

        (LedgerState ledger, long count) = (_network.Bank.Ledger, _network.Bank.DurableCount);
        return Task.FromResult(Describe(_network.BankStored[0], ledger.LedgerId, count, ledger.HashAt(count - 1)));
    }

    public ValueTask RequestBlocksAsync(long count, CancellationToken cancellation)
    {
        if (Client.Follows && BankReachable && Process.Ledger.Count < count)
        {
            _network.Feed(_id, new ClientInput.Refresh());
        }

        return ValueTask.CompletedTask;
    }

    public Task<bool> TryCatchUpAsync(CancellationToken cancellationToken)
    {
        if (!IsJoinDeferred)
        {
            return Task.FromResult(false);
        }

        long count = _network.Bank.DurableCount;
        _network.Feed(_id, new ClientInput.CatchUpTo(_network.SignIfDurable(count - 1)!));
        Process.Ledger.Count.Should().Be(count, "the network answers a fetch at once");
        AfterCatchUp?.Invoke();
        return Task.FromResult(HasCaughtUp = true);
    }

    public void Join()
    {
        if (IsJoinDeferred)
        {
            (Client.DefersJoin, Client.IsOffline, BankReachable) = (false, false, true);
            _network.ConnectBank(_id);
        }
    }

    public Task<bool> RulesOutRestoreAsync(CancellationToken cancellationToken) =>
        Task.FromResult(OtherBank is not null || (HasHttp && _network.Bank.IsReady));

    public Task<BankRefusal?> ProbeBankAsync(TimeSpan maxAge) => Task.FromResult(
        Client.IsOffline || _network.Bank.IsReady ? null : new BankRefusal(BankStates.Awaiting, BankRefusal.Restoring));

    public async Task<string?> AskRefusalAsync(CancellationToken cancellationToken) =>
        (await ProbeBankAsync(TimeSpan.Zero))?.Reason;

    public ValueTask EnrollAsync(CancellationToken cancellationToken)
    {
        _network.Feed(_id, new ClientInput.Enroll());
        return ValueTask.CompletedTask;
    }

    public ValueTask SendHeldAsync(TransferId id)
    {
        _network.Feed(_id, new ClientInput.SendHeld(id));
        return ValueTask.CompletedTask;
    }

    public Task<MemberDto[]> FollowersAsync(CancellationToken cancellationToken) => Task.FromResult<MemberDto[]>([]);

    public async Task<AccountDto[]> BalancesAsync(CancellationToken cancellationToken) =>
        _network.Bank.IsReady && await TrySyncAsync(TimeSpan.FromSeconds(30), cancellationToken)
            ? [.. Process.Ledger.Accounts.Select(WireConvert.ToDto)]
            : throw new HttpRequestException();

    public async Task<AccountDto> BalanceAsync(int account, CancellationToken cancellationToken) =>
        (await BalancesAsync(cancellationToken))[account - 1];

    public Task<StoredBlock[]> ReadBlocksAsync(long from, int count) => Task.FromResult<StoredBlock[]>(
    [
        .. Client.Stored.Index().Skip((int)from).Take(count).Select(each => new StoredBlock(
            each.Item, each.Index, each.Index == 0 ? Hash.Empty : Process.Ledger.HashAt(each.Index - 1),
            Process.Ledger.HashAt(each.Index), true)),
    ]);

    public Task<VerifyResult> VerifyAsync(CancellationToken cancellationToken) =>
        Task.FromResult(new VerifyResult(Process.Ledger.Count, Process.Ledger.Head, default, "not compared", null));

    private ClientInput.Submit ToInput(Transfer draft, Recheck? recheck)
    {
        TransferId id = new((UInt128)(1_000_000 + _ends.Count));
        _ends[id] = new();
        Rechecks.Add(id, draft.PaymentKey, recheck);
        return ClientInput.Submit.Of(draft, id, _network.NowMs);
    }

    private Task<ClientEvent[]> SubmitAsync(ClientInput.Submit[] submits)
    {
        _network.Feed(_id, new ClientInput.SubmitAll(submits));
        Publish();
        return Task.WhenAll(submits.Select(submit => _ends[submit.Id].Task));
    }

    private ClientInput[] AfterStep(ClientOutput[] outputs)
    {
        List<ClientInput> next = [];
        foreach (ClientOutput output in outputs)
        {
            switch (output)
            {
                case ClientOutput.Tell { Event: var happened }:
                    Rechecks.Observe(happened);
                    _untold.Enqueue(happened);
                    break;
                case ClientOutput.PersistIntent { Transfer: var transfer } when _ends.ContainsKey(transfer.Id):
                    Stored.Add(transfer);
                    break;
                case ClientOutput.EraseIntents erase:
                    next.Add(new ClientInput.IntentsErased(erase.Ids));
                    break;
                case ClientOutput.ToBank { Message: ToBank.Apply }:
                    HasSentBlindly |= Client.IsOffline || !_network.Bank.IsReady;
                    break;
                case ClientOutput.RedialBank when Client.IsOffline:
                    BankReachable = false;
                    next.Add(new ClientInput.BankDisconnected());
                    break;
            }
        }

        next.AddRange(Rechecks.IsDue ? Rechecks.TakeCancellations(Process) : []);
        return [.. next];
    }
}
