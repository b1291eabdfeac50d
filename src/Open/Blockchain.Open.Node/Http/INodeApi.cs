using Blockchain.Infrastructure.Http;
using Blockchain.Records;
using Refit;

namespace Blockchain.Open.Node.Http;

/// <summary>
/// A node of the open network over HTTP, one method per endpoint. All throw
/// <see cref="Infrastructure.Http.ApiException"/>
/// when the answer is no or is not understood, and <see cref="HttpRequestException"/> when there is none.
/// </summary>
public interface INodeApi : IDisposable
{
    /// <summary>The network as the node knows it, with the rich list.</summary>
    [Get(NodeRoutes.Info)]
    Task<NodeInfoDto> GetInfoAsync(CancellationToken cancellationToken);

    /// <summary>Blocks of the best chain without their transactions, from a height on.</summary>
    [Get(NodeRoutes.Blocks)]
    Task<NodeBlocksDto> GetBlocksAsync(int from, int limit, CancellationToken cancellationToken);

    /// <summary>The block at a height of the best chain.</summary>
    [Get(NodeRoutes.Block)]
    Task<NodeBlockDto> GetBlockAsync(int height, CancellationToken cancellationToken);

    /// <summary>A block that the node has, on the best chain or beside it: then nothing confirms it.</summary>
    [Get(NodeRoutes.Block)]
    Task<NodeBlockDto> FindBlockAsync([AliasAs("height")] string hash, CancellationToken cancellationToken);

    /// <summary>The tip.</summary>
    [Get(NodeRoutes.LastBlock)]
    Task<NodeBlockDto> GetLastBlockAsync(CancellationToken cancellationToken);

    /// <summary>The transactions of a block of the best chain.</summary>
    [Get(NodeRoutes.BlockTransactions)]
    Task<TransactionsDto> GetBlockTransactionsAsync(int height, CancellationToken cancellationToken);

    /// <summary>One transaction of a block.</summary>
    [Get(NodeRoutes.BlockTransaction)]
    Task<TransactionDto> GetBlockTransactionAsync(int height, int index, CancellationToken cancellationToken);

    /// <summary>What a transaction of a block spends.</summary>
    [Get(NodeRoutes.Inputs)]
    Task<InputsDto> GetInputsAsync(int height, int index, CancellationToken cancellationToken);

    /// <summary>One input of a transaction of a block, and what it held.</summary>
    [Get(NodeRoutes.Input)]
    Task<InputDto> GetInputAsync(int height, int index, int input, CancellationToken cancellationToken);

    /// <summary>What a transaction of a block pays.</summary>
    [Get(NodeRoutes.Outputs)]
    Task<OutputsDto> GetOutputsAsync(int height, int index, CancellationToken cancellationToken);

    /// <summary>One output of a transaction of a block.</summary>
    [Get(NodeRoutes.Output)]
    Task<OutputDto> GetOutputAsync(int height, int index, int output, CancellationToken cancellationToken);

    /// <summary>Proves that a transaction is in a block.</summary>
    [Get(NodeRoutes.Proof)]
    Task<MerkleProofDto> GetProofAsync(
        [AliasAs("hash")] string blockHash, string txid, CancellationToken cancellationToken);

    /// <summary>Proves of several transactions that they are in blocks of the best chain. Those that are not are left
    /// out.</summary>
    /// <param name="ids">At most <see cref="NodeLimits.BlockPage"/> ids with commas between them.</param>
    [Get(NodeRoutes.Proofs)]
    Task<ProofsDto> GetProofsAsync(string ids, CancellationToken cancellationToken);

    /// <summary>The blocks of the chain that ends with one block, whole. They stay the same when the best chain
    /// changes.</summary>
    [Get(NodeRoutes.Chain)]
    Task<ChainDto> GetChainAsync(string tip, int from, CancellationToken cancellationToken);

    /// <summary>The transactions that wait for a block.</summary>
    [Get(NodeRoutes.Transactions)]
    Task<TransactionsDto> GetPendingAsync(CancellationToken cancellationToken);

    /// <summary>Hands a transaction over. When this returns, the node has it on disk. A refusal is an
    /// <see cref="Infrastructure.Http.ApiException"/> of status 400 whose type names the rule that is broken.</summary>
    [Post(NodeRoutes.Transactions)]
    Task<SubmitAnswerDto> SubmitAsync([Body] SubmitBody body, CancellationToken cancellationToken);

    /// <summary>Where a transaction stands; status 404 when the node does not know it.</summary>
    [Get(NodeRoutes.Transaction)]
    Task<TransactionStatusDto> GetTransactionAsync(string txid, CancellationToken cancellationToken);

    /// <summary>Records of applications, from a number on.</summary>
    [Get(NodeRoutes.Records)]
    Task<RecordPage> GetRecordsAsync(int from, int limit, CancellationToken cancellationToken);

    /// <summary>What an address can spend.</summary>
    [Get(NodeRoutes.Utxo)]
    Task<UtxoDto> GetUtxoAsync(string address, int from, int limit, CancellationToken cancellationToken);

    /// <summary>The balance of an address and a page of its history.</summary>
    [Get(NodeRoutes.Address)]
    Task<AddressDto> GetAddressAsync(string address, int from, int limit, CancellationToken cancellationToken);

    /// <summary>Nodes that the node knows.</summary>
    [Get(NodeRoutes.Nodes)]
    Task<NodesDto> GetNodesAsync(CancellationToken cancellationToken);

    /// <summary>Nodes that it is connected to.</summary>
    [Get(NodeRoutes.Peers)]
    Task<NodePeersDto> GetPeersAsync(CancellationToken cancellationToken);

    /// <summary>Headers of the best chain, from a height on.</summary>
    [Get(NodeRoutes.Headers)]
    Task<HeadersDto> GetHeadersAsync(int from, int limit, CancellationToken cancellationToken);

    /// <summary>Headers of the latest blocks that branch off the best chain behind a height, by height.</summary>
    [Get(NodeRoutes.Forks)]
    Task<HeadersDto> GetForksAsync(int from, int limit, CancellationToken cancellationToken);

    /// <summary>An election and its count; status 404 when there is neither an election nor a ballot of that
    /// name.</summary>
    [Get(NodeRoutes.Election)]
    Task<ElectionDto> GetElectionAsync(string name, CancellationToken cancellationToken);

    /// <summary>The ballot of a voter; status 404 when there is none.</summary>
    [Get(NodeRoutes.Ballot)]
    Task<BallotDto> GetBallotAsync(
        [AliasAs("name")] string election, string voter, CancellationToken cancellationToken);

    /// <summary>What happens at the node, from now on, the first at once (listening). Ends when the node stops or cuts
    /// a listener off that does not keep up.</summary>
    [Get(SharedRoutes.Events)]
    IAsyncEnumerable<NodeEventDto> WatchAsync(CancellationToken cancellationToken);
}
