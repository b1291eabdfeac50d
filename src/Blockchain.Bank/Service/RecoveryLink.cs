using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Bank.Service;

/// <summary>A link for a client whose account or key is newer than the restored ledger. It carries only queries for
/// blocks, and ends when the ledger knows the key or recovery is over.</summary>
internal static class RecoveryLink
{
    private static readonly TimeSpan CheckPeriod = TimeSpan.FromMilliseconds(100);

    /// <summary>Whether the holder of a key may have such a link now.</summary>
    public static Task<bool> IsWantedAsync(BankService service, PublicKey key, CancellationToken cancel) =>
        service.ReadAsync(bank => bank.MayRecoverFrom(key), cancel);

    /// <summary>Serves a connection whose caller has proven that it holds the key.</summary>
    public static async Task RunAsync(
        BankService service, PublicKey key, LinkConnection connection, CancellationToken cancel)
    {
        using ClientQueries.Channel queries = service.Queries.Open(key, connection);
        Task running = connection.RunAsync(
            frame => queries.Receive(MessageCodec.DecodeToBank(frame.Span) as ToBank.Blocks
                ?? throw new LinkFaultException("a recovery link carries only blocks")),
            cancel);
        try
        {
            while (!running.IsCompleted && await IsWantedAsync(service, key, cancel))
            {
                await Task.Delay(CheckPeriod, cancel);
            }
        }
        finally
        {
            await connection.CloseAsync("the bank needs no more blocks on this link");
            await running;
        }
    }
}
