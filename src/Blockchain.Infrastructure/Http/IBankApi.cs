using Blockchain.Core.Ledger;
using Refit;

namespace Blockchain.Infrastructure.Http;

/// <summary>
/// The bank over HTTP, one method per endpoint. All throw <see cref="ApiException"/> when the answer is no or is not
/// understood, and <see cref="HttpRequestException"/> when there is none.
/// </summary>
public interface IBankApi : IDisposable
{
    /// <summary>Every account.</summary>
    [Get(BankRoutes.Accounts)]
    Task<AccountDto[]> GetAccountsAsync(CancellationToken cancellationToken);

    /// <summary>One account.</summary>
    [Get("/accounts/{id}")]
    Task<AccountDto> GetAccountAsync(int id, CancellationToken cancellationToken);

    /// <summary>What moved on an account.</summary>
    [Get("/accounts/{id}/history")]
    Task<HistoryDto> GetHistoryAsync(int id, long from, int limit, CancellationToken cancellationToken);

    /// <summary>Blocks as JSON.</summary>
    [Get(BankRoutes.Ledger)]
    Task<LedgerPageDto> GetLedgerAsync(long from, int limit, CancellationToken cancellationToken);

    /// <summary>Blocks as canonical bytes: for catching up.</summary>
    [Get(BankRoutes.Ledger)]
    [Headers("Accept: " + BlockStream.ContentType)]
    Task<IReadOnlyList<Block>> GetBlocksAsync(long from, int limit, CancellationToken cancellationToken);

    /// <summary>The current view.</summary>
    [Get(BankRoutes.Members)]
    Task<ViewDto> GetMembersAsync(CancellationToken cancellationToken);

    /// <summary>The latest signed checkpoint.</summary>
    [Get(BankRoutes.Checkpoint)]
    Task<LedgerCheckpointDto> GetCheckpointAsync(CancellationToken cancellationToken);

    /// <summary>A signed checkpoint for this very block.</summary>
    [Get(BankRoutes.Checkpoint)]
    Task<LedgerCheckpointDto> GetCheckpointAtAsync(long index, CancellationToken cancellationToken);

    /// <summary>The block of a transfer.</summary>
    [Get("/transfers/{id}")]
    Task<BlockDto> GetTransferAsync(TransferId id, CancellationToken cancellationToken);

    /// <summary>Whether it takes requests. When it does not, this throws nothing: the answer is 503 with the
    /// reason.</summary>
    [Get(SharedRoutes.Ready)]
    Task<HttpResponseMessage> GetReadyAsync(CancellationToken cancellationToken);

    /// <summary>Becomes a member.</summary>
    [Post(BankRoutes.Join)]
    Task<JoinAnswerDto> JoinAsync([Body] JoinBody body, CancellationToken cancellationToken);

    /// <summary>Stops being one.</summary>
    [Post(BankRoutes.Leave)]
    Task LeaveAsync([Body] LeaveBody body, CancellationToken cancellationToken);

    /// <summary>Gives an account another key. Answered when the ledger has it on disk.</summary>
    [Post(BankRoutes.Keys)]
    Task ChangeKeyAsync([Body] NewKeyBody body, CancellationToken cancellationToken);
}

/// <summary>A client over HTTP, one method per endpoint; errors as in <see cref="IBankApi"/>.</summary>
public interface IClientApi : IDisposable
{
    /// <summary>Blocks of its chain as JSON, provisional ones behind the settled.</summary>
    [Get(ClientRoutes.Chain)]
    Task<LedgerPageDto> GetChainAsync(long from, int limit, CancellationToken cancellationToken);

    /// <summary>Settled blocks as canonical bytes: for catching up.</summary>
    [Get(ClientRoutes.Chain)]
    [Headers("Accept: " + BlockStream.ContentType)]
    Task<IReadOnlyList<Block>> GetBlocksAsync(long from, int limit, CancellationToken cancellationToken);

    /// <summary>Its request queue.</summary>
    [Get(ClientRoutes.Queue)]
    Task<QueueDto> GetQueueAsync(CancellationToken cancellationToken);

    /// <summary>Its logical clock.</summary>
    [Get(ClientRoutes.Clock)]
    Task<ClockDto> GetClockAsync(CancellationToken cancellationToken);

    /// <summary>The latest checkpoint of the bank that it holds.</summary>
    [Get(ClientRoutes.Checkpoint)]
    Task<LedgerCheckpointDto> GetCheckpointAsync(CancellationToken cancellationToken);
}
