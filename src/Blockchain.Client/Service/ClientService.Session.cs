using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Service;

/// <content>What the user of the client asks for.</content>
public sealed partial class ClientService
{
    private static readonly TimeSpan LeaveCheckInterval = TimeSpan.FromMilliseconds(250);

    // The single order that the loop is about to accept or reject.
    private (TransferId Id, ScriptCall? Call) _submitting;

    /// <inheritdoc/>
    public string Name => folder.Identity.Name;

    public Files.Namesake? Namesake => Files.Namesake.Of(folder.Path);

    /// <summary>Whether a bank may have received a request to join from this run.</summary>
    public bool HasSentJoin => calls.HasSentJoin;

    /// <inheritdoc/>
    public string BankAddress => calls.Address.Authority;

    /// <inheritdoc/>
    public string LogPath
    {
        get
        {
            // Whoever asks is about to read it.
            log?.Flush();
            return new DirectoryInfo(folder.Path).EnumerateFiles("client*.log")
                .MaxBy(file => (file.Name.Length, file.LastWriteTimeUtc))?.FullName ?? string.Empty;
        }
    }

    /// <inheritdoc/>
    public bool LacksBackup => (calls.Address.Scheme == Uri.UriSchemeHttps || OperatingSystem.IsBrowser())
        && !Files.BackupMark.IsCurrent(folder.Path);

    /// <inheritdoc/>
    public bool BankReachable => bank.IsUp;

    /// <inheritdoc/>
    public bool IsKnownMember => _isMember;

    /// <inheritdoc/>
    public bool HasSeenFork => folder.Fork.IsSet;

    /// <inheritdoc/>
    public long PageReached => calls.PageReached;

    /// <inheritdoc/>
    public Files.DownloadMark? UnfinishedDownload => downloads.Unfinished;

    /// <inheritdoc/>
    public string? BankTrouble => _bankTrouble ?? bank.Trouble;

    /// <inheritdoc/>
    public bool IsAnswered => _bankTrouble is null ? bank.Trouble is not null : _isAnswered;

    /// <inheritdoc/>
    public bool HasBankOtherLedger => _bankTrouble is null && bank.HasOtherLedger;

    /// <inheritdoc/>
    public IReadOnlyList<Transfer> Unfinished => folder.OpenIntents;

    /// <inheritdoc/>
    public IReadOnlyList<Transfer> Untold => _untold.All;

    /// <summary>Own transfers that have settled in this life.</summary>
    public long SettledTransfers => metrics.SettledTransfers;

    bool ISyncTarget.IsJoinDeferred => !_join.Wanted.IsCompleted;

    bool ISyncTarget.HasCaughtUp => _join.HasCaughtUp;

    Hash? ISyncTarget.LedgerId => folder.Identity.Ledger;

    private VerifiedBalances Balances => new(this, inbox, calls, time);

    /// <inheritdoc/>
    public void TellFromNowOn() => _untold.HasUser = true;

    /// <inheritdoc/>
    public void Told(TransferId id) => _untold.Tell(id);

    /// <inheritdoc/>
    public Files.IntentOrigin? OriginOf(TransferId id) => folder.IntentOrigins.GetValueOrDefault(id);

    /// <inheritdoc/>
    public Files.OwedFile Owed { get; } = new(folder.Path);

    /// <inheritdoc/>
    public UntoldPayments Payments => _untold;

    /// <inheritdoc/>
    public Rechecks Rechecks { get; } = new();

    /// <inheritdoc/>
    public bool IsCopied(TransferId id) => _copied.Contains(id);

    /// <inheritdoc/>
    public Task<BankRefusal?> ProbeBankAsync(TimeSpan maxAge) => _probe.ReadAsync(maxAge);

    /// <inheritdoc/>
    public Task<bool> RulesOutRestoreAsync(CancellationToken cancellationToken) => _join.Wanted.IsCompleted
        ? _probe.RulesOutRestoreAsync(cancellationToken)
        : Task.FromResult(_join.HasCaughtUp);

    public Task<FreshnessReport> ReadFreshnessAsync() => ReadAsync(_freshness.Read);

    /// <inheritdoc/>
    public Task<T> ReadAsync<T>(Func<ClientProcess, T> read) => inbox.AskAsync(read);

    /// <inheritdoc/>
    public Task<SubmitResult> SubmitAsync(int to, Money amount, string memo, string paymentKey = "") =>
        SubmitAsync(Draft(to, amount, memo, paymentKey));

    /// <inheritdoc/>
    public Task<SubmitResult> SubmitAsync(Transfer draft, Recheck? recheck = null, ScriptCall? call = null) =>
        TrySubmitAsync(_ => draft, recheck, call)!;

    /// <inheritdoc/>
    public Task<SubmitResult?> TrySubmitAsync(
        Func<ClientProcess, Transfer?> decide, Recheck? recheck = null, ScriptCall? call = null)
    {
        long now = time.GetUtcNow().ToUnixTimeMilliseconds();
        TransferId id = TransferIds.Create(now, 1)[0];
        return SubmitResult.TryFollowAsync(Events, id, decline => Post(process => Visit(process, decline)));

        // A visit writes to the history's file.
        ValueTask Post(InboxItem visit) => history is null
            ? inbox.LendAsync(visit, CancellationToken.None)
            : inbox.PostAsync(visit, CancellationToken.None);

        ClientInput? Visit(ClientProcess process, Action<Exception?> decline)
        {
            try
            {
                if (decide(process) is { } draft)
                {
                    _submitting = (id, call);
                    bool isStoredFirst = draft.PaymentKey is "" && _untold.Keeps(call);
                    return NewSubmit(draft, id, now, recheck) with { IsStoredFirst = isStoredFirst };
                }

                decline(null);
            }
            catch (Exception fault)
            {
                // As with a query, the caller fails and the client goes on.
                decline(fault);
            }

            return null;
        }
    }

    /// <inheritdoc/>
    public Task<ClientEvent[]> SubmitAllAsync(IReadOnlyList<Transfer> drafts, Recheck? recheck = null) =>
        FollowAllAsync(NewSubmits(drafts, recheck));

    /// <inheritdoc/>
    public Task<ClientEvent[]> SubmitAtomicAsync(IReadOnlyList<Transfer> drafts)
    {
        ClientInput.Submit[] rows = NewSubmits(drafts);
        return FollowAllAsync(
            [.. rows.Select(row => row with { Terms = new TransferTerms.Atomic(rows[0].Id, rows.Length) })]);
    }

    /// <inheritdoc/>
    public void Join()
    {
        _join.Request();
        if (folder.Identity.Id > 0)
        {
            bank.Open();
        }
    }

    /// <inheritdoc/>
    public ValueTask EnrollAsync(CancellationToken cancellationToken) =>
        options.Value.Follow ? inbox.PostAsync(new ClientInput.Enroll(), cancellationToken) : ValueTask.CompletedTask;

    public ValueTask ReplyAlwaysAsync(bool isOn) =>
        inbox.PostAsync(new ClientInput.ReplyAlways(isOn), CancellationToken.None);

    /// <inheritdoc/>
    public async Task<MemberDto[]> FollowersAsync(CancellationToken cancellationToken)
    {
        try
        {
            return (bank.IsUp ? await calls.Bank.GetMembersAsync(cancellationToken) : null)?.Followers ?? [];
        }
        catch (Exception error) when (BankCalls.IsExpected(error) && !cancellationToken.IsCancellationRequested)
        {
            return [];
        }
    }

    /// <inheritdoc/>
    public async Task<bool> TryCatchUpAsync(CancellationToken cancellationToken) =>
        await _join.TryCatchUpAsync(cancellationToken) && await ReadAsync(process =>
        {
            // The bank has proved itself with a signed checkpoint, so its address is saved as after a join.
            folder.Update(folder.Identity);

            // If the chain has replaced this key or put it under another name, only a join reports that.
            return process.Ledger.Find(process.Id)?.PublicKey == folder.Keys.PublicKey;
        });

    /// <inheritdoc/>
    public Task SyncAsync() =>
        bank.IsUp ? TrySyncAsync(ClientSessionExtensions.SyncTimeout, CancellationToken.None) : Task.CompletedTask;

    /// <inheritdoc/>
    public Task<bool> TrySyncAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        new LedgerSync(this, time).TrySyncAsync(timeout, cancellationToken);

    Task<LedgerPageDto> ISyncTarget.DescribeLedgerAsync(CancellationToken cancellation) =>
        calls.Bank.GetLedgerAsync(0, 1, cancellation);

    ValueTask ISyncTarget.RequestBlocksAsync(long count, CancellationToken cancellation) =>
        options.Value.Follow && bank.IsUp
            ? inbox.PostAsync(process => process.Ledger.Count < count ? new ClientInput.Refresh() : null, cancellation)
            : ValueTask.CompletedTask;

    /// <inheritdoc/>
    public async Task<bool> CancelAsync(TransferId id)
    {
        using Broadcast<ClientEvent>.Listener end = Events.Follow(happened => SubmitResult.EndOf(happened) == id);
        bool inTime = false;
        await inbox.PostAsync(
            process => (inTime = process.CanCancel(id)) ? new ClientInput.Cancel(id) : null, CancellationToken.None);
        return await ReadAsync(_ => inTime)
            && (await end.Reader.WaitToReadAsync() ? true : throw new OperationCanceledException("the client stopped"));
    }

    /// <inheritdoc/>
    public ValueTask SendHeldAsync(TransferId id) =>
        inbox.PostAsync(new ClientInput.SendHeld(id), CancellationToken.None);

    /// <summary>Asks for the same payment several times, all to be carried together. What becomes of each is told as an
    /// event.</summary>
    public async Task SubmitAsync(int to, Money amount, string memo, int count) => await inbox.PostAsync(
        new ClientInput.SubmitAll(NewSubmits([.. Enumerable.Repeat(Draft(to, amount, memo, ""), count)])),
        CancellationToken.None).ConfigureAwait(false);

    /// <inheritdoc/>
    public async Task<AccountDto[]> BalancesAsync(CancellationToken cancellationToken)
    {
        await inbox.PostAsync(new ClientInput.LocalEvent(), cancellationToken).ConfigureAwait(false);
        await DemandLedgerAsync(cancellationToken).ConfigureAwait(false);
        return await Balances.AllAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<AccountDto> BalanceAsync(int account, CancellationToken cancellationToken)
    {
        await inbox.PostAsync(new ClientInput.LocalEvent(), cancellationToken).ConfigureAwait(false);
        await DemandLedgerAsync(cancellationToken).ConfigureAwait(false);
        long invokedAt = history?.NowNs() ?? 0;
        AccountDto answer = await Balances.OneAsync(account, cancellationToken).ConfigureAwait(false);
        history?.Queried(account, answer.Balance, invokedAt);
        return answer;
    }

    /// <inheritdoc/>
    public async Task<string?> AskRefusalAsync(CancellationToken cancellationToken)
    {
        try
        {
            return (await BankRefusal.AskAsync(calls.Bank, cancellationToken).ConfigureAwait(false))?.Reason;
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public async Task<StoredBlock[]> ReadBlocksAsync(long from, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(from);
        count = Math.Clamp(count, 0, Limits.FetchBlocks);
        (Hash[] hashes, StoredBlock[] provisional) = await ReadAsync(process => Snapshot(process, from, count))
            .ConfigureAwait(false);
        if (hashes.Length <= 1)
        {
            return provisional;
        }

        await chain.DrainAsync().ConfigureAwait(false);
        IReadOnlyList<Block> blocks;
        try
        {
            blocks = await Task.Run(() => folder.Chain.Read(from, hashes.Length - 1)).ConfigureAwait(false);
        }
        catch (ObjectDisposedException)
        {
            throw new OperationCanceledException("The client has stopped.");
        }

        return
        [
            .. blocks.Select((block, i) => new StoredBlock(block, from + i, hashes[i], hashes[i + 1], true)),
            .. provisional,
        ];
    }

    /// <inheritdoc/>
    public async Task<VerifyResult> VerifyAsync(CancellationToken cancellationToken)
    {
        long count = await ReadAsync(process => process.Chain.SettledCount).ConfigureAwait(false);
        await chain.DrainAsync().ConfigureAwait(false);
        return await OwnAudit.RunAsync(folder.Path, count, calls, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>How long <see cref="LeaveAsync"/> waits for the bank's confirmation.</summary>
    public TimeSpan LeaveTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>Leaves the view. Completes when the bank has heard it or after a few seconds.</summary>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    public async Task LeaveAsync()
    {
        using Broadcast<ClientEvent>.Listener told = Events.Follow(
            static happened => happened is ClientEvent.Evicted);
        ClientPhase phase = await ReadAsync(process => process.Phase).ConfigureAwait(false);
        await inbox.PostAsync(new ClientInput.Leave(), CancellationToken.None).ConfigureAwait(false);
        if (phase is ClientPhase.Member or ClientPhase.Installing)
        {
            // Waiting longer is pointless if the bank is down or --hold keeps this client in the critical section.
            Task done = Task.WhenAny(told.Reader.WaitToReadAsync().AsTask(), Task.Delay(LeaveTimeout, time));
            while (await Task.WhenAny(done, Task.Delay(LeaveCheckInterval, time)) != done && bank.IsUp
                && !await ReadAsync(process => process.InCriticalSection && options.Value.Hold > TimeSpan.Zero))
            {
            }
        }
    }

    // With a link the bank has proven who it is. Without one another may have its address by now.
    private Task DemandLedgerAsync(CancellationToken cancellationToken) =>
        bank.IsUp || folder.Identity.Ledger is not { } known
            ? Task.CompletedTask
            : calls.DemandLedgerAsync(known, cancellationToken);

    private static (Hash[] Hashes, StoredBlock[] Provisional) Snapshot(ClientProcess process, long from, int count)
    {
        long settled = process.Chain.SettledCount;
        int stored = (int)Math.Clamp(settled - from, 0, count);
        Hash[] hashes = new Hash[stored == 0 ? 0 : stored + 1];
        for (int i = 0; i < hashes.Length; i++)
        {
            hashes[i] = from + i == 0 ? Hash.Empty : process.Ledger.HashAt(from + i - 1);
        }

        IReadOnlyList<ProvisionalBlock> provisional = process.Chain.Provisional;
        int first = (int)Math.Min(Math.Max(0, from - settled), provisional.Count);
        int number = Math.Min(count - stored, provisional.Count - first);
        StoredBlock[] blocks = new StoredBlock[number];
        for (int i = 0; i < number; i++)
        {
            ProvisionalBlock block = provisional[first + i];
            Hash previous = first + i == 0 ? process.Ledger.Head : provisional[first + i - 1].Hash;
            blocks[i] = new StoredBlock(block.Block, block.Index, previous, block.Hash, false);
        }

        return (hashes, blocks);
    }

    private Task<ClientEvent[]> FollowAllAsync(ClientInput.Submit[] submits) => SubmitResult.FollowAllAsync(
        Events, [.. submits.Select(submit => submit.Id)],
        () => inbox.PostAsync(new ClientInput.SubmitAll(submits), CancellationToken.None));

    private Transfer Draft(int to, Money amount, string memo, string key) =>
        new(default, folder.Identity.Id, to, amount, memo, 0, key);

    private ClientInput.Submit[] NewSubmits(IReadOnlyList<Transfer> drafts, Recheck? recheck = null)
    {
        long now = time.GetUtcNow().ToUnixTimeMilliseconds();
        return [.. TransferIds.Create(now, drafts.Count).Zip(drafts, (id, each) => NewSubmit(each, id, now, recheck))];
    }

    private ClientInput.Submit NewSubmit(Transfer draft, TransferId id, long unixMs, Recheck? recheck)
    {
        ClientInput.Submit submit = ClientInput.Submit.Of(draft, id, unixMs);
        Rechecks.Add(id, draft.PaymentKey, recheck);
        history?.Invoked(submit, submit.From ?? folder.Identity.Id);
        return submit;
    }
}
