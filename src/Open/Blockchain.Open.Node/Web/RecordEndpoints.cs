using System.Security.Cryptography;
using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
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
    private const int MaxKeyLength = 128;

    private const string KeyRequired = "an idempotency key is required, so that a retry cannot store the record twice. "
        + "Add the member 'key' or the header Idempotency-Key, with a value that names this record, such as a UUID, "
        + "and send the same value with every attempt.";

    /// <summary>Adds the routes.</summary>
    public void Map(WebApplication app)
    {
        app.MapGet(NodeRoutes.Records, ListAsync).WithSummary("Application records, in chain order.")
            .ProducesProblem(400).ProducesProblem(503);
        app.MapPost(NodeRoutes.Records, AddAsync)
            .WithSummary("Submits a record, at most once per idempotency key, and responds once it is on disk.")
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
        RecordRequest body, HttpRequest request, CancellationToken cancel)
    {
        if (RecordText.Write(body.Data) is not { } text)
        {
            return Problems.BadRequest("'data' must be a string, an object or an array.");
        }

        // Ed25519 is deterministic, so every node makes the same transaction of a repeat, and none stores its key.
        string key = KeyOf(body, request);
        byte[] seed = SHA256.HashData(Encoding.UTF8.GetBytes($"blockchain/record-key/1 {key.Length} {key}{text}"));
        Transaction.Record record = new(0, text, Ed25519.Platform.DeriveKey(seed), default);
        if (TransactionForm.Check(record) is var refusal && refusal != Refusal.None)
        {
            return NodeProblems.Refused(refusal);
        }

        record = record.WithSignature(Ed25519.Platform.Sign(seed, record.SignedBytes(service.GenesisHash)));
        SubmitResult result = await service.SubmitAsync(record, cancel);
        return result.Refusal is Refusal.AlreadyPending or Refusal.AlreadyOnChain
            ? TypedResults.Ok(new SubmitAnswerDto($"{record.Id}"))
            : NodeProblems.Answer(result);
    }

    private static string KeyOf(RecordRequest body, HttpRequest request)
    {
        // The header's draft standard puts the key in quotes.
        IEnumerable<string?> headers = request.Headers["Idempotency-Key"].Concat(request.Headers["X-Idempotency-Key"])
            .Select(static value => value is ['"', .. var inner, '"'] ? inner : value);
        string[] keys = [.. headers.Append(body.Key).OfType<string>().Distinct()];
        string? error = keys switch
        {
            _ when request.Query.Count > 0 => "a record takes no query parameters.",
            [] => KeyRequired,
            [{ Length: > 0 and <= MaxKeyLength }] => null,
            _ => $"give one idempotency key, of 1 to {MaxKeyLength} characters.",
        };
        return error is null ? keys[0] : throw new NodeRequestException(Problems.BadRequest(error));
    }

    private static Record ToRecord(Transaction.Record record, int height) =>
        new(height, record.Id.ToString(), record.Writer.ToString(), RecordText.Read(record.Text));
}
