using System.Security.Cryptography;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Core.Tracing;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Loop;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.Client.Service;

/// <summary>
/// One life of a client: the loop around its <see cref="ClientProcess"/>. Only the loop touches the process; everything
/// else posts to the inbox. An item that fails ends the loop, and with it the client.
/// </summary>
public sealed partial class ClientService(
    IOptions<ClientOptions> options, ClientFolder folder, Inbox inbox, BankLink bank, PeerLinks peers, BankCalls calls,
    ChainWriter chain, IntentWriter intents, ClientMetrics metrics, TimeProvider time, ILogger<ClientService> logger,
    DelayLine delays, Downloads downloads, HistoryWriter? history = null, Infrastructure.IBufferedLog? log = null,
    IStepObserver? steps = null)
    : BackgroundService, IClientSession, ISyncTarget
{
    private const int MostBeforeFlush = 64;

    // More than all transfers that may wait can cause while somebody does not read.
    private const int MostEvents = 4 * Limits.PendingTransfers;

    // The shortest time that the process reckons with is 250 ms.
    private static readonly TimeSpan TickEvery = TimeSpan.FromMilliseconds(HostTiming.ClientTickMs);
    private static readonly TimeSpan IdleTickEvery = TimeSpan.FromMilliseconds(HostTiming.IdleClientTickMs);

    private readonly TaskCompletionSource<string> _endpoint = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HeldRequest _held = new(options.Value.Hold, inbox, bank, time);
    private readonly UntoldPayments _untold = new(intents, folder.OpenIntents, new UnreportedFile(folder));
    private readonly CopiedIds _copied = new(folder);
    private readonly BankProbe _probe = new(calls, time);
    private readonly Freshness _freshness = new(time);
    private readonly KnownSignatures _signatures = new(folder.Keys.PublicKey, downloads.Signatures);
    private readonly DeferredJoin _join = new(
        options.Value.JoinOnDemand && folder.OpenIntents.Count == 0 && !folder.Fork.IsSet
            && folder.Ledger.FindOwner(folder.Keys.PublicKey) is not null,
        inbox, calls);

    private ClientProcess _process = null!;
    private Wording _wording = Wording.Numbers;
    private ClientOutput.Sign? _unsigned;
    private Token? _released;
    private ITimer _ticks = null!;
    private bool _isIdle;
    private bool _isStrict;
    private bool _isCurrent;
    private volatile bool _isMember;
    private long _visits;

    /// <inheritdoc/>
    public Broadcast<ClientEvent> Events { get; } = new(MostEvents);

    public ProtocolTrace Trace { get; } = new(time) { IsOn = options.Value.Trace };

    public TimeSpan Hold => options.Value.Hold;

    /// <inheritdoc/>
    public Token? HeldToken => _held.Current;

    /// <summary>Receives each step of the algorithm on the loop, so it must not wait.</summary>
    public Action<ClientStep>? OnStep { get; set; }

    /// <summary>Called on the loop each time the client has caught up with the bank.</summary>
    public Action? OnCurrent { get; set; }

    public DelayLine Delays => delays;

    public WitnessLog Witnesses { get; } = new(folder.Path, folder.Ledger, time, logger);

    /// <summary>The inbox items that the loop has handled, and the writes and flushes of the intent log.</summary>
    public (long Visits, long Writes, long Flushes) Costs =>
        (Volatile.Read(ref _visits), intents.Writes, intents.Flushes);

    private double NowMs => (time.GetUtcNow() - DateTimeOffset.UnixEpoch).TotalMilliseconds;

    /// <summary>The events with which a new listener's trace starts.</summary>
    public Task<IReadOnlyList<TraceEvent>> TraceStartAsync() => ReadAsync<IReadOnlyList<TraceEvent>>(
        process => [TraceEvent.Started.Of(process, NowMs, Name)]);

    /// <summary>Begins to take part.</summary>
    /// <param name="endpoint">Where the other members reach this client.</param>
    public void Begin(string endpoint) => _endpoint.SetResult(endpoint);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            string endpoint = await _endpoint.Task.WaitAsync(stoppingToken).ConfigureAwait(false);
            LogStarts(
                folder.Identity.Name, folder.Incarnation, folder.Ledger.Count, folder.OpenIntents.Count, endpoint,
                BankAddress);
            _process = Create(endpoint);
            _wording = Wording.With(_process.Ledger);
            await using ITimer ticks = _ticks = StartTicks();
            await RunAsync(stoppingToken).ConfigureAwait(false);
        }
        finally
        {
            await LoopThread.LeaveAsync();
            _isMember = false;
            inbox.Drop();
            Events.Complete();
            steps?.Complete();
            Trace.Complete();
            await (_forkReport ?? Task.CompletedTask).ConfigureAwait(false);
        }
    }

    private ClientProcess Create(string endpoint)
    {
        // An interrupted claim has no account number yet, but a restored bank waits for its recovery link.
        if ((folder.Identity.Id > 0 || folder.KeyHandovers.Count > 0) && _join.Wanted.IsCompleted)
        {
            bank.Open();
        }

        ClientState state = new()
        {
            Name = folder.Identity.Name,
            PublicKey = folder.Keys.PublicKey,
            KeyHandovers = folder.KeyHandovers,
            IsNameBound = folder.IsNameBound,
            Witness = new WitnessKeys(new Hash(RandomNumberGenerator.GetBytes(Hash.Size)), folder.Keys.Sign),
            Incarnation = folder.Incarnation,
            Endpoint = endpoint,
            Ledger = folder.Ledger,
            Checkpoint = folder.Mark?.Checkpoint,
            Intents = [.. folder.OpenIntents.Where(each => !_copied.Contains(each.Id))],
            IntentAnchors = folder.IntentOrigins.ToDictionary(each => each.Key, each => each.Value.Anchor),
            Holds = HoldFile.Read(folder.Path, folder.OpenIntents),
            FinishedIntents = folder.Intents.Finished,
            MaxBatch = options.Value.MaxBatch,
            AlwaysReplies = options.Value.AlwaysReplies,
            Follows = options.Value.Follow,
            DelayMs = (int)options.Value.Delays.Longest.TotalMilliseconds,
            SettleBlocks = OperatingSystem.IsBrowser() ? TabSteps.Blocks : null,
        };
        return new ClientProcess(state with { LingerMs = options.Value.LingerMs ?? state.LingerMs }, _signatures);
    }

    // At most one tick waits in the inbox. A backlog of ticks would expire timeouts before any answer could arrive.
    private ITimer StartTicks()
    {
        long startedAt = time.GetTimestamp();
        bool isWaiting = false;
        return time.CreateTimer(Post, null, TimeSpan.Zero, TickEvery);

        void Post(object? state)
        {
            if (!Interlocked.Exchange(ref isWaiting, true) && !inbox.TryPost(Tick))
            {
                Volatile.Write(ref isWaiting, false);
            }
        }

        ClientInput Tick(ClientProcess process)
        {
            Volatile.Write(ref isWaiting, false);
            return new ClientInput.Tick((long)time.GetElapsedTime(startedAt).TotalMilliseconds);
        }
    }

    private async Task RunAsync(CancellationToken stoppingToken)
    {
        using CancellationTokenRegistration wake = stoppingToken.Register(() => inbox.TryPost(static _ => null));
        while (await LoopThread.WaitAsync(inbox.Items).ConfigureAwait(false))
        {
            stoppingToken.ThrowIfCancellationRequested();
            for (int left = LoopThread.TakeTurn(MostBeforeFlush);
                left > 0 && inbox.Items.TryRead(out InboxItem? item);
                left--)
            {
                _visits++;
                if (_isStrict != (options.Value.Hold > TimeSpan.Zero || Trace.IsOn || steps is { IsHeard: true }))
                {
                    _isStrict = !_isStrict;
                    await StepAsync(new ClientInput.StrictTurns(_isStrict), stoppingToken).ConfigureAwait(false);
                }

                if (item(_process) is { } input)
                {
                    await StepAsync(input, stoppingToken).ConfigureAwait(false);
                }
            }

            Flush();
            Events.ResumeWaiters();
            if (_released is { } released)
            {
                _released = null;
                _signatures.VerifyAhead(_process.Chain, released);
            }
        }
    }

    private void Flush()
    {
        bank.Flush();
        peers.Flush(_process.NextInQueue);
        metrics.Look(_process);
        if (_process.IsIdle != _isIdle)
        {
            // Waking up is most of what an idle follower costs.
            _isIdle = _process.IsIdle;
            _ticks.Change(_isIdle ? IdleTickEvery : TimeSpan.Zero, _isIdle ? IdleTickEvery : TickEvery);
        }

        if (!LoopThread.IsBorrowed)
        {
            Observe();
        }
    }

    // This can block. What a payment's step leaves out here, the next tick makes up for.
    private void Observe()
    {
        Witnesses.Observe(_process);
        bool wasCurrent = _isCurrent;
        _isCurrent = OnCurrent is not null && _process is { IsReady: true, Phase: not ClientPhase.Joining }
            && _freshness.Read(_process).IsCurrent;
        if (_isCurrent && !wasCurrent)
        {
            OnCurrent?.Invoke();
        }
    }

    private async ValueTask StepAsync(ClientInput input, CancellationToken stoppingToken)
    {
        await ApplyAsync(input, stoppingToken).ConfigureAwait(false);
        while (Rechecks.IsDue)
        {
            await LoopThread.LeaveAsync();
            foreach (ClientInput.Cancel cancel in Rechecks.TakeCancellations(_process))
            {
                await ApplyAsync(cancel, stoppingToken).ConfigureAwait(false);
            }
        }

        if (_unsigned is { } sign)
        {
            // The request goes out first: the peers reply while it is signed.
            _unsigned = null;
            Flush();
            Signature signature = folder.Keys.Sign(sign.Digest);
            _signatures.Remember(sign.Digest, signature);
            await StepAsync(new ClientInput.RequestSigned(sign.Epoch, sign.Token, signature), stoppingToken)
                .ConfigureAwait(false);
        }
    }

    private async ValueTask ApplyAsync(ClientInput input, CancellationToken stoppingToken)
    {
        long before = _process.Clock;
        bool isTraced = Trace.IsOn;
        _process.Chain.Inserts = isTraced ? [] : null;
        IReadOnlyList<ClientOutput> outputs = _process.Step(input);
        if (LoopThread.IsBorrowed && MayBlock(outputs))
        {
            await LoopThread.LeaveAsync();
        }

        if (input is ClientInput.FromPeer { Frame.Message: PeerMessage.Release release })
        {
            _released = release.Token;
        }

        _isMember = _process.Phase == ClientPhase.Member;
        _freshness.Observe(input);
        if (folder.Fork.IsSet && _forkReport is null && _process is { IsReady: true, IsCoveredByBank: true })
        {
            folder.Fork.Update(isSet: false);
        }

        steps?.Tell(_process, before, input, outputs);
        if (!isTraced)
        {
            Trace.RecordOvertaking(_process, outputs, _wording);
        }

        if ((isTraced || OnStep is not null) && ClientStep.Of(_process, NowMs, before, input, outputs) is { } step)
        {
            OnStep?.Invoke(step);
            if (isTraced)
            {
                Trace.Record(step, _wording, _process.Chain.Inserts);
            }
        }
        else if (_process.Chain.Inserts is [_, ..] fetched)
        {
            Trace.Record(fetched);
        }

        bool isDebug = logger.IsEnabled(LogLevel.Debug);
        if (isDebug && (outputs.Count > 0 || _process.Clock != before))
        {
            LogInput(before, _process.Clock, _wording.Of(input));
        }

        for (int i = 0; i < outputs.Count; i++)
        {
            if (isDebug && outputs[i] is not ClientOutput.Tell)
            {
                LogOutput(_process.Clock, _wording.Of(outputs[i]));
            }

            await DispatchAsync(outputs[i], stoppingToken).ConfigureAwait(false);
        }

        await downloads.FinishIfDoneAsync(_process, isJoining: _join.Wanted.IsCompleted).ConfigureAwait(false);
    }

    /// <summary>The bank that answers must be the one that this folder belongs to.</summary>
    private ClientInput Recognise(ClientInput input)
    {
        ClientIdentity known = folder.Identity;
        JoinAccepted? answer = (input as ClientInput.Joined)?.Answer;
        bool isOther = answer is not null && known.Ledger is { } ledger
            && (ledger != answer.Ledger || known.BankKey != answer.BankKey);
        if (isOther || input is ClientInput.JoinFailed { Reason: JoinRefusal.OtherLedger })
        {
            throw ClientFolder.OtherLedger(folder.Path, BankAddress);
        }

        if (answer is null)
        {
            return input;
        }

        if (Pin.Of(calls.Address) is { } pin && pin != Pin.Of(answer.BankKey))
        {
            throw new Infrastructure.CliException(
                Infrastructure.ExitCode.Integrity,
                $"ALARM: the bank at {BankAddress} signs its ledger with another key than its invitation names.");
        }

        if (folder.HasNextKeys && known.Id != answer.Id)
        {
            // A bank before 0.6.0 may have opened a new account for the next key. The old one needs the old key.
            folder.KeepPreviousKeys();
        }

        // The protocol checks the answer's number. Until the chain has this key, it is all there is to save.
        int id = folder.Ledger.FindOwner(folder.Keys.PublicKey)?.Id ?? answer.Id;
        folder.Update(known with { Id = id, Ledger = answer.Ledger, BankKey = answer.BankKey });
        if (folder.HasNextKeys)
        {
            folder.AdoptNextKeys();
        }

        bank.Open();
        return input;
    }

    [LoggerMessage(EventId = 2026, EventName = "ClientStarted", Level = LogLevel.Information,
        Message =
            "client {Name} starting, incarnation {Incarnation}, {Blocks} blocks stored, {Intents} transfers pending, "
                + "listening at {Endpoint}, bank {Bank}")]
    private partial void LogStarts(
        string name, long incarnation, long blocks, int intents, string endpoint, string bank);

    [LoggerMessage(2029, LogLevel.Warning, "the bank did not get this client's fork report: {Reason}",
        EventName = "ForkReportFailed")]
    private partial void LogUnreported(string reason);

    [LoggerMessage(Level = LogLevel.Debug, Message = "@{Before} -> @{After} in  {Input}")]
    private partial void LogInput(long before, long after, string input);

    [LoggerMessage(Level = LogLevel.Debug, Message = "@{Clock} out {Output}")]
    private partial void LogOutput(long clock, string output);

    [LoggerMessage(Level = LogLevel.Debug, Message = "the bank or a member did not answer: {Reason}")]
    private partial void LogUnanswered(string reason);
}
