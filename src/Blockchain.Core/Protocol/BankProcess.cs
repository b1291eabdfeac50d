using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>What the bank knows when it starts.</summary>
/// <param name="Ledger">Its stored ledger, replayed; empty for a new bank.</param>
/// <param name="LeaseMs">Silence after which a member is evicted, in milliseconds.</param>
/// <param name="ReadBlock">Reads a block that is durable, by index: needed when a request is repeated after its
/// turn.</param>
/// <param name="MayBeBackup">Whether the ledger may be an old copy: then each member may hold what it lacks.</param>
public sealed record BankState(
    LedgerState Ledger,
    PublicKey BankKey,
    Money Deposit,
    int LeaseMs,
    Func<long, Block> ReadBlock,
    bool MayBeBackup = false)
{
    /// <summary>The operator's stored policy. Its deposit is replaced by <see cref="Deposit"/>.</summary>
    public BankPolicy Policy { get; init; } = BankPolicy.Default;

    /// <summary>Signs an operator's order with the bank's key. Without it, the bank records no orders.</summary>
    public Func<Hash, Signature>? SignOrder { get; init; }
}

/// <summary>Where the bank stands.</summary>
public enum BankPhase
{
    /// <summary>Has started on a stored ledger and waits to hear whether its members know more than it does, for one
    /// lease at most. If the last view has no members, it waits for the first client, however long that
    /// takes.</summary>
    Gathering,

    /// <summary>Takes back blocks that it has lost (rule 14).</summary>
    Restoring,

    /// <summary>Takes requests.</summary>
    Serving,

    /// <summary>A client holds a checkpoint that contradicts the ledger: no more writes.</summary>
    Alarmed,
}

/// <summary>
/// The bank: orders requests in memory and answers at once, and says later how much is on disk (early release). It also
/// makes the views. A state machine like <see cref="ClientProcess"/>.
/// </summary>
/// <remarks>
/// Invariants: a view is announced, and a join answered, only when its row is durable; what was announced durable is
/// never lost by a crash of the bank alone; one view at a time is on its way to the disk, and changes that come
/// meanwhile share the next one.
/// </remarks>
public sealed partial class BankProcess
{
    private const long SignEveryMs = 500;

    private readonly BankState _state;
    private readonly ISignatureScheme _signatures;
    private readonly BankLedger _rules;
    private readonly LedgerRecovery _recovery;
    private readonly FailureDetector _detector;
    private readonly WriteGate _gate;
    private readonly BookingClock _clock;
    private readonly ClockWarnings _clockWarnings;
    private readonly List<BankOutput> _outputs = [];
    private readonly Queue<Block> _undurable = new();
    private readonly Dictionary<int, Presence> _clients = [];
    private readonly DurableBalances _balances;
    private readonly HashSet<int> _payers = [];
    private long _nowMs;
    private long _nextSignMs;
    private long _recoveredCount;
    private bool _signing;
    private bool _started;

    /// <summary>Starts from what was stored. The first input is a tick.</summary>
    /// <param name="signatures">Checks the signatures of its own checkpoints.</param>
    /// <param name="rules">The rules in force; all of them but in a simulation.</param>
    public BankProcess(BankState state, ISignatureScheme signatures, ProtocolRules rules = ProtocolRules.All)
    {
        _state = state;
        _signatures = signatures;
        _detector = new FailureDetector(state.LeaseMs);
        _rules = new BankLedger(state.Ledger, ReadAny, rules);
        DurableCount = state.Ledger.Count;
        _balances = new DurableBalances(state.Ledger.Accounts);
        _recovery = new LedgerRecovery(state.Ledger, signatures, Emit, OnRecovered)
        {
            InsistsOn = client => _gate!.InsistsOn(client),
            AcceptsViews = state.Policy.AwaitsAllAccounts,
        };
        _gate = new WriteGate(state, _detector, _recovery, _waitingJoins);
        _clock = new BookingClock(state.Ledger, _detector.IsConnected);
        _clockWarnings = new ClockWarnings(_clock, state.Ledger);
    }

    /// <summary>What the operator has decided.</summary>
    public BankPolicy Policy => _gate.Policy;

    /// <summary>Where the bank stands.</summary>
    public BankPhase Phase => _gate.Phase;

    /// <summary>Whether the bank may append, and if not, why.</summary>
    public GateState Gate => _gate.State;

    /// <summary>Whether it takes requests, or only waits for a first client.</summary>
    public bool IsReady => Gate is GateState.Serving or GateState.Idle;

    /// <summary>Whether the ledger is known to be an older copy, so its balances must not be shown as current.
    /// </summary>
    public bool IsOutdated => Gate is GateState.ExplicitRestore or GateState.Recovering
        || DurableCount < _recoveredCount;

    /// <summary>The time that the bank would book now. It is behind the wall clock while that is in doubt.</summary>
    public long BookingMs => _clock.UnixMs;

    /// <summary>Whether the operator's orders are refused until somebody confirms the bank's clock.</summary>
    public bool IsClockUnconfirmed => _clock.IsUnconfirmed;

    /// <summary>What is wrong with the clocks of the bank and its clients.</summary>
    public IEnumerable<string> ClockWarnings => _clockWarnings.Current().Select(warning => warning.Text);

    /// <summary>Whether a view that this life has made is durable, and with it all that members held more.</summary>
    public bool IsComplete => Phase == BankPhase.Serving && Ledger.ViewIndex < DurableCount;

    /// <summary>The ledger with everything ordered, durable or not.</summary>
    public LedgerState Ledger => _state.Ledger;

    /// <summary>Blocks on disk.</summary>
    public long DurableCount { get; private set; }

    /// <summary>The current view with the members' addresses, as announced; null before the first.</summary>
    public ViewInfo? View { get; private set; }

    /// <summary>The view that stands: as announced, or, while nobody has come since the start, the stored one that
    /// names nobody; null before the first.</summary>
    public ViewInfo? StandingView => View ?? (IsReady && Ledger.ViewIndex < DurableCount ? DescribeLast() : null);

    /// <summary>The latest signed checkpoint, null before the first.</summary>
    public Checkpoint? Checkpoint { get; private set; }

    /// <summary>Balance of an account after the durable blocks; null when there is no such account among
    /// them.</summary>
    public Money? DurableBalance(int account) => _balances.Find(account);

    /// <summary>Number of accounts among the durable blocks.</summary>
    public int DurableAccounts => _balances.Count;

    /// <summary>Whether a client's link is up.</summary>
    public bool IsConnected(int client) => _detector.IsConnected(client);

    /// <summary>Handles one input. The list is valid until the next step. The first input is a tick.</summary>
    public IReadOnlyList<BankOutput> Step(BankInput input)
    {
        _outputs.Clear();
        Invariant.Holds(_started || input is BankInput.Tick, "the first input of a bank is a tick");
        switch (input)
        {
            case BankInput.Tick tick:
                OnTick(tick);
                break;
            case BankInput.Join join:
                OnJoin(join);
                break;
            case BankInput.ChangeKey change:
                OnChangeKey(change.Key);
                break;
            case BankInput.Connected connected:
                OnVersion(connected.Client, connected.Version);
                OnConnected(connected.Client);
                break;
            case BankInput.Disconnected disconnected:
                _detector.Disconnected(disconnected.Client);
                break;
            case BankInput.Received received:
                OnReceived(received);
                break;
            case BankInput.Persisted persisted:
                OnPersisted(persisted.Index);
                break;
            case BankInput.CheckpointSigned signed:
                OnSigned(signed.Checkpoint);
                break;
            case BankInput.Fetched fetched:
                OnFetched(fetched);
                break;
            case BankInput.FetchFailed:
                _recovery.Fail(_nowMs);
                break;
            case BankInput.SetPolicy change:
                OnPolicy(change.Policy);
                break;
            case BankInput.OperatorWaiting:
                _gate.WantWrite();
                break;
            case BankInput.Book book:
                OnBook(book.Order);
                break;
            case BankInput.RecordTime:
                OnRecordTime();
                break;
            case BankInput.ConfirmClock confirmed:
                _clock.Vouch(confirmed.UnixMs);
                break;
            case BankInput.Evict evict:
                RemoveMember(evict.Client, "evicted by the operator");
                break;
            default:
                throw new InvariantException("the inputs of the bank are closed");
        }

        ChangeViewIfDue();
        return _outputs;
    }

    private void OnTick(BankInput.Tick tick)
    {
        _nowMs = Math.Max(_nowMs, tick.NowMs);
        _detector.Tick(_nowMs);
        _gate.Tick(_nowMs);
        _recovery.UnixMs = Math.Max(0, tick.UnixMs);
        _clock.Tick(_nowMs, _recovery.UnixMs);
        if (!_started)
        {
            Start();
        }

        CheckLeases();
        RetryFetch();
        SignIfDue();
        Array.ForEach(_clockWarnings.TakeNew(_nowMs), warning => Tell(new BankEvent.ClockWarning(warning)));
    }

    private void SignIfDue()
    {
        if (!_signing && DurableCount - 1 > (Checkpoint?.Index ?? -1) && _nowMs >= _nextSignMs)
        {
            _signing = true;
            _nextSignMs = _nowMs + SignEveryMs;
            long index = DurableCount - 1;
            Hash hash = Ledger.HashAt(index);
            Emit(new BankOutput.SignCheckpoint(index, hash, Checkpoint.Digest(Ledger.LedgerId, index, hash)));
        }
    }

    private void OnConnected(int client)
    {
        Presence presence = Of(client);
        presence.IsSoleNewLink = !IsConnected(client);
        presence.Progress.Restart();
        _detector.Connected(client);
        if (View is { } view)
        {
            SendView(client, view);
        }

        SendHead(client);
        AdmitIfWaiting(client);
    }

    private void SendHead(int client)
    {
        SendDurable(client);
        if (Checkpoint is { } checkpoint)
        {
            Send(client, new FromBank.Signed(checkpoint));
        }
    }

    private void SendDurable(int client)
    {
        if (DurableCount > 0)
        {
            Send(client, new FromBank.Durable(DurableCount - 1, Ledger.HashAt(DurableCount - 1)));
        }
    }

    private void OnReceived(BankInput.Received received)
    {
        int client = received.Client;
        _detector.Heard(client);
        switch (received.Message)
        {
            case ToBank.Apply apply:
                OnApply(client, apply.Request, received.SignatureHolds);
                break;
            case ToBank.Heartbeat heartbeat:
                OnHeartbeat(client, heartbeat);
                break;
            case ToBank.Hello hello:
                OnHello(client, hello);
                break;
            case ToBank.Relay relay:
                OnRelay(client, relay.Frame);
                break;
            case ToBank.WallClock clock:
                _clock.Report(client, clock.UnixMs);
                break;
            case ToBank.Answer:
                // Queries are between the hosts.
                break;
            case ToBank.Leave:
                RemoveMember(client, "left");
                break;
            default:
                throw new InvariantException("the messages to the bank are closed");
        }
    }

    private void OnHeartbeat(int client, ToBank.Heartbeat heartbeat)
    {
        if (View is { } view && heartbeat.Epoch < view.Epoch)
        {
            SendView(client, view);
        }

        if (heartbeat.Settled < DurableCount)
        {
            SendHead(client);
        }
        else
        {
            // Nothing new, but an answer: a client leaves a bank that is silent.
            SendDurable(client);
        }

        CheckProgress(client, heartbeat);
    }

    private void CheckProgress(int client, ToBank.Heartbeat heartbeat)
    {
        InstallProgress progress = Of(client).Progress;
        bool wasStalled = progress.IsStalled;
        bool mustInstall = Phase == BankPhase.Serving && Ledger.IsMember(client) && !_leavers.ContainsKey(client);
        progress.Observe(heartbeat, mustInstall ? View : null, _nowMs, _state.LeaseMs, _detector.GraceMs);
        if (progress.IsUnchanged && heartbeat.Settled > 0 && heartbeat.Settled < DurableCount)
        {
            // A client on a fork cannot catch up. The hash at the end of its own chain lets it find that out.
            Send(client, new FromBank.Durable(heartbeat.Settled - 1, Ledger.HashAt(heartbeat.Settled - 1)));
        }

        if (progress.HasTimedOut)
        {
            Tell(new BankEvent.Stalled(client, View!.Epoch));
            RemoveMember(client, "is not catching up");
        }
        else if (wasStalled && !progress.IsStalled)
        {
            AdmitIfWaiting(client);
        }
    }

    private void OnRelay(int client, Frame frame)
    {
        if (frame.From == client && frame.To != client && IsConnected(frame.To))
        {
            Send(frame.To, new FromBank.Relayed(frame));
        }
    }

    private void OnApply(int client, SignedRequest request, bool signatureHolds)
    {
        if (Phase != BankPhase.Serving)
        {
            Refuse(client, request.Token, Refusal.Recovering);
            return;
        }

        if (signatureHolds && request.Transfers is [.., var last])
        {
            _clock.Paid(last.UnixMs);
        }

        _rules.UnixMs = _clock.UnixMs;
        switch (_rules.Apply(client, request, signatureHolds))
        {
            case ApplyResult.Applied applied:
                Persist(applied.FirstIndex, applied.Blocks, applied.Hashes);
                Send(client, new FromBank.Receipt(
                    request.Token, request.Token, applied.FirstIndex, applied.Outcomes, applied.Hashes[^1])
                { BookedMs = applied.Blocks[0].BookedMs });
                Tell(new BankEvent.Ordered(applied.FirstIndex, request.Token, applied.Outcomes));
                break;
            case ApplyResult.Recorded recorded:
                Send(client, new FromBank.Receipt(
                    request.Token, recorded.Token, recorded.FirstIndex, recorded.Outcomes, recorded.Head)
                { BookedMs = ReadAny(recorded.FirstIndex).BookedMs });
                break;
            case ApplyResult.Refused refused:
                Refuse(client, request.Token, refused.Reason);
                break;
        }
    }

    private void Refuse(int client, Token token, Refusal reason)
    {
        Send(client, new FromBank.Refused(token, reason));
        Tell(new BankEvent.Refused(client, token, reason));
    }

    private void Persist(long from, IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes)
    {
        foreach (Block block in blocks)
        {
            _undurable.Enqueue(block);
        }

        Emit(new BankOutput.Persist(from, blocks, hashes));
    }

    private void OnPersisted(long index)
    {
        Invariant.Holds(index < Ledger.Count, "the disk holds no more than was ordered");
        if (index < DurableCount)
        {
            return;
        }

        _payers.Clear();
        while (DurableCount <= index)
        {
            Block block = _undurable.Dequeue();
            _balances.Add(block);
            DurableCount++;
            if (block is Block.Payment payment)
            {
                _payers.Add(payment.Transfer.From);
            }
        }

        FromBank.Durable durable = new(index, Ledger.HashAt(index));
        foreach (int client in _clients.Keys)
        {
            if (IsConnected(client))
            {
                // Only clients that have paid wait for this. To the others it can go with the next message.
                Emit(new BankOutput.Send(client, durable, CanWait: _payers.Count > 0 && !_payers.Contains(client)));
            }
        }

        Tell(new BankEvent.Durable(durable.Index, durable.Hash));
        AnnounceViewIfDurable();
    }

    private void OnSigned(Checkpoint checkpoint)
    {
        _signing = false;
        Checkpoint = checkpoint;
        foreach (int client in _clients.Keys)
        {
            if (IsConnected(client))
            {
                Send(client, new FromBank.Signed(checkpoint));
            }
        }
    }

    private Block ReadAny(long index) => index < DurableCount
        ? _state.ReadBlock(index)
        : _undurable.ElementAt((int)(index - DurableCount));

    private Presence Of(int client)
    {
        if (!_clients.TryGetValue(client, out Presence? presence))
        {
            presence = new Presence();
            _clients[client] = presence;
        }

        return presence;
    }

    private void Send(int client, FromBank message) => Emit(new BankOutput.Send(client, message));

    private void Tell(BankEvent happened) => Emit(new BankOutput.Tell(happened));

    private void Emit(BankOutput output) => _outputs.Add(output);
}
