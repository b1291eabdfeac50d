using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Bank.Service;

/// <summary>One client's connection. The signature of a request is checked here, so that the loop does not wait for
/// it.</summary>
internal sealed class ClientLink(
    int client, PublicKey key, LinkConnection connection, MessageCache cache, BankService service,
    Func<string, string> reachable) : IBankLink
{
    // Those of all members together fit into the inbox: who sends too much waits alone, and nobody is cut off for it.
    private const int MessagesAhead = BankService.InboxCapacity / Limits.Members / 2;
    private readonly EcdsaP256 _signatures = new();
    private ClientQueries.Channel? _queries;
    private int _received;

    /// <inheritdoc/>
    public required ProgramVersion Version { get; init; }

    /// <inheritdoc/>
    public void Send(FromBank message) => connection.Post(cache.Encode(message));

    /// <inheritdoc/>
    public void Flush() => connection.Flush();

    /// <inheritdoc/>
    public void Close(string reason) => _ = connection.CloseAsync(reason);

    /// <summary>Serves the connection until it ends.</summary>
    /// <exception cref="LinkFaultException">It did not end cleanly.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        if (!service.TryAttach(client, this, key))
        {
            throw new LinkFaultException("the bank is stopping or overloaded");
        }

        try
        {
            _queries = service.Queries.Open(key, connection);
            await connection.RunAsync(ReceiveAsync, cancel);
        }
        finally
        {
            _queries?.Dispose();
            service.Detach(client, this);
        }
    }

    private async ValueTask ReceiveAsync(ReadOnlyMemory<byte> frame)
    {
        ToBank message = MessageCodec.DecodeToBank(frame.Span);
        if (message is ToBank.Answer answer)
        {
            _queries?.Receive(answer);
            return;
        }

        if (message is ToBank.Hello hello)
        {
            message = hello with { Endpoint = reachable(hello.Endpoint) };
        }

        bool holds = message is ToBank.Apply { Request: var request }
            && _signatures.Verify(key, request.Digest(service.LedgerId), request.Signature);
        if (!service.TryReceive(new BankInput.Received(client, message, holds), this, key))
        {
            throw new LinkFaultException("the bank is stopping or overloaded");
        }

        if (++_received % MessagesAhead == 0)
        {
            await service.CatchUpAsync();
        }
    }
}
