using Blockchain.Core.Bytes;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Service;

/// <summary>The state and I/O of a client that <see cref="LedgerSync"/> needs.</summary>
internal interface ISyncTarget
{
    /// <summary>Whether the client reads over HTTP without joining. See <see cref="DeferredJoin"/>.</summary>
    bool IsJoinDeferred { get; }

    /// <inheritdoc cref="DeferredJoin.HasCaughtUp"/>
    bool HasCaughtUp { get; }

    /// <summary>The hash of the first block of the account's ledger; null before the first join.</summary>
    Hash? LedgerId { get; }

    Task<T> ReadAsync<T>(Func<ClientProcess, T> read);

    /// <summary>Asks the server at the bank's address for its first block, its length and its head.</summary>
    Task<LedgerPageDto> DescribeLedgerAsync(CancellationToken cancellation);

    /// <summary>Requests the missing blocks of a ledger of this length, unless the bank pushes them anyway.</summary>
    ValueTask RequestBlocksAsync(long count, CancellationToken cancellation);
}
