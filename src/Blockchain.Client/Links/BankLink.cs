using System.Net.WebSockets;
using Blockchain.Client.Files;
using Blockchain.Core;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Links;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Blockchain.Client.Links;

/// <summary>Keeps the link to the bank: dials, proves who this is, and dials again when it breaks.</summary>
public sealed partial class BankLink(
    BankAddresses banks, ClientFolder folder, Inbox inbox, DelayLine delay, TimeProvider time, ILogger<BankLink> logger)
    : BackgroundService
{
    // Everybody waits for who is last to notice that the bank is back.
    private static readonly TimeSpan LongestWait = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan RecoveryIdleTimeout = TimeSpan.FromSeconds(15);

    private readonly TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _givenUp = new();
    private readonly BankQueries _queries = new(folder, inbox, time);
    private volatile bool _isUp;
    private string? _loggedReason;

    // The connection that the loop has heard of last, and not one that is up already while what came on an earlier one
    // still waits in the inbox. So a hello says everything that earlier connections have told. A bank that was restored
    // from a backup counts on it (rule 14): it goes by what members say that they hold, and one that then settled more
    // would know of blocks that the bank has given up.
    private LinkConnection? _heard;
    private ClockReports? _clock;

    /// <summary>Whether the link is up.</summary>
    public bool IsUp => _isUp;

    /// <summary>Why whoever answers at the bank's address gives no link; null when nobody answers, and while there is
    /// one.</summary>
    public string? Trouble { get; private set; }

    /// <summary>Whether the <see cref="Trouble"/> is that the bank's address serves another ledger.</summary>
    public bool HasOtherLedger => Trouble == BankCalls.OtherLedger(banks.Current);

    /// <summary>Sends a message with the next <see cref="Flush"/>; dropped when the link is down, and said again by the
    /// process when it is up. On the loop only.</summary>
    /// <returns>False if the message was dropped.</returns>
    public bool Send(ToBank message)
    {
        // These carry transfers, so the copies for a large group could overflow the outbox and close the link.
        // The protocol retransmits those that are dropped here.
        if (_heard is { IsCongested: true }
            && (message as ToBank.Relay)?.Frame.Message
                is PeerMessage.Request or PeerMessage.Release { Applied.Added: [_, ..] })
        {
            return false;
        }

        if (_clock?.Before(message) is { } report)
        {
            _heard?.Post(MessageCodec.Encode(report));
        }

        _heard?.Post(MessageCodec.Encode(message));
        return _heard is not null;
    }

    /// <summary>Writes what was sent. On the loop only.</summary>
    public void Flush() => _heard?.Flush();

    /// <summary>The bank is silent: cuts the link, and what follows is a new one. On the loop only.</summary>
    public void Redial() => _heard?.Cut("the bank is silent");

    /// <summary>The bank knows this client, so it takes a link.</summary>
    public void Open() => _joined.TrySetResult();

    /// <summary>The bank has refused this client for good: a link would only take the place of who is wanted
    /// there.</summary>
    public void GiveUp() => _ = _givenUp.CancelAsync();

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(stoppingToken, _givenUp.Token);
        try
        {
            await _joined.Task.WaitAsync(either.Token).ConfigureAwait(false);
            await KeepAsync(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (either.IsCancellationRequested)
        {
            // Given up, or asked to stop.
        }
    }

    private async Task KeepAsync(CancellationToken cancellationToken)
    {
        Backoff backoff = new(time, LongestWait);
        while (!cancellationToken.IsCancellationRequested)
        {
            string reason = await ConnectAsync(backoff, cancellationToken).ConfigureAwait(false);
            if (reason != _loggedReason && !cancellationToken.IsCancellationRequested)
            {
                LogDown(reason);
            }

            _loggedReason = reason;
            await backoff.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>One connection from its beginning to its end.</summary>
    /// <returns>Why it ended, or why it did not begin.</returns>
    private async Task<string> ConnectAsync(Backoff backoff, CancellationToken cancellationToken)
    {
        try
        {
            using DialedLink link = await DialAsync(string.Empty, cancellationToken).ConfigureAwait(false);
            LinkConnection connection = new(link.Socket, hasChecksums: true) { SetInline = link.SetInline };
            _isUp = true;
            (Trouble, _loggedReason) = (null, null);
            backoff.Reset();
            LogUp();
            ClientInput.BankConnected connected = new();
            await inbox.PostAsync(_ => Hear(connection, connected), cancellationToken).ConfigureAwait(false);
            await connection.RunAsync(
                frame => OnFrameAsync(frame, connection, cancellationToken), cancellationToken).ConfigureAwait(false);
            return "the bank closed it";
        }
        catch (WebSocketException fault) when (fault.WebSocketErrorCode == WebSocketError.NotAWebSocket)
        {
            Trouble = $"it responds, but the WebSocket upgrade failed: {fault.Message} Any proxy must allow WebSockets";
            return Trouble;
        }
        catch (Exception fault) when (Dialing.IsExpected(fault))
        {
            // Also while this client stops: the bank may close the link in the same moment.
            Trouble = _isUp ? null : fault switch
            {
                LinkFaultException { IsOtherLedger: true } => BankCalls.OtherLedger(banks.Current),
                LinkFaultException { IsLost: false } => fault.Message.TrimEnd('.'),
                _ => null,
            };
            if (fault is LinkFaultException { IsUnknown: true })
            {
                await inbox.PostAsync(new ClientInput.BankForgot(), CancellationToken.None).ConfigureAwait(false);
                await OfferBlocksAsync(cancellationToken).ConfigureAwait(false);
            }

            return fault.Message;
        }
        finally
        {
            if (_isUp)
            {
                _isUp = false;
                await inbox.PostAsync(_ => Hear(null, new ClientInput.BankDisconnected()), CancellationToken.None)
                    .ConfigureAwait(false);
            }
        }
    }

    /// <summary>A bank restored from a backup older than this account or key refuses the usual link, but accepts a
    /// recovery link on which it asks for the missing blocks.</summary>
    private async Task OfferBlocksAsync(CancellationToken cancellationToken)
    {
        // Nothing shows whether an idle link is still alive, so it is dropped and dialled again.
        using CancellationTokenSource idle = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            using DialedLink link = await DialAsync($"{BankRoutes.RecoveryKey}={folder.Keys.PublicKey}", idle.Token)
                .ConfigureAwait(false);
            LinkConnection connection = new(link.Socket, hasChecksums: true);
            Trouble = null;
            idle.CancelAfter(RecoveryIdleTimeout);
            await connection.RunAsync(
                frame =>
                {
                    idle.CancelAfter(RecoveryIdleTimeout);
                    return MessageCodec.DecodeFromBank(frame.Span) is FromBank.Query query
                        ? _queries.AnswerAsync(query, connection, idle.Token)
                        : throw new LinkFaultException("the bank has no recovery links");
                },
                idle.Token).ConfigureAwait(false);
        }
        catch (Exception fault) when (Dialing.IsExpected(fault))
        {
            // The bank is not recovering, or has not received the join yet.
        }
    }

    private async Task<DialedLink> DialAsync(string query, CancellationToken cancellationToken)
    {
        if (!Transport.Current.ReachesPeers)
        {
            // Every address leads to the same listener, where one link would displace the other.
            return await DialAtAsync(banks.Current, cancellationToken).ConfigureAwait(false);
        }

        await banks.LookUpAsync(cancellationToken).ConfigureAwait(false);
        (Uri address, DialedLink link) =
            await FirstAnswer.TakeAsync(banks.All, DialAtAsync, cancellationToken).ConfigureAwait(false);
        banks.Find(address);
        return link;

        Task<DialedLink> DialAtAsync(Uri bank, CancellationToken cancel) => Dialing.DialLinkAsync(
            new UriBuilder(Dialing.LinkAddress(bank)) { Query = query }.Uri, folder, Limits.Bank,
            folder.Identity.BankKey!.Value, time, cancel);
    }

    private ClientInput Hear(LinkConnection? connection, ClientInput input)
    {
        _heard = connection;
        _clock = input is ClientInput.BankConnected ? new ClockReports(time) : null;
        return input;
    }

    private ValueTask OnFrameAsync(
        ReadOnlyMemory<byte> bytes, LinkConnection connection, CancellationToken cancellationToken)
    {
        FromBank message = MessageCodec.DecodeFromBank(bytes.Span);
        if (message is FromBank.Query query)
        {
            return _queries.AnswerAsync(query, connection, cancellationToken);
        }

        ClientInput input = new ClientInput.FromBank(message);
        return message switch
        {
            FromBank.Relayed relayed => delay.PostAsync(relayed.Frame.From, input, cancellationToken),
            FromBank.Receipt or FromBank.Durable => inbox.LendAsync(_ => input, cancellationToken),
            _ => inbox.PostAsync(input, cancellationToken),
        };
    }

    [LoggerMessage(2020, LogLevel.Information, "link to the bank is up", EventName = "BankConnected")]
    private partial void LogUp();

    [LoggerMessage(2021, LogLevel.Information, "link to the bank is down: {Reason}", EventName = "BankDisconnected")]
    private partial void LogDown(string reason);
}
