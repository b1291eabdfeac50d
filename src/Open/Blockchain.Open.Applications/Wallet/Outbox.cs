using System.Diagnostics;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Submits and resubmits payments, records, ballots and elections. Each is stored before a node sees it, so
/// that the same bytes can be submitted again whatever becomes of the command.</summary>
internal sealed class Outbox(INodeApi node, BlockHash network, OutboxContext context)
{
    private const string SeeStates = "See docs/open-network.md#unconfirmed-payments.";
    private readonly SentStore _store = new(context.Data, network);

    /// <summary>Tracks the transaction's outcome. A command that sends several needs one for each.</summary>
    public WriteAttempt Attempt { get; init; } = context.Attempt;

    /// <summary>Whether the command's result is a block, so that a node's acceptance does not report it yet.</summary>
    public bool AwaitsBlock { get; init; }

    /// <summary>Resubmits the transaction that the request's key names; null if it names none.</summary>
    public async Task<Transaction?> RepeatAsync(SendRequest request, CancellationToken cancellation)
    {
        using IDisposable? held = request.Key is null ? null : await LockAsync(request, cancellation);
        return await RepeatLockedAsync(request, cancellation);
    }

    /// <summary>Sends a payment or a record, or resubmits the one that the request's key names.</summary>
    /// <param name="sign">Makes the transaction, given the topic's earlier ones. It runs under the lock.</param>
    public async Task<Transaction> SendAsync(
        SendRequest request, Func<IReadOnlyList<CheckedTransaction>, Task<Transaction>> sign,
        CancellationToken cancellation)
    {
        HashSet<TransactionId> answered = [];
        while (true)
        {
            CheckedTransaction[] twins;
            using (await LockAsync(request, cancellation))
            {
                if (await RepeatLockedAsync(request, cancellation) is { } repeated)
                {
                    return repeated;
                }

                OutboxReport report = new(node, network, context) { AdvisesResend = false };
                IReadOnlyList<CheckedTransaction> earlier = await report.WarnAsync(request.Topic, [], cancellation);
                twins = [.. earlier.Where(each => IsTwin(each) && !answered.Contains(each.Sent.Id))];
                if (twins.Length == 0)
                {
                    return await SendNewAsync(request, await sign(earlier), earlier, answered, cancellation);
                }
            }

            // The wallet must not be locked while a person thinks.
            await context.SettleAsync(twins.Select(AskAbout), cancellation);
            answered.UnionWith(twins.Select(each => each.Sent.Id));
        }

        bool IsTwin(CheckedTransaction other) =>
            request.MayRepeat(other.Sent.Request) && (other.IsUnreported || (other.IsInDoubt && other.IsRecent));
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
        Attempt.Txid = $"{sent.Id}";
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
        Confirmation confirmation = new(node, network, context.Time) { Attempt = Attempt };
        Attempt.Advice = Advise(transaction);
        TransactionStatus status = await confirmation.WaitAsync(transaction, depth, timeout, cancellation);
        Remember(topic, transaction, status, isResult: status.IsAtNode);
        if (status.IsAtNode)
        {
            return status;
        }

        Attempt.Advice = status.State == TransactionState.Dropped ? SeeStates : Attempt.Advice;
        throw new CliException(ExitCode.Failed, $"transaction {transaction.Id} {status.Text}.");
    }

    /// <summary>Stores what a command has reported, so that a later one can report a change.</summary>
    public void Remember(string topic, Transaction transaction, TransactionStatus status, bool isResult = true)
    {
        context.Try(() => _store.Update([(transaction.Id, status.State, isResult)], context.Time.GetUtcNow()));
        if (status.Height is { } height)
        {
            new ConfirmedLog(context.Data, network, topic).Add(transaction, height);
        }
    }

    private Question AskAbout(CheckedTransaction twin)
    {
        string unreported = twin.IsUnreported ? "whose result was never reported, and " : string.Empty;
        return new Question(
            $"It may repeat {twin.Sent.Name}, {unreported}which {twin.Status.Text}. If you mean that one, finish it "
                + $"with '{context.ResendCommand(twin.Sent.Id, NodeAccess.AddressOf(node))}'.",
            $"this is another {twin.Sent.Transaction.Kind}",
            QuestionPolicy.SimilarOption);
    }

    /// <param name="answered">The earlier ones of which the user has said that this does not repeat them.</param>
    private async Task<Transaction> SendNewAsync(
        SendRequest request, Transaction transaction, IReadOnlyList<CheckedTransaction> earlier,
        HashSet<TransactionId> answered, CancellationToken cancellation)
    {
        if (Find(transaction, request) is { } known)
        {
            throw PaymentPlan.NoOtherOutputs(known);
        }

        SentTransaction sent = new(transaction, request)
        {
            Repeats = FindRepeated(transaction, request, [.. earlier.Where(each => !answered.Contains(each.Sent.Id))]),
        };
        Use(request, () => _store.Add(sent));
        if (answered.Count > 0)
        {
            context.Try(() => _store.Update(
                answered.Select(id => (id, TransactionState.Unknown, true)), context.Time.GetUtcNow()));
        }

        // A proxy may deliver a request twice, which must not free a key. But a new payment without one may equal
        // another that a copy of the wallet has just sent, and is then not paid.
        bool acceptsDuplicate = request.Key is not null || transaction is Transaction.Record;
        await DeliverAsync(sent, isFirst: true, acceptsDuplicate, cancellation);
        return transaction;
    }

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

        Attempt.Txid = $"{sent.Id}";
        if (await node.FindTransactionAsync($"{sent.Id}", cancellation) is null)
        {
            await RefuseIfRepeatedAsync(sent, cancellation);
        }
        else
        {
            Attempt.Observe(isAtNode: true);
        }

        context.Tell($"Note: the key '{request.Key}' was used before, so this is the same transaction, not a new one.");
        await DeliverAsync(sent, isFirst: false, acceptsDuplicate: true, cancellation);
        return sent.Transaction;
    }

    // Warns about each earlier transaction that the new one conflicts with or may duplicate.
    private List<TransactionId> FindRepeated(
        Transaction transaction, SendRequest request, IReadOnlyList<CheckedTransaction> earlier)
    {
        List<TransactionId> repeated = [];
        foreach (CheckedTransaction other in earlier.Where(each => each.IsInDoubt || each.MayReturn))
        {
            if (transaction.SharesInputWith(other.Sent.Transaction))
            {
                context.Tell($"Warning: this spends coins of {other.Sent.Name}, so only one can be confirmed.");
            }
            else if (request.MayRepeat(other.Sent.Request))
            {
                repeated.Add(other.Sent.Id);
                if (other.IsInDoubt && !IsRepeated(other))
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
        SentTransaction sent, bool isFirst, bool acceptsDuplicate, CancellationToken cancellationToken)
    {
        Attempt.Txid = $"{sent.Id}";
        Attempt.Advice = $"Transaction {sent.Id} may have been accepted. {Advise(sent.Transaction)}";
        try
        {
            switch (await Delivery.PostAsync(node, sent.Transaction, Attempt, context.Time, OnLost, cancellationToken))
            {
                case Delivery.Accepted:
                case Delivery.Duplicate when acceptsDuplicate:
                    Attempt.Observe(isAtNode: true);
                    Remember(sent.Request.Topic, sent.Transaction, TransactionStatus.Pending, isResult: !AwaitsBlock);
                    return;
                case Delivery.Duplicate(var response) when isFirst:
                    Attempt.Add(WriteOutcome.Unknown);
                    Attempt.Advice = $"Transaction {sent.Id} pays once. Either the request arrived twice, or a copy of "
                        + "this wallet has made the same payment.";
                    throw response;
                case Delivery.Duplicate(var response):
                    throw response;
                case Delivery.Refused(ApiException refusal) when !isFirst:
                    throw await ExplainRefusalAsync(sent, refusal, cancellationToken);
                case Delivery.Refused(var error):
                    throw error;
                case Delivery.Unknown(var lost, var last):
                    throw new CliException(Failures.Explain(lost).ExitCode, lost.Message, last);
                default:
                    throw new UnreachableException();
            }
        }
        catch (Exception) when (isFirst && Attempt.Outcome == WriteOutcome.NotApplied)
        {
            // No node has it. Forgetting it frees its key, and keeps later commands from advising a resend.
            context.Try(() => _store.Remove(sent.Id));
            throw;
        }

        void OnLost() => context.Tell($"The node has not acknowledged {sent.Transaction.Label()}. Resubmitting it.");
    }

    // The node's own sentence may advise signing a new transaction, which could pay twice.
    private async Task<CliException> ExplainRefusalAsync(
        SentTransaction sent, ApiException refusal, CancellationToken cancellationToken)
    {
        TransactionStatus? status = await new StatusProbe(node).FindAsync(sent.Transaction, cancellationToken)
            .OrNullOnFailureAsync(cancellationToken);
        string state = status is null ? "may still be mined elsewhere" : sent.Interpret(status).Text;
        string rule = refusal.Type[ProblemTypes.Prefix.Length..];
        string advice = refusal.IsFinalRefusal() ? SeeStates : Advise(sent.Transaction);
        string message = $"the node refused the resubmission: {rule}. Transaction {sent.Id} {state}. {advice}";
        return new CliException(ExitCode.Failed, message, refusal);
    }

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
    private void Tolerate(SendRequest request, StoreFaultException fault)
    {
        if (request.Key is not null)
        {
            throw new CliException(
                ExitCode.Failed,
                $"this attempt sent nothing, because its key cannot be checked and stored: {OutboxContext.Cause(fault)}"
                    + ". Without the record in sent.db of which idempotency keys have paid, a repeated command "
                    + "could pay twice. See docs/reference/open-network.md#files.",
                fault);
        }

        context.Warn(fault);
    }
}
