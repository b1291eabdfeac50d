using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Service;

/// <summary>
/// A running client as its user sees it. The prompt, scripts and the demonstration work through it, so that they can be
/// tested without sockets. Any thread may call any member.
/// </summary>
public interface IClientSession
{
    /// <summary>Name of the client; it has one before it has an account.</summary>
    string Name { get; }

    /// <summary>Address of the bank, for people.</summary>
    string BankAddress { get; }

    /// <summary>Path of the log file; empty when there is none.</summary>
    string LogPath { get; }

    /// <summary>Whether the link to the bank is up.</summary>
    bool BankReachable { get; }

    /// <summary>Why the last attempt to join failed, or why who answers there gives no link; null for
    /// nothing.</summary>
    string? BankTrouble { get; }

    /// <summary>Whether somebody answered there all the same, and will not answer otherwise later: then no bank has to
    /// be started.</summary>
    bool IsAnswered { get; }

    /// <summary>The transfers that an earlier run had accepted, and of which its user may not have heard what came of
    /// them.</summary>
    IReadOnlyList<Transfer> Unfinished { get; }

    /// <summary>The transfers of this run and of earlier ones of which the user has not heard what came of them, in the
    /// order in which they were asked for.</summary>
    IReadOnlyList<Transfer> Untold { get; }

    /// <summary>What happens. Who listens late is told first what stopped the client for good, if anything has:
    /// <see cref="ClientEvent.JoinRefused"/> or <see cref="ClientEvent.Alarm"/>.</summary>
    Broadcast<ClientEvent> Events { get; }

    /// <summary>Whether the bank's address serves another ledger.</summary>
    bool HasBankOtherLedger { get; }

    /// <summary>True if the event loop's last step left the client in the lock group.</summary>
    bool IsKnownMember { get; }

    /// <summary>Whether it has stopped on a fork, in this run or an earlier one, and has not joined since.</summary>
    bool HasSeenFork { get; }

    /// <inheritdoc cref="BankCalls.PageReached"/>
    long PageReached { get; }

    /// <inheritdoc cref="Downloads.Unfinished"/>
    DownloadMark? UnfinishedDownload { get; }

    /// <summary>The client that was probably meant, if this one has no account.</summary>
    Namesake? Namesake { get; }

    /// <summary>The protocol trace.</summary>
    ProtocolTrace? Trace { get; }

    /// <inheritdoc cref="ClientOptions.Hold"/>
    TimeSpan Hold { get; }

    /// <inheritdoc cref="HeldRequest.Current"/>
    Token? HeldToken { get; }

    /// <summary>The artificial delays.</summary>
    DelayLine? Delays { get; }

    /// <summary>What other clients have said about this chain.</summary>
    WitnessLog? Witnesses { get; }

    /// <summary>The owner's decisions about unpaid collections.</summary>
    OwedFile? Owed { get; }

    /// <summary>The payments whose result somebody has not heard.</summary>
    UntoldPayments? Payments { get; }

    /// <summary>The checks of queued transfers.</summary>
    Rechecks? Rechecks { get; }

    /// <summary>There is a user: each transfer that is accepted from now on is kept until <see cref="Told"/>, also over
    /// a crash.</summary>
    void TellFromNowOn();

    /// <summary>The user has heard what came of a transfer.</summary>
    void Told(TransferId id);

    /// <summary>Runs <paramref name="read"/> on the loop that owns the state machine.</summary>
    /// <param name="read">Takes a snapshot: it must be short, change nothing, and keep no reference to live
    /// state.</param>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    Task<T> ReadAsync<T>(Func<ClientProcess, T> read);

    /// <summary>Asks for a transfer from the own account. Completes when the intent is on disk, or when it is refused
    /// and nothing was stored or sent.</summary>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    /// <param name="paymentKey">Under which the payment is made once at most; empty for none.</param>
    Task<SubmitResult> SubmitAsync(int to, Money amount, string memo, string paymentKey = "");

    /// <summary>Asks for several payments, all to be carried together. Completes when each has come to its end; they
    /// are on disk before.</summary>
    /// <returns>For each, in order, that it has settled or that it is refused.</returns>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    Task<ClientEvent[]> SubmitAllAsync(IReadOnlyList<Transfer> drafts, Recheck? recheck = null);

    /// <summary>Submits one transfer, withdrawal or refund. Completes when it is on disk or refused.</summary>
    /// <param name="draft">The session gives it an ID and a time.</param>
    /// <param name="recheck">Null if nothing that happens while it is queued can make it wrong.</param>
    /// <param name="call">The script's command that waits for the result; null if no script does.</param>
    Task<SubmitResult> SubmitAsync(Transfer draft, Recheck? recheck = null, ScriptCall? call = null);

    /// <summary>Like <see cref="SubmitAllAsync"/>, but the ledger pays all of these plain transfers or none.</summary>
    Task<ClientEvent[]> SubmitAtomicAsync(IReadOnlyList<Transfer> drafts);

    /// <summary>Whether this is a group's bank, and the client's current key has no known backup.</summary>
    bool LacksBackup { get; }

    /// <summary>Cancels a pending transfer. Completes when the cancellation is on disk.</summary>
    /// <returns>False if it is not pending, or the bank may already have received it.</returns>
    Task<bool> CancelAsync(TransferId id);

    /// <summary>Makes a client with <see cref="ClientOptions.JoinOnDemand"/> join the view.</summary>
    void Join();

    /// <summary>Brings the chain of a client that has not joined up to date, without adding a block.</summary>
    /// <returns>False if the client has to join instead, or is already doing so.</returns>
    Task<bool> TryCatchUpAsync(CancellationToken cancellationToken);

    /// <summary>Waits briefly until the chain has every block that the bank has now. A member lags by a moment, which
    /// must not make it refuse to spend money that has just arrived.</summary>
    Task SyncAsync();

    /// <summary>Words that call the clients by their names.</summary>
    async Task<Wording> NamesAsync()
    {
        Dictionary<int, string> names = await ReadAsync(
            process => process.Ledger.Accounts.ToDictionary(account => account.Id, account => account.Name))
            .ConfigureAwait(false);
        return new Wording(id => names.GetValueOrDefault(id));
    }

    /// <summary>All balances, as of now and verified. A local event: the clock moves by one.</summary>
    /// <exception cref="HttpRequestException">The bank cannot be reached.</exception>
    /// <exception cref="ApiException">The bank refuses.</exception>
    Task<AccountDto[]> BalancesAsync(CancellationToken cancellationToken);

    /// <summary>One balance, as of now and verified. A local event: the clock moves by one.</summary>
    /// <exception cref="HttpRequestException">The bank cannot be reached.</exception>
    /// <exception cref="ApiException">The bank refuses, or no account has the number (status 404).</exception>
    Task<AccountDto> BalanceAsync(int account, CancellationToken cancellationToken);

    /// <summary>Asks a bank that can be reached why it takes no payments.</summary>
    /// <returns>The reason as a clause; null when it takes them, or does not say.</returns>
    Task<string?> AskRefusalAsync(CancellationToken cancellationToken);

    /// <summary>Blocks of the own chain by place: the settled ones from the file, and behind them the provisional ones
    /// in the order of their keys.</summary>
    /// <param name="from">Place of the first, from 0.</param>
    /// <param name="count">The most blocks wanted; at most <see cref="Limits.FetchBlocks"/> are given.</param>
    /// <returns>The blocks; none when there is nothing at <paramref name="from"/>.</returns>
    Task<StoredBlock[]> ReadBlocksAsync(long from, int count);

    /// <summary>Audits the own stored chain from its first byte and compares it with the bank's signed
    /// checkpoint.</summary>
    Task<VerifyResult> VerifyAsync(CancellationToken cancellationToken);

    /// <summary>The history on which one of <see cref="Unfinished"/> was entered; null for any other
    /// transfer.</summary>
    IntentOrigin? OriginOf(TransferId id);

    /// <summary>Whether an accepted transfer is one of the <see cref="CopiedIds"/>.</summary>
    bool IsCopied(TransferId id);

    /// <inheritdoc cref="ClientInput.SendHeld"/>
    ValueTask SendHeldAsync(TransferId id);

    /// <summary>Decides on an order and submits it, in one visit to the event loop where possible.</summary>
    /// <returns>Null if <paramref name="decide"/> returns no order.</returns>
    Task<SubmitResult?> TrySubmitAsync(
        Func<ClientProcess, Transfer?> decide, Recheck? recheck = null, ScriptCall? call = null);

    /// <summary>Asks the bank how long its ledger is, with or without a link, and waits for those blocks.</summary>
    /// <returns>False if the chain may be behind: the bank did not answer, or the blocks did not arrive in time.
    /// </returns>
    Task<bool> TrySyncAsync(TimeSpan timeout, CancellationToken cancellationToken);

    /// <summary>Whether the bank says now that it is not being restored. False if it does not answer.</summary>
    Task<bool> RulesOutRestoreAsync(CancellationToken cancellationToken);

    /// <summary>Why the bank accepts no transfers, from the <see cref="BankProbe"/>.</summary>
    Task<BankRefusal?> ProbeBankAsync(TimeSpan maxAge);

    /// <summary>Makes a follower join the lock group, or stay in it, because it is about to pay.</summary>
    ValueTask EnrollAsync(CancellationToken cancellationToken);

    /// <summary>The bank's followers outside the view; none if it cannot be asked.</summary>
    Task<MemberDto[]> FollowersAsync(CancellationToken cancellationToken);
}

/// <summary>A block of the own chain with everything that is derived from its place.</summary>
/// <param name="Index">Its index; for a provisional block the one that the bank gave it.</param>
/// <param name="Settled">Whether its place and outcome are final.</param>
public sealed record StoredBlock(Block Block, long Index, Hash Previous, Hash Hash, bool Settled);

/// <summary>What an audit of the own chain found.</summary>
/// <param name="Count">Number of blocks that are right, from index 0 on.</param>
/// <param name="Head">Hash of the last of them.</param>
/// <param name="Comparison">How the chain stands to the bank's, in words, as a clause: "equal to the bank's checkpoint
/// at 12", "not compared: the bank cannot be reached".</param>
public sealed record VerifyResult(long Count, Hash Head, Money Total, string Comparison, VerifyFault? Fault)
{
    /// <summary>Deposits minus withdrawals, as a line of output; null before format 3.</summary>
    public string? Reconciliation { get; init; }
}

/// <summary>The first thing wrong with a chain.</summary>
public sealed record VerifyFault(long Index, string Explanation);
