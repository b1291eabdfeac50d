using Blockchain.Commands;
using Blockchain.Host;
using Blockchain.Host.Files;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Submits and resubmits payments, records, ballots and elections. Each is stored before a node sees it, so
/// that the same bytes can be submitted again whatever becomes of the command.</summary>
internal sealed class Outbox(INodeApi node, BlockHash network, OutboxContext context)
{
    private const int Attempts = 5;
    private const string SeeStates = "See docs/open-network.md#unconfirmed-payments.";
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(500);
    private readonly SentStore _store = new(context.Data, network);

    /// <summary>Resubmits the transaction that the request's key names; null if it names none.</summary>
    public async Task<Transaction?> RepeatAsync(SendRequest request, CancellationToken cancellation)
    {
        using IDisposable? held = request.Key is null ? null : await LockAsync(request, cancellation);
        return await RepeatLockedAsync(request, cancellation);
    }

    /// <summary>Sends a payment or a record, or resubmits the one that the request's key names.</summary>
    /// <param name="sign">Makes the transaction, given the topic's earlier ones. It runs under the lock.</param>
    /// <exception cref="ApiException">The node has refused it, and no node can have it.</exception>
    /// <exception cref="CliException">The message says whether anything was sent.</exception>
    public async Task<Transaction> SendAsync(
        SendRequest request, Func<IReadOnlyList<CheckedTransaction>, Task<Transaction>> sign,
        CancellationToken cancellation)
    {
        using IDisposable? held = await LockAsync(request, cancellation);
        if (await RepeatLockedAsync(request, cancellation) is { } repeated)
        {
            return repeated;
        }

        OutboxReport report = new(node, network, context) { AdvisesResend = false };
        IReadOnlyList<CheckedTransaction> earlier = await report.WarnAsync(request.Topic, [], cancellation);
        Transaction transaction = await sign(earlier);
        SentTransaction? known = Find(transaction, request);
        if (known is not null && request.Key is not null)
        {
            throw PaymentPlan.NoOtherOutputs(known);
        }

        SentTransaction sent = known ?? new(transaction, request);
        sent = sent with { Repeats = [.. sent.Repeats.Union(FindRepeated(transaction, request, earlier))] };
        Use(request, () => _store.Add(sent));

        // A proxy may deliver a request twice, which must not free a key. But a new payment without one may equal
        // another that a copy of the wallet has just sent, and is then not paid.
        bool acceptsDuplicate = known is not null || request.Key is not null || transaction is Transaction.Record;
        await DeliverAsync(sent, isFirst: known is null, acceptsDuplicate, cancellation);
        return transaction;
    }

    /// <summary>Submits a ballot or an election, which has the same bytes however often it is entered.</summary>
    /// <param name="acceptsDuplicate">Whether it may be one that was already reported as accepted.</param>
    public async Task SubmitAsync(
        string topic, Transaction transaction, bool acceptsDuplicate, CancellationToken cancellation)
    {
        SentTransaction sent = new(transaction, new SendRequest(topic));
        using IDisposable? held = await LockAsync(sent.Request, cancellation);
        SentTransaction? known = Find(transaction, sent.Request);
        Use(sent.Request, () => _store.Add(sent));
        await DeliverAsync(
            known ?? sent, isFirst: known is null, acceptsDuplicate || known?.IsAcknowledged == false, cancellation);
    }

    /// <summary>A stored payment or record.</summary>
    public SentTransaction Get(TransactionId id) =>
        _store.Find(id) is { Transaction: Transaction.Payment or Transaction.Record } found
            ? found
            : throw new CliException(
                ExitCode.Failed,
                $"{context.Data} has no payment or record of this ID on the node's network. Check --data and --node.");

    /// <summary>Resubmits what <see cref="Get"/> returned.</summary>
    public async Task ResendAsync(SentTransaction sent, CancellationToken cancellation)
    {
        using IDisposable? held = await LockAsync(sent.Request, cancellation);

        // The command that held the lock may have removed it.
        sent = Get(sent.Id);
        await RefuseIfRepeatedAsync(sent, cancellation);
        context.Tell("Note: this is the same transaction as before, not a new one.");
        await DeliverAsync(sent, isFirst: false, acceptsDuplicate: true, cancellation);
    }

    /// <summary>Waits until a submitted transaction has enough confirmations.</summary>
    /// <exception cref="CliException">The node no longer has it.</exception>
    /// <exception cref="TimeoutException">It has too few, or the node has stopped answering.</exception>
    public async Task<TransactionStatus> WaitAsync(
        string topic, Transaction transaction, int depth, TimeSpan timeout, CancellationToken cancellation)
    {
        await using CancellationTokenRegistration interrupted = cancellation.Register(
            () => context.Tell($"Stopped waiting. Transaction {transaction.Id} was sent, and may still be confirmed."));
        TransactionStatus status =
            await new Confirmation(node, network, context.Time).WaitAsync(transaction, depth, timeout, cancellation);
        Remember(topic, transaction, status);
        string advice = status.State == TransactionState.Missing ? Advise(transaction) : SeeStates;
        return status.IsAtNode
            ? status
            : throw new CliException(ExitCode.Failed, $"transaction {transaction.Id} {status.Text}. {advice}");
    }

    /// <summary>Stores what a command has reported, so that a later one can report a change.</summary>
    public void Remember(string topic, Transaction transaction, TransactionStatus status)
    {
        context.Try(() => _store.Update([(transaction.Id, status.State, true)], context.Time.GetUtcNow()));
        if (status.Height is { } height)
        {
            new ConfirmedLog(context.Data, network, topic).Add(transaction, height);
        }
    }

    private static CliException KeyUnusable(StoreFaultException fault) => new(
        ExitCode.Failed,
        $"this attempt sent nothing, because its key cannot be checked and stored: {OutboxContext.Cause(fault)}. "
            + "Without that store, a key that has paid would pay again. See docs/reference/open-network.md#files.",
        fault);

    private async Task<Transaction?> RepeatLockedAsync(SendRequest request, CancellationToken cancellation)
    {
        SentTransaction? sent = null;
        Use(request, () => sent = request.Key is null ? null : _store.FindKey(request.Wallet, request.Key));
        if (sent is null)
        {
            return null;
        }

        if (sent.Request != request)
        {
            string fee = sent.Request.Fee is null ? "no --fee" : $"--fee {sent.Request.Fee}";
            string terms = sent.Transaction is Transaction.Payment ? $"{sent.Request.Terms}, with {fee}" : "its text";
            throw new CliException(ExitCode.Failed, PlainText.Line(
                $"the key '{request.Key}' already names {sent.Transaction.Label()}, so this attempt sent nothing. A "
                    + $"repeat must have the same terms: {terms}."));
        }

        if (await node.FindTransactionAsync($"{sent.Id}", cancellation) is null)
        {
            await RefuseIfRepeatedAsync(sent, cancellation);
        }

        context.Tell($"Note: the key '{request.Key}' was used before, so this is the same transaction, not a new one.");
        await DeliverAsync(sent, isFirst: false, acceptsDuplicate: true, cancellation);
        return sent.Transaction;
    }

    // Warns about each earlier transaction that the new one equals, conflicts with or may duplicate.
    private List<TransactionId> FindRepeated(
        Transaction transaction, SendRequest request, IReadOnlyList<CheckedTransaction> earlier)
    {
        List<TransactionId> repeated = [];
        foreach (CheckedTransaction other in earlier.Where(each => each.IsInDoubt || each.MayReturn))
        {
            if (other.Sent.Id == transaction.Id)
            {
                context.Tell($"Warning: this is the same transaction as the earlier {other.Sent.Name}. It pays once.");
            }
            else if (transaction.SharesInputWith(other.Sent.Transaction))
            {
                context.Tell($"Warning: this spends coins of {other.Sent.Name}, so only one can be confirmed.");
            }
            else if (request.HasTermsOf(other.Sent.Request)
                && (request.Key is null || other.Sent.Request.Key is null))
            {
                repeated.Add(other.Sent.Id);
                if (other.IsInDoubt && (other.IsRecent || !IsRepeated(other)))
                {
                    context.Tell($"Warning: this repeats {other.Sent.Name} as a new transaction, so both may count.");
                }
            }
        }

        return repeated;

        bool IsRepeated(CheckedTransaction one) => earlier.Any(each => each.Sent.Repeats.Contains(one.Sent.Id));
    }

    private async Task RefuseIfRepeatedAsync(SentTransaction sent, CancellationToken cancellation)
    {
        StatusProbe probe = new(node);
        foreach (SentTransaction other in _store.Read(sent.Request.Topic)
            .Where(each => each.Repeats.Contains(sent.Id) || sent.Repeats.Contains(each.Id)))
        {
            TransactionStatus status = other.Interpret(await probe.FindAsync(other.Transaction, cancellation));
            if (other.Repeats.Contains(sent.Id) || status.IsAtNode)
            {
                TransactionStatus own = sent.Interpret(await probe.FindAsync(sent.Transaction, cancellation));
                throw new CliException(
                    ExitCode.Failed,
                    $"this {sent.Transaction.Kind} was entered twice, and both transactions could count, so nothing "
                        + $"was resubmitted. Transaction {other.Id} {status.Text}. Transaction {sent.Id} {own.Text}. "
                        + SeeStates);
            }
        }
    }

    private async Task DeliverAsync(
        SentTransaction sent, bool isFirst, bool acceptsDuplicate, CancellationToken cancellation)
    {
        (Exception? lost, ApiException? refusal) = await PostAsync(sent.Transaction, cancellation);
        bool isDuplicate = refusal?.IsDuplicate() == true;
        if ((lost is null && refusal is null) || (isDuplicate && (acceptsDuplicate || lost is not null)))
        {
            Remember(sent.Request.Topic, sent.Transaction, TransactionStatus.Pending);
            return;
        }

        if (isDuplicate && sent.Transaction is Transaction.Payment)
        {
            throw new CliException(
                ExitCode.Failed,
                $"{refusal!.Message.TrimEnd('.')}. Transaction {sent.Id} pays once. Either the request arrived twice, "
                    + "or a copy of this wallet has made the same payment. Repeating the command pays a second time.",
                refusal);
        }

        if (lost is null && isFirst)
        {
            context.Try(() => _store.Remove(sent.Id));
            throw refusal!;
        }

        // A refusal says nothing about an earlier submission.
        Exception cause = refusal ?? lost!;
        string message = lost is null
            ? await ExplainRefusalAsync(sent, refusal!, cancellation)
            : OutcomeUnknown(sent.Transaction, lost.Message);
        throw new CliException(Failures.Explain(lost ?? cause).ExitCode, message, cause);
    }

    /// <returns>The first failure that left the outcome open, and the last attempt's refusal. Both are null if the node
    /// has accepted the transaction.</returns>
    private async Task<(Exception? Lost, ApiException? Refusal)> PostAsync(
        Transaction transaction, CancellationToken cancellation)
    {
        Exception? lost = null;
        for (int attempt = 1; attempt <= Attempts; attempt++)
        {
            try
            {
                await Task.Delay(attempt == 1 ? TimeSpan.Zero : RetryDelay, context.Time, cancellation);
                await node.SubmitAsync(transaction, cancellation);
                return default;
            }
            catch (ApiException refusal) when (refusal.IsRefusal())
            {
                if (!refusal.IsPassing() || attempt == Attempts)
                {
                    return (lost, refusal);
                }
            }
            catch (Exception fault) when (!cancellation.IsCancellationRequested)
            {
                lost ??= fault;
                context.Tell($"The node has not acknowledged {transaction.Label()}. Resubmitting it.");
            }
            catch (Exception fault)
            {
                context.Tell($"Warning: {OutcomeUnknown(transaction, "the command was interrupted")}");
                throw new OperationCanceledException(null, fault, cancellation);
            }
        }

        return (lost, null);
    }

    private async Task<string> ExplainRefusalAsync(
        SentTransaction sent, ApiException refusal, CancellationToken cancellation)
    {
        TransactionStatus? status =
            await new StatusProbe(node).FindAsync(sent.Transaction, cancellation).OrNullOnFailureAsync(cancellation);
        string state = status is null ? "may still be mined elsewhere" : sent.Interpret(status).Text;

        // What follows a semicolon is advice to sign a new transaction.
        return $"the node refused the resubmission: {refusal.Message.Split(';')[0].TrimEnd('.')}. Transaction "
            + $"{sent.Id} {state}. {(refusal.IsPassing() ? Advise(sent.Transaction) : SeeStates)}";
    }

    private string OutcomeUnknown(Transaction transaction, string cause) =>
        $"outcome unknown: {cause.TrimEnd('.')}. Transaction {transaction.Id} may have been accepted. "
            + Advise(transaction);

    private string Advise(Transaction transaction)
    {
        string? address = NodeAccess.AddressOf(node);
        bool canResend = transaction is Transaction.Ballot or Transaction.Election;
        context.Try(() => canResend = canResend || _store.Find(transaction.Id) is not null);
        return canResend
            ? context.AdviseResend(transaction, address)
            : "It could not be stored, and repeating the command may send a second one. Its status is at "
                + $"{address}{NodeRoutes.Transactions}/{transaction.Id}";
    }

    private SentTransaction? Find(Transaction transaction, SendRequest request)
    {
        SentTransaction? known = null;
        Use(request, () => known = _store.Find(transaction.Id));
        return known;
    }

    private async Task<IDisposable?> LockAsync(SendRequest request, CancellationToken cancellation)
    {
        try
        {
            return await _store.LockAsync(request.Wallet is "" ? request.Topic : request.Wallet, context, cancellation);
        }
        catch (StoreFaultException fault)
        {
            Tolerate(request, fault);
            return null;
        }
    }

    private void Use(SendRequest request, Action access)
    {
        try
        {
            access();
        }
        catch (StoreFaultException fault)
        {
            Tolerate(request, fault);
        }
    }

    // Only a key's promise depends on the store.
    private void Tolerate(SendRequest request, StoreFaultException fault) =>
        context.Warn(request.Key is null ? fault : throw KeyUnusable(fault));
}
