using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Service;

/// <summary>One operation of a client as a history shows it, a line each.</summary>
/// <param name="Result">The outcome of a transfer, "unknown" while there is none, or a balance.</param>
/// <param name="InvokeNs">When it was asked for, in nanoseconds since 1970.</param>
/// <param name="ReturnNs">When it was answered; null while it is not.</param>
/// <param name="Index">Index of a transfer's block; null for none.</param>
internal sealed record HistoryLine(
    string Process, string Op, HistoryArguments Args, string Result, long InvokeNs, long? ReturnNs, long? Index)
{
    /// <summary>The operation of a transfer whose outcome is not known.</summary>
    public const string Unknown = "unknown";

    /// <summary>The line as bytes, without its end.</summary>
    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, HistoryJson.Default.HistoryLine);

    /// <summary>Reads a line.</summary>
    /// <returns>Null when it is none.</returns>
    public static HistoryLine? Parse(string line)
    {
        try
        {
            HistoryLine? parsed = JsonSerializer.Deserialize(line, HistoryJson.Default.HistoryLine);
            return parsed is { Op: "balance" } || TransferId.TryParse(parsed?.Args.Txid, out _) ? parsed : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>What an operation was asked with: a transfer, or the balance of an account.</summary>
internal sealed record HistoryArguments(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Txid = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? From = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? To = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Amount = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Account = null);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, RespectRequiredConstructorParameters = true,
    RespectNullableAnnotations = true)]
[JsonSerializable(typeof(HistoryLine))]
internal sealed partial class HistoryJson : JsonSerializerContext;
