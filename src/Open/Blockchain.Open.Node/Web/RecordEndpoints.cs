using System.Security.Cryptography;
using Blockchain.Core.Bytes;
using Blockchain.Host.Http;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Node.Service;
using Blockchain.Records;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Blockchain.Open.Node.Web;

/// <summary>Records of applications, for programs that sign nothing themselves.</summary>
internal sealed class RecordEndpoints(NodeService service)
{
    /// <summary>Adds the routes.</summary>
    public void Map(WebApplication app)
    {
        app.MapGet(NodeRoutes.Records, ListAsync).WithSummary("Application records, in chain order.")
            .ProducesProblem(400).ProducesProblem(503);
        app.MapPost(NodeRoutes.Records, AddAsync)
            .WithSummary("Submits a record, signed with a single-use key, and responds once it is on disk.")
            .ProducesProblem(400).ProducesProblem(413).ProducesProblem(415).ProducesProblem(503);
    }

    private async Task<Ok<RecordPage>> ListAsync(string? from, string? limit, CancellationToken cancel)
    {
        (int first, int count) = NodeProblems.Page(from, limit, NodeLimits.BlockPage);
        ((BlockHash Hash, TransactionPlace Place)[] places, int all, string? previous) = await service.ReadAsync(
            node => (
                node.Chain.Records.Skip(first).Take(count)
                    .Select(place => (node.Chain.Hashes[place.Height], place)).ToArray(),
                node.Chain.Records.Count,
                BlockBefore(node.Chain, first)),
            cancel);
        List<Record> records = [];
        foreach (IGrouping<BlockHash, TransactionPlace> group in places.GroupBy(at => at.Hash, at => at.Place))
        {
            Block block = service.FindBlock(group.Key)
                ?? throw new InvariantException($"block {group.Key} is on the best chain");
            records.AddRange(group.Select(place => ToRecord(
                (Transaction.Record)block.Transactions[place.Index], place.Height)));
        }

        int next = first + records.Count;
        return TypedResults.Ok(new RecordPage([.. records], records.Count > 0 && next < all ? next : null)
        {
            PreviousBlock = previous,
            LastBlock = places.Length > 0 ? places[^1].Hash.ToString() : previous,
        });
    }

    private static string? BlockBefore(ChainState chain, int offset) => offset > 0 && offset <= chain.Records.Count
        ? chain.Hashes[chain.Records[offset - 1].Height].ToString()
        : null;

    private async Task<Results<Ok<SubmitAnswerDto>, ProblemHttpResult>> AddAsync(
        RecordRequest body, CancellationToken cancel)
    {
        if (RecordText.Write(body.Data) is not { } text)
        {
            return Problems.BadRequest("'data' must be a string, an object or an array.");
        }

        byte[] seed = RandomNumberGenerator.GetBytes(Ed25519.SeedBytes);
        Transaction.Record record = new(0, text, Ed25519.Platform.DeriveKey(seed), default);
        if (TransactionForm.Check(record) is var refusal && refusal != Refusal.None)
        {
            return NodeProblems.Refused(refusal);
        }

        record = record.WithSignature(Ed25519.Platform.Sign(seed, record.SignedBytes(service.GenesisHash)));
        return NodeProblems.Answer(await service.SubmitAsync(record, cancel));
    }

    private static Record ToRecord(Transaction.Record record, int height) =>
        new(height, record.Id.ToString(), record.Writer.ToString(), RecordText.Read(record.Text));
}
