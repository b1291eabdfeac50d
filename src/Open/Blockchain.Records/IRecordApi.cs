using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Refit;

namespace Blockchain.Records;

/// <summary>The part of a node's HTTP interface that keeps records. All methods throw <see cref="ApiException"/> when
/// the answer is no, and <see cref="HttpRequestException"/> when there is none.</summary>
public interface IRecordApi : IDisposable
{
    /// <summary>Records on the best chain, the first first.</summary>
    /// <param name="from">How many to pass over.</param>
    [Get("/records")]
    Task<RecordPage> GetAsync(int from, CancellationToken cancellationToken = default);

    /// <summary>Hands a record in. The node has it on disk when this returns, and signs it with a key that is used
    /// once.</summary>
    [Post("/records")]
    Task<RecordReceipt> AddAsync([Body] RecordRequest record, CancellationToken cancellationToken = default);

    /// <summary>Where it stands; status 404 when the node does not know it.</summary>
    [Get("/transactions/{txid}")]
    Task<RecordReceipt> FindAsync(string txid, CancellationToken cancellationToken = default);
}

/// <summary>What is to be kept.</summary>
/// <param name="Data">A text, an object or a list: 10,000 characters at most.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RecordRequest(JsonNode Data)
{
    /// <summary>The idempotency key: the same data with the same key is stored once, at whichever nodes it is added.
    /// With null, each call gets its own key.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Key { get; init; }
}

/// <summary>A record that a node has.</summary>
/// <param name="Txid">Its transaction, 64 hexadecimal digits.</param>
/// <param name="Status">pending while it waits for a block, then confirmed.</param>
public sealed record RecordReceipt(string Txid, string? Status = null);

/// <summary>A record on the chain.</summary>
/// <param name="Height">Height of its block.</param>
/// <param name="Txid">Its transaction, 64 hexadecimal digits.</param>
/// <param name="Writer">The key that signed it, 64 hexadecimal digits.</param>
/// <param name="Data">A text, an object or a list.</param>
public sealed record Record(int Height, string Txid, string Writer, JsonNode Data);

/// <summary>Several records.</summary>
/// <param name="Records">In the order of the chain.</param>
/// <param name="Next">The <c>from</c> with which to go on; null when there is no more.</param>
public sealed record RecordPage(Record[] Records, int? Next)
{
    /// <summary>The hash of the block that holds the record before this page; null if there is no such record. If it
    /// differs from the preceding page's <see cref="LastBlock"/>, the chain has reorganized: start over.</summary>
    public string? PreviousBlock { get; init; }

    /// <summary>The hash of the block that holds this page's last record, or <see cref="PreviousBlock"/> if the page
    /// is empty.</summary>
    public string? LastBlock { get; init; }
}
