using Blockchain.Client.Service;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <summary>
/// The typed operations of a client. The prompt, scripts, CSV files and HTTP are adapters over them that only parse
/// input and render results. Any thread may call them; they throw <see cref="OperationCanceledException"/> once the
/// client has stopped.
/// </summary>
internal sealed class ClientApplication
{
    private readonly TimeProvider _time;

    public ClientApplication(IClientSession session, TimeProvider time, Rejection? outage = null)
    {
        IdempotencyResolver keys = IdempotencyResolver.Of(session);
        _time = time;
        Session = session;
        Outage = outage;
        Queries = new ClientQueries(session);
        Transfers = new TransferOperations(session, Queries, keys);
        Mandates = new MandateOperations(session, Transfers);
        Batches = new BatchOperations(session, keys, outage);
        Owed = new OwedOperations(session);
        Statements = new StatementQueries(session);
        History = new TransferHistory(session, Queries);
        Accounts = new AccountQueries(session);
        Entries = new EntryQueries(session, Accounts);
    }

    public IClientSession Session { get; }

    /// <summary>Null unless this instance comes from <see cref="During"/>.</summary>
    public Rejection? Outage { get; }

    public ClientQueries Queries { get; }

    public TransferOperations Transfers { get; }

    public MandateOperations Mandates { get; }

    public BatchOperations Batches { get; }

    public OwedOperations Owed { get; }

    public StatementQueries Statements { get; }

    public TransferHistory History { get; }

    public AccountQueries Accounts { get; }

    public EntryQueries Entries { get; }

    /// <summary>The operations for a request that has waited for the bank in vain. Orders and lists then submit
    /// nothing: they report an earlier attempt with the same key, or else the outage.</summary>
    /// <param name="outage">Null if the client is ready.</param>
    public ClientApplication During(Rejection? outage) => outage is null ? this : new(Session, _time, outage);

    /// <summary>Previews an order, or carries it out and waits.</summary>
    public async Task<TransferResult> RunAsync(Order order, bool dryRun, BankWait wait, CancellationToken cancellation)
    {
        if (order.Invalid is { } invalid)
        {
            return new TransferResult.Rejected(invalid);
        }

        bool isStale = Outage is null && (dryRun || order.ReadsLedger) && !await Session.TrySyncAsync();
        Resolution resolved = await order.ResolveAsync(Session, IdempotencyResolver.Of(Session));
        if (resolved.Transfer is not { } transfer)
        {
            return new TransferResult.Rejected(Outage ?? resolved.Rejection!);
        }

        if (Outage is not null)
        {
            return await Transfers.RecallAsync(transfer) ?? new TransferResult.Rejected(Outage);
        }

        TransferResult result =
            await (dryRun ? Transfers.PreviewAsync(transfer) : Transfers.PayAsync(transfer, wait, cancellation));
        result = result is TransferResult.Preview ? result with { IsLocalCopy = isStale } : result;
        return transfer.Terms is Setting setting
            ? await Mandates.FollowUpAsync(setting, result, dryRun, wait, cancellation)
            : result;
    }

    /// <summary>How one caller waits.</summary>
    /// <param name="notice">Receives a line about whom a slow operation waits for.</param>
    /// <param name="limit">When to stop waiting even though the bank is reachable; null for never.</param>
    public BankWait Wait(Action<string>? notice = null, TimeSpan? limit = null) => new(Session, _time, notice, limit);
}
