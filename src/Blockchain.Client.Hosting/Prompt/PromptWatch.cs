using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Hosting.Prompt;

/// <summary>Tells the user at the prompt what happens, and keeps what the prompt shows up to date.</summary>
/// <param name="time">For the time of day before notices, and for looking now and then.</param>
internal sealed class PromptWatch(IClientSession session, LineEditor editor, TimeProvider time) : IDisposable
{
    private const int MostPayments = 3;
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ShortDownload = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(50);
    private readonly Broadcast<ClientEvent>.Listener _events = session.Events.Follow();
    private readonly Dictionary<TransferId, Token> _tokens = [];
    private readonly HashSet<TransferId> _accepted = [];
    private readonly List<Transfer> _received = [];
    private readonly OwedOperations _owed = new(session);
    private readonly ClientQueries _queries = new(session);
    private readonly EarlierPayments _earlier = new(session);
    private Dictionary<int, string> _names = [];
    private (int Count, long Minor) _more;
    private Money? _balanceAfterReceived;
    private long _clock;
    private int _shownEpoch;
    private long _seenBlocks;
    private bool _bankWasReachable;
    private bool _isRestoring;
    private string? _trouble;
    private string? _stall;
    private string? _disputedBy;
    private string? _shownBalance;
    private PeerDelays? _shownDelays;

    // How many blocks had settled when somebody began to wait, and since when; null for nobody.
    private long? _standsAt;
    private long _standsSince;

    /// <summary>The clients that there are: number and name.</summary>
    public IReadOnlyDictionary<int, string> Accounts => _names;

    /// <summary>The exit code that what has happened calls for: 4 when a ledger contradicts itself, 1 when the bank
    /// refuses the client, else 0.</summary>
    public int ExitCode { get; private set; }

    /// <summary>Payment keys of a list that is being paid: a table will tell what came of them.</summary>
    public HashSet<string> Listed { get; set; } = [];

    /// <summary>Whether a command is running, which reports stalls itself.</summary>
    public bool IsCommandWaiting { get; set; }

    private Wording Wording => new(id => _names.GetValueOrDefault(id));

    private bool IsTraced => session.Trace is { IsOn: true };

    /// <summary>Polls and prints the trace, from <see cref="RunAsync"/> on until it is told to stop.</summary>
    public Task Looking { get; private set; } = Task.CompletedTask;

    /// <summary>What stands before the line: "alice @10> ".</summary>
    public string Prompt() => $"{session.Name} @{_clock}> ";

    /// <summary>Waits for the client to become a member with a link to its bank, so that the first thing it says is who
    /// and where it is; not for a bank that is not there.</summary>
    public async Task<string> BannerAsync(CancellationToken cancellationToken)
    {
        session.Trace?.Interleave();
        long since = time.GetTimestamp();
        using Lookout joins = new(session, time, Lookout.IsJoin);
        while (time.GetElapsedTime(since) < Patience && session.BankTrouble is null && !await IsSettledInAsync())
        {
            if (time.GetElapsedTime(since) > BankProbe.Fresh && await session.IsBankRestoringAsync())
            {
                break;
            }

            if (time.GetElapsedTime(since) > ShortDownload && await _queries.IsDownloadingAsync())
            {
                break;
            }

            await joins.PauseAsync(LookAgain, cancellationToken);
        }

        await LookAsync();
        ClientStatus status = await _queries.StatusAsync();
        (_shownEpoch, _seenBlocks) = (status.Epoch, status.Settled);
        _bankWasReachable = session.BankReachable;
        (_shownBalance, _shownDelays) = (Notices.Balance(session, status), session.Delays?.Delays);
        return await Notices.GreetingAsync(session, status, Wording, _shownBalance);
    }

    /// <summary>Tells events until the client stops.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            Looking = Task.WhenAll(
                LookNowAndThenAsync(cancellationToken),
                session.Trace?.PrintAsync(editor.Notice, cancellationToken) ?? Task.CompletedTask);
            await foreach (ClientEvent happened in _events.Reader.ReadAllAsync(cancellationToken))
            {
                session.Trace?.Flush(editor.Notice);
                await TellAsync(happened);
                session.Trace?.Flush(editor.Notice, happened);
                if (happened is ClientEvent.JoinRefused { Reason: JoinRefusal.NameTaken })
                {
                    // There is nothing that its user could do under this name.
                    return;
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The prompt ends.
        }
    }

    /// <summary>Takes what the prompt shows from the client.</summary>
    public async Task LookAsync()
    {
        try
        {
            ClientStatus status = await _queries.StatusAsync();
            _clock = status.Clock;
            _names = status.Accounts == _names.Count ? _names : await _queries.AccountNamesAsync();
        }
        catch (OperationCanceledException)
        {
            // The client has stopped; the prompt ends with it.
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _events.Dispose();

    // The bank's answer and its blocks come over HTTP, so a client can be a member before its link is up.
    private async Task<bool> IsSettledInAsync() => await _queries.StatusAsync() is var status
        && (status.Phase == ClientPhase.Stopped || (status.IsReady && session.BankReachable));

    private async Task TellAsync(ClientEvent happened)
    {
        ExitCode = happened is ClientEvent.Installed
            ? Infrastructure.ExitCode.Done
            : StopReason.Of(happened)?.Exit ?? ExitCode;
        await LookAsync();
        if (happened is ClientEvent.Received received)
        {
            Keep(received);
            return;
        }

        if (happened is ClientEvent.Settled or ClientEvent.Affected)
        {
            // What came in before it may have made it possible.
            TellReceived();
        }

        if (Describe(happened) is { } text)
        {
            Notice(text);
            if (happened is ClientEvent.Settled { Block.Transfer.Id: var told })
            {
                session.Told(told);
            }
        }
        else
        {
            editor.Refresh();
        }
    }

    private string? Describe(ClientEvent happened)
    {
        switch (happened)
        {
            case ClientEvent.Requested requested:
                return Wording.Of(happened) + DescribeAgain(requested)
                    + (IsTraced ? string.Empty : $"   {Notices.Place(requested.Predecessor, session.Name)}");
            case ClientEvent.Entered when session.Hold is { Ticks: > 0 } hold:
                return $"{session.Name} enters the critical section, and waits {hold.TotalSeconds:0.###}s (--hold)";
            case ClientEvent.Entered when !IsTraced:
                return $"{session.Name} enters the critical section";
            case ClientEvent.Left left when !IsTraced:
                return $"release {left.Token}: {session.Name} leaves the critical section";
            case ClientEvent.Released released when !IsTraced:
                return $"release {released.Token}: the request went to the bank ahead of its turn";
            case ClientEvent.Accepted { Transfer.PaymentKey: var key } when Listed.Contains(key):
                return null;
            case ClientEvent.Settled { Block.Transfer: var transfer } when Listed.Contains(transfer.PaymentKey):
                _tokens.Remove(transfer.Id);
                return null;
            case ClientEvent.Accepted { Transfer: var transfer }:
                _accepted.Add(transfer.Id);
                string remark = session.BankReachable ? string.Empty : "; it will be paid when the bank is reachable";
                return _tokens.ContainsKey(transfer.Id) ? null : $"{Wording.Of(transfer)}: queued{remark}";
            case ClientEvent.Settled { Block.Transfer: { Id: var id } transfer } settled:
                _tokens.Remove(id);
                return _accepted.Remove(id) ? Wording.Of(happened) + Replies.Details(transfer)
                    : _earlier.TryTell(id) ? Notices.Completed(settled.Block, settled.Index, Wording) : null;
            case ClientEvent.Installed installed:
                return installed.View.Epoch <= _shownEpoch ? null : ViewNotice.Of(installed.View, installed.Cause);
            case ClientEvent.Following following when following.Epoch <= _shownEpoch:
                return null;
            case ClientEvent.Affected affected:
                return affected.Index < _seenBlocks ? null : Notices.Affected(affected, Wording);
            case ClientEvent.Evicted evicted:
                return $"the bank removed this client from view {evicted.Epoch}; rejoining";
            case ClientEvent.JoinRefused:
                return StopReason.Of(happened, session)!.Lines[0];
            case ClientEvent.Reordered late:
                return Notices.Resorted(late, Wording);
            case ClientEvent.Rejected { Reason: SubmitFault.DuplicateId, Id: var id } when _accepted.Remove(id):
                return Wording.Of(happened);
            case ClientEvent.Rejected { Id: var id } when session.Rechecks?.Find(id) is var (retry, cause):
                _tokens.Remove(id);
                _accepted.Remove(id);
                return $"{Wording.Of(retry)}: withdrawn, because {cause}";
            case ClientEvent.Held { Transfer: var held, State: var state } when _accepted.Remove(held.Id):
                _tokens.Remove(held.Id);
                return _earlier.TryTell(held.Id)
                    ? $"{Wording.Of(held)}: {Wording.Of(happened)} {HeldText.Commands(state)}"
                    : null;
            case ClientEvent.Held or ClientEvent.SentAhead or ClientEvent.Released:
            case ClientEvent.ReplyHeard { Word: "REPLY" } when IsTraced:

            // The command itself says why it is refused, and the link to the bank is looked at now and then.
            case ClientEvent.Rejected or ClientEvent.BankUnreachable or ClientEvent.Entered or ClientEvent.Left:
                return null;
            default:
                return Wording.Of(happened);
        }
    }

    /// <summary>That a transfer waited under another token before.</summary>
    private string DescribeAgain(ClientEvent.Requested requested)
    {
        Token before = default;
        foreach (Transfer transfer in requested.Transfers)
        {
            before = _tokens.TryGetValue(transfer.Id, out Token token) ? token : before;
            _tokens[transfer.Id] = requested.Token;
        }

        return before == default ? string.Empty : $", retried; previously {before}";
    }

    // The clock moves without an event, and a link that is up again at once is no news.
    private async Task LookNowAndThenAsync(CancellationToken cancellationToken)
    {
        using PeriodicTimer timer = new(LookEvery, time);
        DownloadWatch download = new(session, time, TellProgress);
        try
        {
            while (await timer.WaitForNextTickAsync(cancellationToken))
            {
                string before = Prompt();
                await LookAsync();
                await LookAtRestoreAsync();
                LookAtBank();
                LookAtWitnesses();
                TellReceived();
                await download.PollAsync();
                await ShowFirstBalanceAsync();
                await LookAtWaitAsync(cancellationToken);
                foreach ((Block.Payment block, long index, _) in await _earlier.TakeAsync())
                {
                    Notice(Notices.Completed(block, index, Wording));
                    session.Told(block.Transfer.Id);
                }

                Array.ForEach(await _earlier.TakeNoticesAsync(), Notice);
                Array.ForEach(OwedText.Notices(await _owed.TakeNoticesAsync()), Notice);
                if (Prompt() != before)
                {
                    editor.Refresh();
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The prompt ends.
        }
    }

    private async Task ShowFirstBalanceAsync()
    {
        if (_shownBalance is null && Notices.Balance(session, await _queries.StatusAsync()) is { } balance)
        {
            _shownBalance = balance;
            Notice(balance);
        }
    }

    // On a busy ledger a client is often a few blocks behind, which is no news.
    private void TellProgress(string text)
    {
        if (!IsCommandWaiting && session is { UnfinishedDownload: not null } or { PageReached: > 0 })
        {
            Notice(text);
        }
    }

    // A restore begins with a restart, so a client that has joined and kept its link has no need to ask.
    private async Task LookAtRestoreAsync()
    {
        bool wasRestoring = _isRestoring;
        bool isUnsure = wasRestoring || !_bankWasReachable || !session.BankReachable
            || (await _queries.StatusAsync()).Phase == ClientPhase.Joining;
        _isRestoring = isUnsure && ExitCode == Infrastructure.ExitCode.Done && await session.IsBankRestoringAsync();
        if (_isRestoring && !wasRestoring)
        {
            Notice(BankRefusal.Restoring);
        }
    }

    private void LookAtBank()
    {
        if (_isRestoring)
        {
            _bankWasReachable = false;
            return;
        }

        if (ExitCode != Infrastructure.ExitCode.Done)
        {
            // A client that has stopped closes its link itself, and has said why.
            return;
        }

        bool isReachable = session.BankReachable;
        string? trouble = isReachable ? null : session.BankTrouble;
        if (isReachable != _bankWasReachable)
        {
            Notice(isReachable ? "connected to the bank" : Wording.Of(new ClientEvent.BankUnreachable()));
        }

        if (trouble is not null && trouble != _trouble && (_trouble is null || session.IsAnswered))
        {
            Notice($"the bank cannot be reached: {trouble}");
        }

        (_bankWasReachable, _trouble) = (isReachable, trouble);
    }

    private void LookAtWitnesses()
    {
        Witnessed? dispute = session.Witnesses?.Disputed;
        if (dispute is not null && dispute.By != _disputedBy)
        {
            Notice(CopyText.Disputed(dispute));
        }

        _disputedBy = dispute?.By;
    }

    /// <summary>Says whom pending transfers wait for when the bank is reachable and nothing settles.</summary>
    private async Task LookAtWaitAsync(CancellationToken cancellationToken)
    {
        long? standsAt = (await _queries.PendingAsync()).Count == 0 ? null : (await _queries.StatusAsync()).Settled;
        if (standsAt != _standsAt)
        {
            (_standsAt, _standsSince, _stall) = (standsAt, time.GetTimestamp(), null);
        }
        else if (standsAt is not null && _stall is null && session.BankReachable && !IsCommandWaiting
            && time.GetElapsedTime(_standsSince) >= BankWait.StallAfter + session.Hold)
        {
            _stall = await _queries.ExplainWaitAsync(cancellationToken);
            PeerDelays? delays = session.Delays?.Delays;
            _stall += delays == _shownDelays ? string.Empty : await Notices.DelaysAsync(session);

            // Asking the bank takes time, in which the transfer may have settled.
            if ((await _queries.StatusAsync()).Settled == standsAt)
            {
                Notice(_stall);
                _shownDelays = delays;
            }
        }
    }

    /// <summary>Keeps what is to be told of payments that came in. What was there before the user is in the
    /// history.</summary>
    private void Keep(ClientEvent.Received received)
    {
        lock (_received)
        {
            _balanceAfterReceived = received.Balance;
            foreach (Transfer transfer in received.Index < _seenBlocks ? [] : received.Transfers)
            {
                if (_received.Count < MostPayments)
                {
                    _received.Add(transfer);
                }
                else
                {
                    _more = (_more.Count + 1, _more.Minor + transfer.Amount.Minor);
                }
            }
        }
    }

    private void TellReceived()
    {
        lock (_received)
        {
            string balance = _balanceAfterReceived is { } after ? $"   new balance {after}" : string.Empty;
            foreach ((int i, Transfer transfer) in _received.Index())
            {
                bool isLast = i == _received.Count - 1 && _more.Count == 0;
                string memo = transfer.Memo.Length == 0 ? string.Empty : $"   {Wording.Plain(transfer.Memo)}";
                Notice($"{Wording.Of(transfer)}: SUCCESS{(isLast ? balance : string.Empty)}{memo}");
            }

            if (_more.Count > 0)
            {
                Notice($"{_more.Count} more transfers received, {new Money(_more.Minor)} in total{balance}");
            }

            _received.Clear();
            _more = default;
        }
    }

    private void Notice(string text) => editor.Notice(
        string.Join('\n', text.Split('\n').Select(line => $"{time.GetLocalNow():HH:mm:ss}  {line}")));
}
