using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Host.Loop;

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
    Task<ClientEvent[]> SubmitAllAsync(IReadOnlyList<PaymentOrder> orders);

    /// <summary>Submits one transfer, withdrawal or refund. Completes when it is on disk or refused.</summary>
    Task<SubmitResult> SubmitAsync(PaymentOrder order) => order.Terms is null
        ? SubmitAsync(order.To, order.Amount, order.Memo, order.PaymentKey)
        : throw new NotSupportedException();

    /// <summary>Like <see cref="SubmitAllAsync"/>, but the ledger pays all of these plain transfers or none.</summary>
    Task<ClientEvent[]> SubmitAtomicAsync(IReadOnlyList<PaymentOrder> orders) => throw new NotSupportedException();

    /// <summary>Whether this is a group's bank, and the client's current key has no known backup.</summary>
    bool LacksBackup => false;

    /// <summary>Asks the bank to move the ledger to format 3.</summary>
    /// <exception cref="ApiException">The operator has to confirm it (409), or the bank is too old (404).</exception>
    Task UpgradeLedgerAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

    /// <summary>The same for format 3 or 4. A bank that does not know the format answers 403.</summary>
    Task UpgradeLedgerAsync(byte format, CancellationToken cancellationToken) => UpgradeLedgerAsync(cancellationToken);

    /// <summary>Cancels a pending transfer. Completes when the cancellation is on disk.</summary>
    /// <returns>False if it is not pending, or the bank may already have received it.</returns>
    Task<bool> CancelAsync(TransferId id) => Task.FromResult(false);

    /// <summary>Makes a client with <see cref="ClientOptions.JoinOnDemand"/> join the view.</summary>
    void Join()
    {
    }

    /// <summary>Brings the chain of a client that has not joined up to date, without adding a block.</summary>
    /// <returns>False if the client has to join instead, or is already doing so.</returns>
    Task<bool> TryCatchUpAsync(CancellationToken cancellationToken) => Task.FromResult(false);

    /// <summary>Waits briefly until the chain has every block that the bank has now. A member lags by a moment, which
    /// must not make it refuse to spend money that has just arrived.</summary>
    Task SyncAsync() => Task.CompletedTask;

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
