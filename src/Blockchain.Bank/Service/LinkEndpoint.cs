using System.Net.WebSockets;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Blockchain.Bank.Service;

/// <summary>Takes the clients' links: who is there proves it, and is served until the connection ends.</summary>
internal sealed partial class LinkEndpoint(BankService service, KeyPair keys, ILogger<LinkEndpoint> logger)
{
    private readonly MessageCache _cache = new();
    private string? _lastRefusal;

    /// <summary>Where others reach a client. One without TLS listens for its own machine only, and its address would
    /// have them call theirs. A caller of the web listener has no address.</summary>
    public static string Reachable(string endpoint, HttpContext context) => WebCaller.Of(context) is null
        && (!context.UsesTls() || endpoint.StartsWith("https://", StringComparison.OrdinalIgnoreCase))
        ? endpoint
        : string.Empty;

    /// <summary>Serves a connection.</summary>
    /// <param name="stop">The bank stops; a link that is proven ends in good order.</param>
    public async Task ServeAsync(HttpContext context, CancellationToken stop)
    {
        if (!context.WebSockets.IsWebSocketRequest)
        {
            await Problems.BadRequest("this endpoint requires a WebSocket connection.").ExecuteAsync(context);
            return;
        }

        using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync();
        CancellationToken aborted = context.RequestAborted;
        int client = 0;
        try
        {
            if (WebCaller.Of(context) is not null)
            {
                await Handshake.ExchangeVersionsAsync(socket, stop);
            }

            if (PublicKey.TryParse(context.Request.Query[BankRoutes.RecoveryKey].ToString(), out PublicKey offered))
            {
                bool isWanted = await RecoveryLink.IsWantedAsync(service, offered, aborted);
                await ProveAsync(socket, _ => isWanted ? offered : null, BindingOf(context), aborted, stop);
                await RecoveryLink.RunAsync(service, offered, new LinkConnection(socket, hasChecksums: true), aborted);
                return;
            }

            // The account may get a new key during the handshake, and the link must keep the one that it proved.
            PublicKey? key = null;
            LinkTerms terms =
                await ProveAsync(socket, id => key = FindAdmittedKey(id), BindingOf(context), aborted, stop);
            client = terms.Peer;
            ConnectionRoom.Keep(context);
            LogUp(client);
            LinkConnection connection = new(socket, service.LinkCounters, hasChecksums: true)
            {
                SetInline = InlineConnection.SwitchOf(context),
            };
            ClientLink link = new(
                client, key!.Value, connection, _cache, service, endpoint => Reachable(endpoint, context))
            { Version = terms.Version };

            // When the bank stops, its loop closes the links, so that what it said last is still sent.
            await link.RunAsync(aborted);
            LogDown(client, "closed");
        }
        catch (Exception fault) when (fault is LinkFaultException or WebSocketException or IOException
            or OperationCanceledException or BankBusyException)
        {
            // A caller that is refused dials again several times a second.
            if (client != 0 || Interlocked.Exchange(ref _lastRefusal, fault.Message) != fault.Message)
            {
                LogDown(client, fault.Message);
            }
        }
    }

    // A client that is refused as unknown asks to join, and the answer to that says why.
    private PublicKey? FindAdmittedKey(int account) => service.IsRevoked(account) ? null : service.FindKey(account);

    private LinkBinding BindingOf(HttpContext context)
    {
        Hash pin = Pin.Of(keys.PublicKey);
        if (WebCaller.Of(context) is not null)
        {
            return LinkBinding.Web(pin);
        }

        return LinkBinding.Direct(context.UsesTls() ? pin : null);
    }

    private async Task<LinkTerms> ProveAsync(
        WebSocket socket, Func<int, PublicKey?> findKey, LinkBinding binding, CancellationToken aborted,
        CancellationToken stop)
    {
        using CancellationTokenSource ended = CancellationTokenSource.CreateLinkedTokenSource(aborted, stop);
        await service.Begun.WaitAsync(ended.Token);
        return await Handshake.AcceptAsync(
            socket, service.LedgerId, Limits.Bank, keys, id => ValueTask.FromResult(findKey(id)), binding, ended.Token);
    }

    [LoggerMessage(1013, LogLevel.Information, "Client {Client} is connected", EventName = "ClientConnected")]
    private partial void LogUp(int client);

    [LoggerMessage(
        1014, LogLevel.Information, "The link of client {Client} ended: {Reason}", EventName = "ClientDisconnected")]
    private partial void LogDown(int client, string reason);
}
