using Blockchain.Core.Bytes;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>
/// A client of the bank network: Lamport's mutual exclusion, the chain, and the transfers that its user wants. A state
/// machine without threads, clocks, sockets or files: one input in, the outputs it causes out.
/// </summary>
/// <remarks>
/// The host owns one loop: <c>foreach (output in process.Step(input)) Dispatch(output)</c>. An output only starts
/// something; its result comes back as an input. This class only routes inputs to its parts, which src/README.md
/// describes together with the numbered rules.
/// <para>Invariants: one open request at most; the bank is asked only once its place in the order is fixed; what is
/// settled never changes; a user is told that a transfer was taken only when it is on disk, here or at the bank, and
/// from then on it stays until its block has settled.</para>
/// </remarks>
public sealed class ClientProcess
{
    private readonly ClientContext _context;
    private readonly LamportClock _clock;
    private readonly BankMonitor _monitor = new();
    private readonly TransferIntake _intake;
    private readonly Replica _replica;
    private readonly Pipelining _pipelining;
    private readonly Enrollment _enrollment;
    private readonly BankSession _bank;
    private readonly FrameRouter _frames;
    private readonly CheckpointGossip _gossip;
    private readonly CrossCheck _crossCheck;
    private bool _started;

    /// <summary>Starts from what was stored. The first step joins.</summary>
    /// <param name="rules">The rules in force; all of them but in a simulation.</param>
    public ClientProcess(ClientState state, ISignatureScheme signatures, ProtocolRules rules = ProtocolRules.All)
    {
        _context = new ClientContext(state, rules);
        _clock = new LamportClock(Math.Min(state.Ledger.LastKey.Token.Clock, ClockRange.Max));
        _intake = new TransferIntake(_context);
        _replica = new Replica(_context, signatures, _intake.OnSettled, OnSettledUpTo);
        _pipelining = new Pipelining(_context, _replica.CatchUp);
        _enrollment = new Enrollment(_context, _clock, _intake.Intents, _replica, _monitor, _pipelining);
        _bank = new BankSession(_context, _monitor, _replica, _enrollment);
        _frames = new FrameRouter(_context, _clock, _replica, _enrollment, _bank);
        _gossip = new CheckpointGossip(_context, _replica, _enrollment);
        _crossCheck = new CrossCheck(_context, _replica, _bank, signatures);
    }

    /// <summary>Own number; 0 before the first join, and while the chain shows that account as someone else's.
    /// </summary>
    public int Id => _context.Account is not null || Ledger.Find(_context.Id) is null ? _context.Id : 0;

    /// <summary>The account whose entries to show. Unlike <see cref="Id"/>, it is known while the chain lacks this
    /// client's latest key rotation.</summary>
    public int LastKnownId => Id > 0
        ? Id
        : _context.State.KeyHandovers.Select(each => Ledger.FindOwnerEver(each.From)?.Id).Max() ?? 0;

    /// <summary>Where the client stands.</summary>
    public ClientPhase Phase => _enrollment.Phase;

    /// <summary>Whether it is a member, or a follower that is connected and has caught up.</summary>
    public bool IsReady => Phase == ClientPhase.Member || (_context.State.Follows && _bank.IsUp
        && _replica.HasCaughtUp && Phase is not (ClientPhase.Leaving or ClientPhase.Stopped));

    /// <summary>Whether it is a follower that has been ready since it started.</summary>
    public bool HasFollowed { get; private set; }

    /// <inheritdoc cref="Enrollment.Line"/>
    public FromBank.InLine? Line => _enrollment.Line;

    /// <summary>The members that pending transfers are waiting for, in this view or in the round before theirs.
    /// </summary>
    public IReadOnlyList<int> Blockers => Line?.Slow ?? Session?.Mutex.Blockers ?? [];

    /// <summary>Whether a new transfer can be checked against a current chain, and will get its turn. A follower need
    /// not wait for its round for that.</summary>
    public bool IsReadyToPay =>
        Phase == ClientPhase.Member || (Line is not null && !_replica.IsBehind && !AboutToBeHeld.Any());

    /// <summary>Whether it has settled fewer blocks than <see cref="KnownCount"/>.</summary>
    public bool IsBehind => KnownCount > Ledger.Count;

    /// <inheritdoc cref="Replica.IsCoveredByBank"/>
    public bool IsCoveredByBank => _replica.IsCoveredByBank;

    /// <summary>Whether it is behind, and its last fetch has helped.</summary>
    public bool IsGaining => IsBehind && !_replica.CatchUp.HasMissed && Phase != ClientPhase.Stopped;

    /// <summary>Whether it has a long download ahead, and takes no part in the lock meanwhile.</summary>
    public bool IsDownloading => KnownCount - Ledger.Count > Limits.PushedBlocks
        && Phase is ClientPhase.Joining or ClientPhase.Installing or ClientPhase.Following;

    /// <inheritdoc cref="Replica.KnownCount"/>
    public long KnownCount => _replica.KnownCount;

    /// <summary>Whether one tick a second is enough until the next input.</summary>
    public bool IsIdle => _monitor.IsRelaxed && !_replica.IsBehind;

    /// <summary>The Lamport clock.</summary>
    public long Clock => _clock.Time;

    /// <summary>The installed view, null before the first.</summary>
    public ViewInfo? View => _enrollment.View;

    /// <summary>Settled blocks and what they amount to.</summary>
    public LedgerState Ledger => _context.Ledger;

    /// <summary>Settled and provisional blocks.</summary>
    public LedgerChain Chain => _replica.Chain;

    /// <summary>The latest checkpoint of the bank that agrees with the settled blocks, null before the first.</summary>
    public Checkpoint? Checkpoint => _replica.Checkpoint;

    /// <summary>The latest time that another account agreed with this chain. Each is a new object.</summary>
    public Testimony? Confirmation => _crossCheck.Confirmation;

    /// <summary>The latest time that another account disagreed with it; null once that account agrees again.</summary>
    public Testimony? Dispute => _crossCheck.Dispute;

    /// <summary>Transfers accepted and not settled, in the order of acceptance.</summary>
    public IReadOnlyCollection<Transfer> Pending => _intake.Intents.Transfers;

    /// <summary>The transfers reported as <see cref="ClientEvent.Held"/> and not yet cancelled. They are not pending.
    /// </summary>
    public IReadOnlyCollection<Transfer> Held => _intake.Held;

    /// <summary>The pending transfers that the next view will hold, as far as the chain shows.</summary>
    public IEnumerable<Transfer> AboutToBeHeld => _intake.AboutToBeHeld;

    /// <summary>The accounts that the bank last reported as suspended.</summary>
    public IReadOnlyList<int> Suspended { get; private set; } = [];

    /// <summary>Whether the client is inside the critical section.</summary>
    public bool InCriticalSection => Session?.Own is { HasEntered: true };

    /// <summary>The member whose turn it is; 0 when nobody asks for one.</summary>
    public int NextInQueue => Session?.Mutex.Queue.Least?.Client ?? 0;

    /// <summary>Peers with a direct connection now.</summary>
    public IReadOnlySet<int> ConnectedPeers => _enrollment.ConnectedPeers;

    /// <summary>The request queue, earliest first.</summary>
    public IReadOnlyList<QueueEntry> Queue => Session?.Mutex is not { } mutex
        ? []
        : [.. mutex.Queue.Entries.Select(entry => new QueueEntry(
            entry.Token, entry.Transfers, mutex.HeardLaterThan(entry.Token), mutex.Others.Count))];

    /// <summary>Members whose later word the own request still waits for, ascending.</summary>
    public IReadOnlyList<int> Unheard => Session?.Mutex.Unheard ?? [];

    /// <summary>The members that this client ignores until the next view.</summary>
    public IReadOnlyList<IgnoredPeer> Ignored => [.. Session?.Ignored ?? []];

    /// <summary>The frames that the links passed to the algorithm in the last step, for traces.</summary>
    public List<(Frame Frame, long ClockBefore, long Clock)> Delivered => _frames.Delivered;

    private LockSession? Session => _enrollment.Session;

    /// <summary>Handles one input. The list is valid until the next step.</summary>
    public IReadOnlyList<ClientOutput> Step(ClientInput input)
    {
        _context.Outputs.Clear();
        Delivered.Clear();
        if (!_started)
        {
            _started = true;
            _intake.Start();
        }

        if (!HandleTransfer(input) && Phase != ClientPhase.Stopped && !HandleConnection(input)
            && !HandleDownload(input))
        {
            Handle(input);
        }

        if (Phase != ClientPhase.Stopped)
        {
            Advance();
        }

        return _context.Outputs;
    }

    /// <summary>Whether a transfer is pending and its signature has provably never left this client.</summary>
    public bool CanCancel(TransferId id) => Phase != ClientPhase.Stopped && _intake.Cancellable(id).Count > 0;

    public bool IsPending(TransferId id) => _intake.Intents.Contains(id);

    /// <inheritdoc cref="IntentBook.Since"/>
    public Transfer[] PendingSince(ref long cursor) => _intake.Intents.Since(ref cursor);

    public HoldState HoldOf(TransferId id) => _intake.HoldOf(id);

    /// <summary>Whether a transfer collects from an account that the bank last reported as suspended.</summary>
    public bool HasSuspendedPayer(Transfer transfer) =>
        transfer.Terms is TransferTerms.Collection && Suspended.Contains(transfer.From);

    /// <summary>Which of Lamport's conditions the own request still waits for.</summary>
    public WhyReport Why()
    {
        if (Session is { Own: { } own } session)
        {
            string state = own switch
            {
                { HasEntered: true } => "in the critical section, waiting for the bank",
                { IsSentAhead: true } => "sent ahead; the bank applies it after the requests before it",
                _ => "waiting",
            };
            return new WhyReport(own.Token, state, session.Mutex.Explain());
        }

        int waiting = _intake.Intents.Count;
        string outside = Phase switch
        {
            ClientPhase.Member => waiting == 0 ? "no request" : $"no request; {waiting} transfers wait for it",
            ClientPhase.Following => "no request; following the ledger from outside the lock group",
            ClientPhase.Leaving => "leaving the view",
            ClientPhase.Stopped => "the client has stopped",
            _ when Line is { } line => Wording.With(Ledger).Of(line),
            _ => "not a member yet: waiting for the bank and for missing blocks",
        };
        return new WhyReport(null, outside, []);
    }

    /// <summary>A client that has stopped still answers its user.</summary>
    private bool HandleTransfer(ClientInput input)
    {
        bool isStopped = Phase == ClientPhase.Stopped;
        switch (input)
        {
            case ClientInput.Submit submit when isStopped:
                _intake.RejectAll([submit.Id], SubmitFault.Stopped);
                break;
            case ClientInput.SubmitAll all when isStopped:
                _intake.RejectAll(all.Submits.Select(submit => submit.Id), SubmitFault.Stopped);
                break;
            case ClientInput.Submit submit:
                _intake.Submit(submit);
                break;
            case ClientInput.SubmitAll all:
                _intake.SubmitAll(all.Submits);
                break;
            case ClientInput.IntentsErased erased:
                _intake.OnErased(erased.Ids);
                break;
            default:
                return false;
        }

        return true;
    }

    private bool HandleConnection(ClientInput input)
    {
        switch (input)
        {
            case ClientInput.FromPeer fromPeer:
                _frames.Route(fromPeer.Frame);
                break;
            case ClientInput.FromBank fromBank:
                Handle(fromBank.Message);
                break;
            case ClientInput.PeerConnected peer:
                _enrollment.ConnectedPeers.Add(peer.Peer);
                Session?.Links.Connected(peer.Peer, _context.NowMs);
                break;
            case ClientInput.PeerDisconnected peer:
                _enrollment.ConnectedPeers.Remove(peer.Peer);
                Session?.Links.Disconnected(peer.Peer, _context.NowMs);
                break;
            case ClientInput.DelayChanged delay:
                _replica.CatchUp.DelayMs = delay.DelayMs;
                Session?.Links.DelayMs = delay.DelayMs;
                break;
            case ClientInput.BankConnected:
                Suspended = [];
                _frames.OnBankConnected();
                _pipelining.OnBankConnected();
                _bank.OnConnected();
                break;
            case ClientInput.BankDisconnected:
                _bank.OnDisconnected();
                break;
            case ClientInput.BankForgot:
                _enrollment.OnForgotten();
                break;
            case ClientInput.Joined joined:
                _enrollment.Joins.OnCallEnded(joined.Answer);
                _enrollment.OnJoined(joined.Answer);
                break;
            case ClientInput.JoinFailed failed:
                _enrollment.Joins.OnCallEnded(null);
                _enrollment.OnJoinFailed(failed.Reason);
                break;
            default:
                return false;
        }

        return true;
    }

    private bool HandleDownload(ClientInput input)
    {
        switch (input)
        {
            case ClientInput.Fetched fetched:
                _replica.OnFetched(fetched);
                break;
            case ClientInput.FetchFailed:
                _replica.CatchUp.Finished(helped: false, _context.NowMs);
                break;
            case ClientInput.FetchedCheckpoint fetched:
                _replica.OnPageCheckpoint(fetched.Checkpoint);
                break;
            case ClientInput.Resume:
                _replica.Resume();
                break;
            case ClientInput.CatchUpTo target:
                _replica.OnCheckpoint(target.Head);
                _replica.CatchUp.Hurry();
                break;
            default:
                return false;
        }

        return true;
    }

    private void Handle(ClientInput input)
    {
        switch (input)
        {
            case ClientInput.Tick tick:
                OnTick(tick.NowMs);
                break;
            case ClientInput.Cancel cancel:
                IReadOnlyList<TransferId> cancelled = _intake.Cancel(cancel.Id);
                Session?.OnCancelled(cancelled);
                break;
            case ClientInput.SendHeld send:
                _intake.Send(send.Id);
                break;
            case ClientInput.IntentsPersisted persisted:
                // A prompt calls a transfer queued if it is accepted before it is requested.
                IReadOnlyList<Transfer> stored = _intake.Intents.Persisted(persisted.UpTo);
                Session?.TryRequest();
                _intake.OnPersisted(stored);
                break;
            case ClientInput.RequestSigned signed:
                Session?.OnSigned(signed);
                break;
            case ClientInput.Enroll:
                _enrollment.Enroll();
                break;
            case ClientInput.ReplyAlways always:
                _context.AlwaysReplies = always.IsOn;
                break;
            case ClientInput.StrictTurns strict:
                _context.TakesStrictTurns = strict.IsOn;
                break;
            case ClientInput.Refresh:
                _bank.SendHeartbeat();
                break;
            case ClientInput.PeerCheckpoint peer:
                _gossip.OnPeerCheckpoint(peer.Peer, peer.Checkpoint);
                break;
            case ClientInput.LocalEvent:
                _clock.Tick();
                break;
            case ClientInput.Leave:
                _context.IsQuitting = true;
                _replica.StoreCheckpoint();
                _enrollment.OnQuit();
                break;
            default:
                throw new InvariantException("the inputs of a client are closed");
        }
    }

    private void Handle(FromBank message)
    {
        _monitor.Heard();
        switch (message)
        {
            case FromBank.NewView view:
                _enrollment.OnView(view.View, view.Cause);
                break;
            case FromBank.Receipt receipt:
                Session?.OnReceipt(receipt);
                break;
            case FromBank.Refused refused when Session?.AwaitsBankFor(refused.Token) != true:
                break;
            case FromBank.Refused { Reason: Refusal.Epoch or Refusal.NotMember }:
                // A later view exists, which will void the request.
                _bank.SendHeartbeat();
                break;
            case FromBank.Refused refused:
                Session!.OnRefused(refused.Reason);
                break;
            case FromBank.Durable durable:
                _enrollment.ForgetLostView(durable.Index);
                _replica.OnDurable(durable.Index, durable.Hash);
                break;
            case FromBank.Signed signed:
                _replica.OnCheckpoint(signed.Checkpoint);
                break;
            case FromBank.Relayed relayed:
                _frames.Route(relayed.Frame);
                break;
            case FromBank.Contact contact:
                _gossip.Meet(contact.Peer);
                break;
            case FromBank.Challenged challenged:
                _crossCheck.OnChallenge(challenged.From, challenged.Question);
                break;
            case FromBank.Attested attested:
                _crossCheck.OnAttestation(attested.From, attested.Attestation);
                break;
            case FromBank.Suspended suspended:
                Suspended = suspended.Accounts;
                break;
            case FromBank.Query:
                // The host answers queries.
                break;
            default:
                HandleRound(message);
                break;
        }
    }

    private void HandleRound(FromBank message)
    {
        switch (message)
        {
            case FromBank.Admitted admitted when _enrollment.Joins.Take(admitted) is { } answer:
                _enrollment.OnJoined(answer);
                break;
            case FromBank.Admitted:
                break;
            case FromBank.Declined declined:
                _enrollment.Joins.Take(declined);
                _enrollment.TryJoin();
                break;
            case FromBank.InLine line:
                _enrollment.OnLine(line);
                break;
            case FromBank.Round round:
                _pipelining.OnRound(round);
                break;
            case FromBank.NewBlocks blocks:
                _replica.OnNewBlocks(blocks);
                break;
            default:
                throw new InvariantException("the messages of the bank are closed");
        }
    }

    /// <summary>What any input may have made possible.</summary>
    private void Advance()
    {
        if (_context.State.Follows)
        {
            AdvanceFollower();
        }

        _frames.TrackView();
        if (_enrollment.TryInstall())
        {
            if (_replica.Holds(View!))
            {
                _intake.Hold();
            }

            _frames.Replay();
            if (Ledger.ViewHasOrders || (_enrollment.AwaitsTurn && _bank.IsUp))
            {
                // The operator's next order, and the next round, wait if this member needs a turn.
                _bank.SendHeartbeat();
            }
        }

        _bank.TrackDownload();
        _bank.TryRepeatRequest();
        Session?.TryRequest();
        Session?.TryTopUp();
        Session?.TryEnter();
        Session?.TrySendAhead();
        _replica.TryFetch(_enrollment.Latest?.Members ?? []);
        if (Phase is not (ClientPhase.Installing or ClientPhase.Stopped))
        {
            // The bank waits for a member as long as it settles blocks.
            _replica.Pages.TryAsk();
        }

        _enrollment.TryLeave();
    }

    private void AdvanceFollower()
    {
        if (_intake.Intents.Count > 0)
        {
            _enrollment.Enroll();
        }

        if (Session is null)
        {
            // No RELEASE will bring the blocks.
            _replica.CatchUp.Hurry();
        }

        _bank.TrackRole();
        HasFollowed |= IsReady;
    }

    private void OnTick(long nowMs)
    {
        _context.NowMs = Math.Max(_context.NowMs, nowMs);
        _monitor.Tick(_context.NowMs);
        _enrollment.TryJoin();
        _bank.Tick();
        Session?.Tick();
        _gossip.Tick();
        _crossCheck.Tick();
        _replica.StoreCheckpoint();
    }

    /// <summary>Rule 4: a settled block counts as the release of its request.</summary>
    private void OnSettledUpTo(Token last)
    {
        Session?.Mutex.Settle(last);
        _clock.Witness(last.Clock);
    }
}
