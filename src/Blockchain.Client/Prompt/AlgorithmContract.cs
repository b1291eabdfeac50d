using System.Text.Json.Serialization;
using Blockchain.Client.Application;

namespace Blockchain.Client.Prompt;

// What the account page's Algorithm screen and its client exchange. This is not a public API.

/// <param name="Delays">Null if no messages are delayed.</param>
/// <param name="Output">The latest commands, their results, and events.</param>
public sealed record AlgorithmState(
    LockStatus Lock, string? Delays, ChainRow[] Chain, string[] Trace, string[] Output);

/// <param name="Key">Unique to this entry of the line, and the same in each retry.</param>
public sealed record TypedLine(string? Line, string? Key);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(AlgorithmState))]
[JsonSerializable(typeof(TypedLine))]
internal sealed partial class AlgorithmJson : JsonSerializerContext;
