using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;

namespace Blockchain.Client.Application;

/// <summary>One command's or request's access to the books. An adapter gets it from
/// <see cref="ClientApplication.RunAsync"/>, by declaring a <see cref="Requirement"/>.</summary>
public sealed class Operation(ClientApplication app, CopyGuard copy, WriteAttempt attempt)
{
    private readonly IdempotencyResolver _keys = IdempotencyResolver.Of(app.Session);

    public IClientSession Session => app.Session;

    public ClientQueries Queries => app.Queries;

    public AccountQueries Accounts => app.Accounts;

    public CopyGuard Copy => copy;

    public TransferOperations Transfers => new(Session, Queries, _keys, copy, attempt);

    public MandateOperations Mandates => new(Session, Transfers);

    public BatchOperations Batches => new(Session, _keys, copy, attempt);

    public OwedOperations Owed => new(Session);

    public StatementQueries Statements => new(Session);

    public TransferHistory History => new(Session, Queries);

    /// <inheritdoc cref="ClientApplication.Wait"/>
    public BankWait Wait(Action<string>? notice = null, TimeSpan? limit = null) => app.Wait(notice, limit);

    /// <inheritdoc cref="OwedOperations.PlanRetryAsync"/>
    public async Task<BatchOrder?> PlanRetryAsync(string? key, bool dryRun, bool isStrict)
    {
        BatchOrder? order = await Owed.PlanRetryAsync(key, dryRun, isStrict);
        if (order is null || dryRun || copy.State.IsCurrent)
        {
            return order;
        }

        // What is owed can change during this wait.
        await copy.BeforeCollectingAsync(order.Rows.Select(row => row.Order!.Key), isStrict);
        return await Owed.PlanRetryAsync(key, dryRun, isStrict);
    }

    /// <summary>Previews an order, or carries it out and waits. After a failed wait for the bank, it only reports an
    /// earlier attempt with the same key.</summary>
    public async Task<TransferResult> RunAsync(Order order, bool dryRun, BankWait wait, CancellationToken cancellation)
    {
        if (order.Invalid is { } invalid)
        {
            return new TransferResult.Rejected(invalid);
        }

        if (dryRun)
        {
            // An order that is in doubt is previewed under the requirement of a payment.
            await copy.RefreshAsync();
        }
        else if (order is MoneyOrder { MayBeRetry: true })
        {
            await copy.BeforeCollectingAsync([order.Key!], order.IsStrict);
        }

        Resolution resolved = await order.ResolveAsync(Session, _keys);
        if (resolved.Transfer is not { } transfer)
        {
            return new TransferResult.Rejected(copy.Obstacle ?? resolved.Rejection!);
        }

        if (copy.Obstacle is { } obstacle)
        {
            TransferResult known = await Transfers.RecallAsync(transfer) ?? new TransferResult.Rejected(obstacle);
            attempt.Add(dryRun ? WriteOutcome.NotApplied : known.Effect);
            return known;
        }

        if (transfer.Terms is Setting.ApproveCorrection)
        {
            // The approval may be followed by the correction itself.
            (attempt.IsList, attempt.Advice) = (true, OrderAdvice.List);
        }

        TransferResult result =
            await (dryRun ? Transfers.PreviewAsync(transfer) : Transfers.PayAsync(transfer, wait, cancellation));
        return transfer.Terms is Setting setting
            ? await Mandates.FollowUpAsync(setting, result, dryRun, wait, cancellation)
            : result;
    }
}
