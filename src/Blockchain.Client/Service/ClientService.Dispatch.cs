using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;
using Microsoft.Extensions.Logging;

namespace Blockchain.Client.Service;

/// <content>Does what the process asks for. Nothing here waits for a network; what comes of it returns as
/// input.</content>
public sealed partial class ClientService
{
    private static readonly TimeSpan ForkReportTimeout = TimeSpan.FromSeconds(30);

    private Task? _forkReport;
    private volatile string? _bankTrouble;
    private volatile bool _isAnswered;

    // Only what is known to stay in memory counts as safe, so a new kind of output is not.
    private bool MayBlock(IReadOnlyList<ClientOutput> outputs) =>
        history is not null || Trace.IsOn || folder.Fork.IsSet || downloads.Unfinished is not null
        || logger.IsEnabled(log is null ? LogLevel.Information : LogLevel.Debug)
        || !outputs.All(static output => output is ClientOutput.ToPeer or ClientOutput.ToBank or ClientOutput.Sign
            or ClientOutput.PersistIntent or ClientOutput.ForgetIntent or ClientOutput.Store
            or ClientOutput.Tell
        {
            Event: ClientEvent.Accepted or ClientEvent.Requested or ClientEvent.ReplyHeard or ClientEvent.Entered
                or ClientEvent.Left or ClientEvent.Reordered or ClientEvent.Settled or ClientEvent.Received,
        });

    private async ValueTask DispatchAsync(ClientOutput output, CancellationToken stoppingToken)
    {
        switch (output)
        {
            case ClientOutput.ToPeer send:
                peers.Send(send.Frame);
                break;
            case ClientOutput.ToBank { Message: ToBank.Apply apply }:
                // Every member is waiting for this message, so it does not wait for the rest of the inbox.
                _held.Ask(apply, stoppingToken);
                bank.Flush();
                break;
            case ClientOutput.ToBank send:
                if (bank.Send(send.Message) && send.Message is ToBank.Relay relay)
                {
                    peers.CountRelayed(relay.Frame);
                }

                break;
            case ClientOutput.RedialBank:
                bank.Redial();
                calls.Renew();
                break;
            case ClientOutput.Store store:
                history?.Settled(store.Blocks, store.From, folder.Identity.Id);
                await chain.AppendAsync(store, stoppingToken).ConfigureAwait(false);
                break;
            case ClientOutput.StoreCheckpoint keep:
                await chain.KeepAsync(keep.Checkpoint, stoppingToken).ConfigureAwait(false);
                break;
            case ClientOutput.PersistIntent persist:
                ScriptCall? call = _submitting.Id == persist.Transfer.Id ? _submitting.Call : null;
                _untold.Accept(persist.Transfer, call);
                intents.Accept(
                    persist.Number, persist.Transfer, persist.Anchor,
                    mayWait: persist.Transfer.PaymentKey is not "" && !_untold.Keeps(call));
                break;
            case ClientOutput.ForgetIntent forget:
                _untold.Settle(forget.Id);
                break;
            case ClientOutput.EraseIntents erase:
                Erase(erase.Ids);
                break;
            case ClientOutput.StoreHolds holds:
                Files.HoldFile.Write(folder.Path, holds.Ids);
                break;
            case ClientOutput.Sign sign:
                _unsigned = sign;
                break;
            case ClientOutput.Connect connect:
                peers.Keep(connect.Peers, _process.Ledger);
                break;
            case ClientOutput.Join join:
                JoinRequest request = join.Request with { UnixMs = time.GetUtcNow().ToUnixTimeMilliseconds() };
                _ = Task.Run(() => CallAsync(() => JoinAsync(request, stoppingToken)), CancellationToken.None);
                break;
            case ClientOutput.CompareCheckpoints compare:
                Compare(compare, stoppingToken);
                break;
            case ClientOutput.Tell tell:
                Tell(tell.Event);
                break;
            default:
                Download(output, stoppingToken);
                break;
        }
    }

    private void Download(ClientOutput output, CancellationToken stoppingToken)
    {
        switch (output)
        {
            case ClientOutput.Fetch fetch:
                PublicKey source = _process.Ledger.Find(fetch.Source)?.PublicKey ?? default;
                _ = Task.Run(() => CallAsync(() => FetchAsync(fetch, source, stoppingToken)), CancellationToken.None);
                break;
            case ClientOutput.FetchCheckpoint fetch:
                downloads.Begin(_process);
                _ = Task.Run(() => CallAsync(() => FetchAsync(fetch, stoppingToken)), CancellationToken.None);
                break;
            case ClientOutput.Yield:
                if (folder.Chain.Count == 0)
                {
                    // A ledger of one page needs no checkpoint, and is stored in parts all the same.
                    downloads.Begin(_process);
                }

                _ = CallAsync(ResumeAsync);
                break;
            default:
                throw new InvariantException("the outputs of a client are closed");
        }
    }

    private void Erase(IReadOnlyList<TransferId> ids)
    {
        if (ids.Any(id => _process.Ledger.TryFind(id, out _, out _)))
        {
            _copied.Add(ids);
        }

        ids.ToList().ForEach(_untold.Report);
        intents.Erase(ids);
    }

    /// <summary>Makes a call beside the loop. The process has one join and one fetch under way at most. What a call
    /// fails with unexpectedly stops the client.</summary>
    private async Task CallAsync(Func<Task> call)
    {
        try
        {
            await call().ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            inbox.Close(fault);
        }
    }

    private async Task JoinAsync(JoinRequest request, CancellationToken stoppingToken)
    {
        ClientInput answer;
        try
        {
            await _join.Wanted.WaitAsync(stoppingToken).ConfigureAwait(false);
            answer = await calls.JoinAsync(request, folder.Identity.Ledger, stoppingToken).ConfigureAwait(false);
            if ((answer as ClientInput.JoinFailed)?.Reason
                    is JoinRefusal.NameTaken or JoinRefusal.Uninvited or JoinRefusal.InvalidKey
                && await KeyRotation.TryRepeatAsync(folder, stoppingToken).ConfigureAwait(false))
            {
                answer = new ClientInput.JoinFailed(JoinRefusal.Repeated);
            }

            _bankTrouble = null;
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault) && fault is not WrongKeyException)
        {
            LogUnanswered(fault.Message);
            _isAnswered = fault is ApiException { Status: < 500 } or HttpRequestException
            {
                HttpRequestError: HttpRequestError.SecureConnectionError,
            };
            _bankTrouble = fault is OperationCanceledException or ObjectDisposedException
                ? "it does not answer"
                : fault.Message.TrimEnd('.');
            answer = new ClientInput.JoinFailed(null);
        }

        await inbox.PostAsync(_ => Recognise(answer), CancellationToken.None).ConfigureAwait(false);
    }

    private async Task FetchAsync(
        ClientOutput.Fetch fetch, PublicKey source, CancellationToken stoppingToken)
    {
        ClientInput answer;
        Exception? failure = null;
        try
        {
            ClientInput.Fetched page = await calls.FetchAsync(fetch, source, stoppingToken).ConfigureAwait(false);
            await downloads.VerifyAheadAsync(page).ConfigureAwait(false);
            answer = page;
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            LogUnanswered(fault.Message);
            (answer, failure) = (new ClientInput.FetchFailed(), fault);
        }

        await inbox.PostAsync(answer, CancellationToken.None).ConfigureAwait(false);
        if (BankCalls.AsksBank(fetch))
        {
            await inbox.PostAsync(Note, CancellationToken.None).ConfigureAwait(false);
        }

        ClientInput? Note(ClientProcess process)
        {
            _freshness.OnDownload(process, answer, failure);
            return null;
        }
    }

    private async Task FetchAsync(ClientOutput.FetchCheckpoint fetch, CancellationToken stoppingToken)
    {
        Checkpoint? checkpoint = null;
        try
        {
            checkpoint = WireConvert.ToCheckpoint(
                await calls.Bank.GetCheckpointAtAsync(fetch.Index, stoppingToken).ConfigureAwait(false)).Checkpoint;
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            LogUnanswered(fault.Message);
        }

        await inbox.PostAsync(new ClientInput.FetchedCheckpoint(checkpoint), CancellationToken.None)
            .ConfigureAwait(false);
    }

    private async Task ResumeAsync()
    {
        await TabSteps.YieldAsync().ConfigureAwait(false);
        await inbox.PostAsync(new ClientInput.Resume(), CancellationToken.None).ConfigureAwait(false);
    }

    private void Compare(ClientOutput.CompareCheckpoints compare, CancellationToken stoppingToken)
    {
        (int self, PublicKey peer) = (_process.Id, _process.Ledger.Find(compare.Peer.Id)?.PublicKey ?? default);
        _ = Task.Run(
            () => CallAsync(async () => await inbox.PostAsync(
                await CheckpointExchange.CallAsync(compare, self, peer, folder.Keys, stoppingToken),
                CancellationToken.None)),
            CancellationToken.None);
    }

    // Stopping does not cancel it, because the program usually exits as soon as it has shown the alarm.
    private async Task ReportForkAsync(Checkpoint? checkpoint)
    {
        using CancellationTokenSource timeout = new(ForkReportTimeout, time);
        try
        {
            await chain.DrainAsync().ConfigureAwait(false);
            await ForkReporter.SendAsync(folder, checkpoint, calls.Address, timeout.Token).ConfigureAwait(false);
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            LogUnreported(fault.Message);
        }
    }

    private void Tell(ClientEvent happened)
    {
        ClientLog.Write(logger, happened, _process.Clock, _wording);
        if (happened is ClientEvent.JoinRefused)
        {
            bank.GiveUp();
        }

        if (happened is ClientEvent.Alarm or ClientEvent.JoinRefused { Reason: JoinRefusal.Forked })
        {
            folder.Fork.Update(isSet: true);
            _forkReport ??= ReportForkAsync(_process.Checkpoint);
        }

        Rechecks.Observe(happened);
        metrics.Happened(happened);
        history?.Happened(happened);
        Events.Publish(happened, isEnd: happened is ClientEvent.JoinRefused or ClientEvent.Alarm);
    }
}
