using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>
/// The bank: orders requests in memory and answers at once, and says later how much is on disk (early release). It also
/// makes the views. A state machine like <see cref="ClientProcess"/>.
/// </summary>
/// <remarks>
/// Invariants: a view is announced, and a join answered, only when its row is durable; what was announced durable is
/// never lost by a crash of the bank alone. This class only routes inputs to its parts, which src/README.md describes.
/// </remarks>
public sealed class BankProcess
{
    private readonly BankContext _context;
    private readonly ISignatureScheme _signatures;
    private readonly Roster _roster;
    private readonly CommitLog _log;
    private readonly JoinQueue _joins;
    private readonly Reconciliation _reconciliation;
    private readonly WriteGate _gate;
    private readonly BookingClock _clock;
    private readonly ClockWarnings _clockWarnings;
    private readonly ViewPublisher _views;
    private readonly FollowerFeed _followers;
    private readonly FollowerLine _line;
    private readonly Membership _membership;
    private readonly Reception _reception;
    private readonly Sequencer _sequencer;
    private readonly ChallengeRelay _challenges;
    private bool _started;

    /// <summary>Starts from what was stored. The first input is a tick.</summary>
    /// <param name="signatures">Checks the signatures of its own checkpoints.</param>
    /// <param name="rules">The rules in force; all of them but in a simulation.</param>
    public BankProcess(BankState state, ISignatureScheme signatures, ProtocolRules rules = ProtocolRules.All)
    {
        _context = new BankContext(state);
        _signatures = signatures;
        _roster = new Roster(_context);
        _log = new CommitLog(_context, _roster);
        _joins = new JoinQueue(_context);
        _reconciliation = new Reconciliation(_context, signatures, _roster, _log, _joins);
        _gate = _reconciliation.Gate;
        _clock = new BookingClock(state.Ledger, _roster.IsConnected);
        _clockWarnings = new ClockWarnings(_clock, state.Ledger);
        SuspensionRules suspensions = new(state.Ledger, _gate);
        BankLedger writer = new(state.Ledger, _log.Read, rules)
        {
            Veto = suspensions.Check,
            HasSuspendedPayer = suspensions.HasSuspendedPayer,
        };
        JoinCoalescer coalescer = new();
        _views = new ViewPublisher(_context, _roster, _log, coalescer);
        _followers = new FollowerFeed(_context, _roster, _log, _views);
        JoinRules joinRules = new(state.Ledger, writer, _roster, _joins, _gate, _followers, state.MaxMembers);
        _line = new FollowerLine(_context, _roster, _joins, joinRules, _gate, _log, _followers);
        _joins.LineChanged = _line.OnQueueChanged;
        Arrivals arrivals = new(_context, _roster, _joins, joinRules, _line, coalescer);
        _membership = new Membership(
            _context, _roster, _joins, joinRules, _gate, _log, writer, _clock, _views, _line, arrivals);
        _reception = new Reception(
            _context, _roster, _joins, joinRules, _reconciliation, _log, _clock, coalescer, _views, _membership,
            _followers, _line, suspensions);
        _sequencer = new Sequencer(_context, _roster, _gate, _log, writer, _clock, _membership, _line, rules);
        _challenges = new ChallengeRelay(_context, _roster, _gate);
    }

    /// <summary>What the operator has decided. Any step may add evidence to it, which the host stores before it carries
    /// out that step's outputs.</summary>
    public BankPolicy Policy => _gate.Policy;

    /// <summary>Where the bank stands.</summary>
    public BankPhase Phase => _gate.Phase;

    /// <summary>Whether the bank may append, and if not, why.</summary>
    public GateState Gate => _gate.State;

    /// <summary>Whether it takes requests, or only waits for a first client.</summary>
    public bool IsReady => _gate.IsReady;

    /// <summary>Whether the ledger is known to be an older copy, so its balances must not be shown as current.
    /// </summary>
    public bool IsOutdated => _reconciliation.IsOutdated;

    /// <summary>The time that the bank would book now. It is behind the wall clock while that is in doubt.</summary>
    public long BookingMs => _clock.UnixMs;

    /// <summary>The bank's clock, even while it is in doubt.</summary>
    public long WallMs => _clock.WallMs;

    /// <summary>Whether the operator's orders are refused until somebody confirms the bank's clock.</summary>
    public bool IsClockUnconfirmed => _clock.IsUnconfirmed;

    /// <summary>What is wrong with the clocks of the bank and its clients.</summary>
    public IEnumerable<string> ClockWarnings => _clockWarnings.Current().Select(warning => warning.Text);

    /// <summary>Whether a view that this life has made is durable, and with it all that members held more.</summary>
    public bool IsComplete => _gate.MayChangeView;

    /// <summary>Whether an operator's order can be checked against the ledger now. An idle bank records none yet, but
    /// stops waiting if the order is valid.</summary>
    public bool CanDecideOrders => IsComplete || Gate == GateState.Idle;

    /// <summary>Whether the host should pass on the operator's next order. Each one voids the requests in flight, so
    /// the members get a turn in between.</summary>
    public bool IsOrderDue => _membership.IsOrderDue;

    /// <summary>The ledger with everything ordered, durable or not.</summary>
    public LedgerState Ledger => _context.Ledger;

    /// <summary>Blocks on disk.</summary>
    public long DurableCount => _log.DurableCount;

    /// <summary>The current view with the members' addresses, as announced; null before the first.</summary>
    public ViewInfo? View => _views.View;

    /// <summary>The view that stands: as announced, or, while nobody has come since the start, the stored one that
    /// names nobody; null before the first.</summary>
    public ViewInfo? StandingView => View ?? (IsReady && _log.IsViewDurable ? _views.Describe() : null);

    /// <summary>The latest signed checkpoint, null before the first.</summary>
    public Checkpoint? Checkpoint => _log.Checkpoint;

    /// <summary>Balance of an account after the durable blocks; null when there is no such account among
    /// them.</summary>
    public Money? DurableBalance(int account) => _log.Balances.Find(account);

    /// <summary>Number of accounts among the durable blocks.</summary>
    public int DurableAccounts => _log.Balances.Count;

    /// <summary>Whether a key rotation is refused because guardians are approving a key.</summary>
    public bool ObstructsRecovery(NewKey key) => _membership.ObstructsRecovery(key);

    /// <summary>Whether a client's link is up.</summary>
    public bool IsConnected(int client) => _roster.IsConnected(client);

    /// <summary>Whether a client's join is held until it has downloaded more blocks.</summary>
    public bool IsCatchingUp(int client) =>
        _joins.Find(client) is not null && _roster[client].Backlog.IsLong(Ledger.Count);

    /// <summary>The connected followers that are outside the view, with their addresses.</summary>
    public IEnumerable<MemberInfo> Followers =>
        _roster.Connected.Where(IsFollowing).Select(id => new MemberInfo(id, _roster[id].Endpoint));

    /// <summary>Whether a client is connected as a follower outside the view.</summary>
    public bool IsFollowing(int client) => _roster.IsFollowing(client);

    /// <summary>The members that a follower in line is waiting for; empty for every other client.</summary>
    public IReadOnlyList<int> FindSlow(int client) => _line.FindSlow(client);

    /// <summary>The accounts that a restored bank is waiting for: those that have not reported, and those that hold
    /// blocks that it has not recovered.</summary>
    public IReadOnlyList<int> Awaited => _gate.Awaited;

    /// <summary>How many blocks an account claims to hold that the bank still lacks.</summary>
    public long UnrecoveredBlocks(int account) =>
        _gate.CanRecover ? _reconciliation.Recovery.Surplus(account) : 0;

    /// <summary>Whether the holder of a key that the ledger does not know may have blocks to hand over.</summary>
    public bool MayRecoverFrom(PublicKey key) =>
        _gate.CanRecover && !Ledger.HasKey(key) && _joins.Find(key) is not null;

    /// <summary>What a client declared on its latest link; null if it has had none since the bank started.</summary>
    public ProgramVersion? VersionOf(int client) => _roster.VersionOf(client);

    /// <summary>Whether a step with this input may call <see cref="BankState.ReadBlock"/>.</summary>
    public bool MayRead(BankInput input) =>
        input is BankInput.Received { Message: ToBank.Apply apply } && _sequencer.MayRepeat(apply.Request);

    /// <summary>Handles one input. The list is valid until the next step. The first input is a tick.</summary>
    public IReadOnlyList<BankOutput> Step(BankInput input)
    {
        _context.Outputs.Clear();
        Invariant.Holds(_started || input is BankInput.Tick, "the first input of a bank is a tick");
        long count = Ledger.Count;
        switch (input)
        {
            case BankInput.Tick tick:
                OnTick(tick);
                break;
            case BankInput.Received received:
                OnReceived(received);
                break;
            case BankInput.Persisted persisted:
                _log.OnPersisted(persisted.Index);
                _reconciliation.Forks.ReviewMissing(DurableCount);
                _line.OnDropped(_views.AnnounceIfDurable());
                break;
            case BankInput.CheckpointSigned signed:
                _log.OnSigned(signed.Checkpoint);
                break;
            case BankInput.Join join:
                _reception.OnJoin(join);
                break;
            case BankInput.ChangeKey change:
                _membership.RotateKey(change.Key, _signatures);
                break;
            case BankInput.Connected connected:
                _reception.OnConnected(connected.Client, connected.Version);
                break;
            case BankInput.Disconnected disconnected:
                _reception.OnDisconnected(disconnected.Client);
                break;
            case BankInput.Fetched fetched:
                OnFetched(fetched);
                break;
            case BankInput.ForkReported report:
                OpenGateIf(_reconciliation.OnForkReported(report));
                break;
            case BankInput.FetchFailed:
                _reconciliation.Recovery.Fail(_context.NowMs);
                break;
            default:
                OnOperator(input);
                break;
        }

        _membership.ChangeViewIfDue();
        _gate.RememberReports();
        Invariant.Holds(!_gate.MayWrite || Policy.Hold is null, "a restored bank serves only once it is released");
        Invariant.Holds(
            _gate.MayWrite || Ledger.Count == Math.Max(count, _reconciliation.RecoveredCount),
            "the bank appends its own blocks only while serving");
        Invariant.Holds(_log.Count == Ledger.Count, "every block is on disk or on its way there");
        return _context.Outputs;
    }

    private void OnTick(BankInput.Tick tick)
    {
        long nowMs = _context.NowMs = Math.Max(_context.NowMs, tick.NowMs);
        long unixMs = _reconciliation.Recovery.UnixMs = Math.Max(0, tick.UnixMs);
        _roster.Detector.Tick(nowMs);
        _gate.Reports.Tick(nowMs);
        _clock.Tick(nowMs, unixMs);
        if (!_started)
        {
            _started = true;
            _reconciliation.Forks.Start();
            _membership.Start();
        }

        _membership.OpenGateIfDue();
        if (_gate.MayWrite)
        {
            _membership.RemoveSuspects();
            _membership.RetireFinished();
            _reception.AnswerOverdue();
        }

        _reception.AnswerAwaited();
        OpenGateIf(_reconciliation.RetryFetch());
        _log.SignIfDue();
        _followers.Tick(timedOut: _line.OnLinkChanged);
        Array.ForEach(_clockWarnings.TakeNew(nowMs), warning => _context.Tell(new BankEvent.ClockWarning(warning)));
    }

    private void OnReceived(BankInput.Received received)
    {
        int client = received.Client;
        if (_reception.IsRevoked(client))
        {
            return;
        }

        _reception.OnHeard(client);
        switch (received.Message)
        {
            case ToBank.Apply apply:
                _sequencer.OnApply(client, apply, received.SignatureHolds);
                break;
            case ToBank.Join join:
                _reception.OnJoin(client, join);
                break;
            case ToBank.Blocked blocked:
                _line.OnBlocked(client, blocked.By);
                break;
            case ToBank.Heartbeat heartbeat:
                _reception.OnHeartbeat(client, heartbeat);
                break;
            case ToBank.Hello hello:
                _reception.OnHello(client, hello);
                break;
            case ToBank.Follow follow:
                _reception.OnFollow(client, follow);
                break;
            case ToBank.Relay relay:
                _reception.OnRelay(client, relay.Frame);
                break;
            case ToBank.Challenge challenge:
                _challenges.OnChallenge(client, challenge.Question);
                break;
            case ToBank.Attest attest:
                _challenges.OnAttest(client, attest);
                break;
            case ToBank.WallClock clock:
                _clock.Report(client, clock.UnixMs);
                break;
            case ToBank.Answer:
                // Queries are between the hosts.
                break;
            case ToBank.Leave:
                _membership.Remove(client, "left");
                break;
            default:
                throw new InvariantException("the messages to the bank are closed");
        }
    }

    private void OnOperator(BankInput input)
    {
        switch (input)
        {
            case BankInput.SetPolicy change:
                _reception.OnPolicy(change.Policy);
                break;
            case BankInput.OperatorWaiting:
                _gate.Reports.WantWrite();
                break;
            case BankInput.Book book:
                _sequencer.Book(book.Order);
                break;
            case BankInput.BookDeposits list:
                _sequencer.BookDeposits(list.Deposits);
                break;
            case BankInput.Import import:
                _sequencer.Import(import.Accounts);
                break;
            case BankInput.Reinvite reinvite:
                _sequencer.Reinvite(reinvite.Key, _signatures);
                break;
            case BankInput.RecordTime:
                _sequencer.RecordTime();
                break;
            case BankInput.ConfirmClock confirmed:
                _clock.Vouch(confirmed.UnixMs);
                break;
            case BankInput.Evict evict:
                _membership.Remove(evict.Client, "evicted by the operator");
                break;
            default:
                throw new InvariantException("the inputs of the bank are closed");
        }
    }

    private void OnFetched(BankInput.Fetched fetched)
    {
        bool hasRecoveryEnded = _reconciliation.OnFetched(fetched);
        _line.TrackMembers();
        OpenGateIf(hasRecoveryEnded);
    }

    private void OpenGateIf(bool hasRecoveryEnded)
    {
        if (hasRecoveryEnded)
        {
            _membership.OpenGateIfDue();
        }
    }
}
