using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Service;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Metadata;

namespace Blockchain.Open.Node.Web;

/// <summary>The best chain, block by block, and what stands beside it. What a height names is looked up once an answer,
/// so that an answer speaks of one chain.</summary>
internal sealed class BlockEndpoints(NodeService service)
{
    /// <summary>Adds the routes.</summary>
    public void Map(WebApplication app)
    {
        app.MapGet(NodeRoutes.Blocks, BlocksAsync)
            .Describe("Blocks by height; ?transactions=true includes their transactions.");
        app.MapGet(NodeRoutes.LastBlock, LastAsync).Describe("The tip.");
        app.MapGet(NodeRoutes.Block, BlockAsync).Describe("A block.");
        app.MapGet(NodeRoutes.BlockTransactions, TransactionsAsync).Describe("The transactions of a block.");
        app.MapGet(NodeRoutes.BlockTransaction, TransactionAsync).Describe("A transaction of a block.");
        app.MapGet(NodeRoutes.Inputs, InputsAsync).Describe("The inputs of a transaction.");
        app.MapGet(NodeRoutes.Input, InputAsync).Describe("One input of a transaction, with its value.");
        app.MapGet(NodeRoutes.Outputs, OutputsAsync).Describe("The outputs of a transaction.");
        app.MapGet(NodeRoutes.Output, OutputAsync).Describe("One output of a transaction.");
        app.MapGet(NodeRoutes.Proof, ProofAsync).Describe("A Merkle proof that a transaction is in a block.");
        app.MapGet(NodeRoutes.Proofs, ProofsAsync).Describe("Merkle proofs for several transactions.");
        app.MapGet(NodeRoutes.Chain, ChainAsync).Describe("Blocks up to the given one, in canonical bytes.");
        app.MapGet(NodeRoutes.Headers, HeadersAsync).Describe("Headers, by height.");
        app.MapGet(NodeRoutes.Forks, ForksAsync).Describe("Headers of recent blocks on side branches.");
        app.MapPost(NodeRoutes.Blocks, SubmitAsync)
            .WithSummary("Submits a mined block as bytes. 409 means that it would not become the tip.")
            .WithMetadata(new BodyLimit((2L * service.Parameters.MaxBlockBytes) + NodeLimits.HttpBodyBytes))
            .ProducesProblem(400).ProducesProblem(409).ProducesProblem(413).ProducesProblem(415).ProducesProblem(503);
    }

    private async Task<Ok<NodeBlockDto>> SubmitAsync(SubmitBody body, CancellationToken cancel)
    {
        Block block = Decode(body.Hex);
        BlockRefusal refusal = await service.SubmitAsync(block, cancel)
            ?? throw new NodeRequestException(NodeProblems.StaleBlock());
        if (refusal != BlockRefusal.None)
        {
            throw new NodeRequestException(NodeProblems.Refused(refusal));
        }

        (_, int height, int tip) = await FindAsync(block.Hash, cancel);
        return TypedResults.Ok(NodeConvert.ToDto(block, height, tip, whole: false));
    }

    private static Block Decode(string hex)
    {
        try
        {
            return Block.Decode(Convert.FromHexString(hex));
        }
        catch (Exception fault) when (fault is FormatException or FormatFaultException)
        {
            string what = fault is FormatFaultException
                ? "the bytes in 'hex' are not a block"
                : "'hex' is not a block in hexadecimal digits";
            throw new NodeRequestException(Problems.BadRequest($"{what}: {fault.Message.TrimEnd('.')}."));
        }
    }

    private async Task<Ok<NodeBlocksDto>> BlocksAsync(
        string? from, string? limit, string? transactions, CancellationToken cancel)
    {
        (int first, int count) = NodeProblems.Page(from, limit, NodeLimits.BlockPage);
        (BlockHash[] hashes, int tip) = await service.ReadAsync(
            node => (Slice(node.Chain.Hashes, first, count), node.Chain.Height), cancel);
        bool isWhole = transactions == "true";
        List<NodeBlockDto> blocks = [];
        int bytes = 0;
        foreach (BlockHash hash in hashes.TakeWhile(_ => bytes < OpenLimits.ServedBytes))
        {
            Block block = Read(hash);
            blocks.Add(NodeConvert.ToDto(block, first + blocks.Count, tip, isWhole));
            bytes += isWhole ? block.Size : 0;
        }

        return TypedResults.Ok(new NodeBlocksDto([.. blocks], Next(first, blocks.Count, tip)));
    }

    private async Task<Ok<HeadersDto>> HeadersAsync(string? from, string? limit, CancellationToken cancel)
    {
        (int first, int count) = NodeProblems.Page(from, limit);
        (HeaderDto[] headers, int tip) = await service.ReadAsync(
            node =>
            {
                BlockHash[] hashes = Slice(node.Chain.Hashes, first, count);
                HeaderDto[] found =
                    [.. hashes.Select((hash, i) => NodeConvert.ToDto(node.Tree.Find(hash)!.Header, hash, first + i))];
                return (found, node.Chain.Height);
            },
            cancel);
        return TypedResults.Ok(new HeadersDto(headers, Next(first, headers.Length, tip)));
    }

    private async Task<Ok<HeadersDto>> ForksAsync(string? from, string? limit, CancellationToken cancel)
    {
        (int first, int count) = NodeProblems.Page(from, limit);
        HeaderDto[] found = await service.ReadAsync(
            node => Beside(node, first).TakeLast(count)
                .Select(block => NodeConvert.ToDto(block.Header, block.Hash, block.Height)).ToArray(),
            cancel);
        return TypedResults.Ok(new HeadersDto(found, null));
    }

    private async Task<Ok<NodeBlockDto>> LastAsync(CancellationToken cancel)
    {
        BlockPlace tip = await service.ReadAsync(
            static node => new BlockPlace(node.Chain.Tip, node.Chain.Height), cancel);
        return TypedResults.Ok(NodeConvert.ToDto(Read(tip.Hash), tip.Height, tip.Height, whole: true));
    }

    private async Task<Ok<NodeBlockDto>> BlockAsync(string height, CancellationToken cancel)
    {
        (Block block, int at, int tip) = await FindAsync(height, cancel);
        return TypedResults.Ok(NodeConvert.ToDto(block, at, tip, whole: true));
    }

    private async Task<Ok<TransactionsDto>> TransactionsAsync(string height, CancellationToken cancel)
    {
        (Block block, _, _) = await FindAsync(height, cancel);
        return TypedResults.Ok(new TransactionsDto(
            block.Transactions.Count, [.. block.Transactions.Select(NodeConvert.ToDto)]));
    }

    private async Task<Ok<TransactionDto>> TransactionAsync(string height, string index, CancellationToken cancel) =>
        TypedResults.Ok(NodeConvert.ToDto(await FindAsync(height, index, cancel)));

    private async Task<Ok<InputsDto>> InputsAsync(string height, string index, CancellationToken cancel)
    {
        IReadOnlyList<TransactionInput> inputs = InputsOf(await FindAsync(height, index, cancel));
        return TypedResults.Ok(new InputsDto([.. inputs.Select(static input => NodeConvert.ToDto(input))]));
    }

    private async Task<Ok<InputDto>> InputAsync(
        string height, string index, string input, CancellationToken cancel)
    {
        Transaction transaction = await FindAsync(height, index, cancel);
        TransactionInput found = At(InputsOf(transaction), input, "input");
        Coins? value = await FindOutputAsync(found.Source, cancel);
        return TypedResults.Ok(NodeConvert.ToDto(found, value));
    }

    private async Task<Ok<OutputsDto>> OutputsAsync(string height, string index, CancellationToken cancel)
    {
        Transaction transaction = await FindAsync(height, index, cancel);
        return TypedResults.Ok(new OutputsDto(NodeConvert.ToDtos(transaction.Outputs)));
    }

    private async Task<Ok<OutputDto>> OutputAsync(
        string height, string index, string output, CancellationToken cancel)
    {
        Transaction transaction = await FindAsync(height, index, cancel);
        TransactionOutput found = At(transaction.Outputs, output, "output");
        return TypedResults.Ok(new OutputDto(found.To.ToString(), NodeConvert.ToDecimal(found.Amount)));
    }

    private async Task<Ok<MerkleProofDto>> ProofAsync(string hash, string txid, CancellationToken cancel)
    {
        TransactionId id = NodeProblems.ParseId(txid);
        (Block block, int height, _) = await FindAsync(ParseHash(hash), cancel);
        int index = block.Transactions.ToList().FindIndex(transaction => transaction.Id == id);
        if (index < 0)
        {
            throw new NodeRequestException(Problems.NotFound($"the block does not contain transaction {id}."));
        }

        return TypedResults.Ok(Prove(block, height, index));
    }

    private async Task<Ok<ProofsDto>> ProofsAsync(string ids, CancellationToken cancel)
    {
        string[] texts = ids.Split(',');
        if (texts.Length > NodeLimits.BlockPage)
        {
            throw new NodeRequestException(Problems.BadRequest($"'ids' has at most {NodeLimits.BlockPage} ids."));
        }

        TransactionId[] wanted = [.. texts.Select(NodeProblems.ParseId)];
        (BlockHash Hash, TransactionPlace Place)[] places = await service.ReadAsync(
            node => wanted.Where(id => node.Chain.TryFind(id, out _)).Select(id =>
            {
                node.Chain.TryFind(id, out TransactionPlace place);
                return (node.Chain.Hashes[place.Height], place);
            }).ToArray(),
            cancel);
        return TypedResults.Ok(new ProofsDto([.. places.Select(found =>
        {
            Block block = Read(found.Hash);
            string hex = Convert.ToHexStringLower(block.Transactions[found.Place.Index].Canonical.Span);
            return new ProvenDto(hex, Prove(block, found.Place.Height, found.Place.Index));
        })]));
    }

    private async Task<Ok<ChainDto>> ChainAsync(string tip, string? from, string? limit, CancellationToken cancel)
    {
        (int first, int count) = NodeProblems.Page(from, limit, NodeLimits.BlockPage);
        BlockHash last = ParseHash(tip);
        (BlockHash[] hashes, int height) = await service.ReadAsync(node => SliceTo(node, last, first, count), cancel);
        List<string> blocks = [];
        for (long bytes = 0; blocks.Count < hashes.Length && bytes < OpenLimits.ServedBytes;)
        {
            Block block = Read(hashes[blocks.Count]);
            blocks.Add(Convert.ToHexStringLower(block.Canonical.Span));
            bytes += block.Size;
        }

        return TypedResults.Ok(new ChainDto([.. blocks], Next(first, blocks.Count, height)));
    }

    private static MerkleProofDto Prove(Block block, int height, int index) => new(
        block.Hash.ToString(),
        height,
        NodeConvert.ToHex(block.Header),
        block.Transactions[index].Id.ToString(),
        index,
        [.. block.Prove(index).Siblings.Select(static sibling => sibling.ToString())]);

    private static BlockHash ParseHash(string text) => BlockHash.TryParse(text, out BlockHash hash)
        ? hash
        : throw new NodeRequestException(Problems.BadRequest("a block's hash has 64 hexadecimal digits."));

    /// <summary>A part of the chain that ends with a block, which may stand beside the best chain by now.</summary>
    private static (BlockHash[] Hashes, int Height) SliceTo(FullNode node, BlockHash last, int from, int limit)
    {
        if (node.Tree.Find(last) is not { IsComplete: true, IsInvalid: false } tip)
        {
            throw new NodeRequestException(Problems.NotFound($"there is no block {last} here."));
        }

        List<BlockHash> beside = [];
        BlockNode common = tip;
        for (; !node.Chain.Contains(common); common = common.Parent!)
        {
            beside.Add(common.Hash);
        }

        int count = Math.Clamp(tip.Height + 1 - from, 0, limit);
        return (
            [
                .. Enumerable.Range(from, count).Select(height =>
                    height <= common.Height ? node.Chain.Hashes[height] : beside[tip.Height - height]),
            ],
            tip.Height);
    }

    private async Task<Coins?> FindOutputAsync(OutPoint source, CancellationToken cancel)
    {
        (BlockHash Hash, int Index)? place = await service.ReadAsync(
            node => node.Chain.TryFind(source.Transaction, out TransactionPlace at)
                ? (node.Chain.Hashes[at.Height], at.Index)
                : ((BlockHash, int)?)null,
            cancel);
        return place is { } found
            && Read(found.Hash).Transactions[found.Index].Outputs is { } outputs
            && source.Index < outputs.Count
            ? outputs[source.Index].Amount
            : null;
    }

    private static IReadOnlyList<TransactionInput> InputsOf(Transaction transaction) =>
        transaction is Transaction.Payment payment ? payment.Inputs : [];

    private static T At<T>(IReadOnlyList<T> list, string text, string what)
    {
        int at = NodeProblems.Number(text, $"an {what}");
        return at < list.Count
            ? list[at]
            : throw new NodeRequestException(
                Problems.NotFound($"there is no {what} {at}: the transaction has {list.Count}."));
    }

    private static BlockHash[] Slice(IReadOnlyList<BlockHash> hashes, int from, int limit)
    {
        BlockHash[] slice = new BlockHash[Math.Clamp(hashes.Count - from, 0, limit)];
        for (int i = 0; i < slice.Length; i++)
        {
            slice[i] = hashes[from + i];
        }

        return slice;
    }

    private static int? Next(int from, int count, int tip) => count > 0 && from + count <= tip ? from + count : null;

    private Block Read(BlockHash hash) =>
        service.FindBlock(hash) ?? throw new InvariantException($"block {hash} is on the best chain");

    /// <summary>The blocks that branch off the best chain behind a height, each behind the one before it.</summary>
    private static IEnumerable<BlockNode> Beside(FullNode node, int first)
    {
        Queue<BlockNode> left = new(
            node.Chain.Hashes.Skip(first).Take(1).Select(hash => node.Tree.Find(hash)).OfType<BlockNode>());
        while (left.TryDequeue(out BlockNode? next))
        {
            foreach (BlockNode child in next.Children.Where(child => child is { HasBody: true, IsInvalid: false }))
            {
                left.Enqueue(child);
                if (!node.Chain.Contains(child))
                {
                    yield return child;
                }
            }
        }
    }

    /// <summary>A block by its hash. Nothing confirms one beside the best chain: the tip is before it.</summary>
    private async Task<(Block Block, int Height, int Tip)> FindAsync(BlockHash hash, CancellationToken cancel)
    {
        (int Height, int Tip)? place = await service.ReadAsync(
            node => node.Tree.Find(hash) is { HasBody: true } found
                ? (found.Height, node.Chain.Contains(found) ? node.Chain.Height : found.Height - 1)
                : ((int, int)?)null,
            cancel);
        return place is { } at && service.FindBlock(hash) is { } block
            ? (block, at.Height, at.Tip)
            : throw new NodeRequestException(Problems.NotFound($"there is no block {hash} here."));
    }

    private async Task<(Block Block, int Height, int Tip)> FindAsync(string height, CancellationToken cancel)
    {
        if (BlockHash.TryParse(height, out BlockHash named))
        {
            return await FindAsync(named, cancel);
        }

        int at = NodeProblems.Number(height, "a height");
        (BlockHash? hash, int tip) = await service.ReadAsync(
            node => (at <= node.Chain.Height ? node.Chain.Hashes[at] : (BlockHash?)null, node.Chain.Height), cancel);
        return hash is { } found
            ? (Read(found), at, tip)
            : throw new NodeRequestException(NodeProblems.NoSuchBlock(at, tip));
    }

    private async Task<Transaction> FindAsync(string height, string index, CancellationToken cancel)
    {
        int at = NodeProblems.Number(index, "a transaction's place");
        (Block block, _, _) = await FindAsync(height, cancel);
        return at < block.Transactions.Count
            ? block.Transactions[at]
            : throw new NodeRequestException(
                Problems.NotFound($"there is no transaction {at}: the block has {block.Transactions.Count}."));
    }

    private sealed record BodyLimit(long? MaxRequestBodySize) : IRequestSizeLimitMetadata;
}
