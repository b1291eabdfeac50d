using System.Text.Json.Serialization;

namespace Blockchain.Infrastructure.Http;

/// <summary>An answer that a client may give from its own copy of the ledger.</summary>
public abstract record CopyAnswer
{
    /// <summary>True if this comes from the client's own chain, which may be behind the bank's.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LocalCopy { get; init; }

    /// <summary>True if that chain is only partly downloaded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Incomplete { get; init; }
}
