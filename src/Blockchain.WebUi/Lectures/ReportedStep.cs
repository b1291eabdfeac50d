using System.Text.Json;
using System.Text.Json.Serialization;

namespace Blockchain.WebUi.Lectures;

/// <summary>A phone's step, in the trace format. The projector gets only these fields, written anew, and none of them
/// holds free text.</summary>
internal sealed record ReportedStep(
    double T, int P, long C0, long C, int E,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] StepMessage? In, StepMessage[] Out, StepNotice[] Tell,
    bool Inside, StepRequest[] Queue, StepWait? Why = null, StepBlock[]? Chain = null, StepMessage[]? Delivered = null)
{
    private const int MaxNotices = 8;
    private const int MaxBlocks = 12;

    [JsonPropertyOrder(-1)]
    public string Event { get; } = "step";

    public bool Reported { get; } = true;

    /// <returns>Null unless the line is a well-formed step of its sender.</returns>
    public static ReportedStep? Read(string line, int sender)
    {
        try
        {
            ReportedStep? step = JsonSerializer.Deserialize(line, StepJson.Default.ReportedStep);
            return step?.P == sender && step.IsValid() ? step : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool IsHash(string? text) => text is { Length: 8 } && text.All(char.IsAsciiHexDigit);

    private static bool IsAmount(string? text) =>
        text is { Length: <= 24 } && text.All(each => char.IsAsciiDigit(each) || each == '.');

    private bool IsValid() => (In?.To ?? P) == P && Out.All(IsOwn) && Tell.Length <= MaxNotices && Tell.All(IsOwn)
        && !Queue.Contains(null)
        && (Delivered ?? []).All(message => message is { M: "REQUEST" or "REPLY" or "RELEASE" } && message.To == P)
        && (Chain is null || (Chain.Length <= MaxBlocks && Chain.All(block => IsHash(block?.Hash))));

    private bool IsOwn(StepMessage? sent) => sent?.From == P && sent.M switch
    {
        "REQUEST" or "RELEASE" or "APPLY" => sent.Token.P == P,
        "REPLY" => sent.Token.P == sent.To,
        _ => false,
    };

    private bool IsOwn(StepNotice? told) => told is { Status: null or "SUCCESS" or "ABORT" }
        && (told.Hash is null || IsHash(told.Hash)) && (told.Pays ?? []).All(paid => IsAmount(paid?.Amount))
        && (told.Rehashed ?? []).All(change => IsHash(change?.Before) && IsHash(change?.After))
        && told switch
        {
            { K: "view", Epoch: not null, Members: not null } => true,
            { K: "reordered", Token: not null, Rehashed: not null } => true,
            { K: "entered" or "left" } or { K: "requested" or "settled", Pays.Length: > 0 } => told.Token?.P == P,
            _ => false,
        };
}

/// <summary>What the stage needs of a step of the bank.</summary>
internal sealed record RelayStep(StepMessage[] Out, StepNotice[] Tell);

internal sealed record StepToken(long C, int P);

internal sealed record StepMessage(
    string M, int From, int To, StepToken Token, int? E = null, long? Seq = null, long? C = null);

internal sealed record StepNotice(
    string K, StepToken? Token = null, int? Epoch = null, int[]? Members = null, long? Index = null, int? Count = null,
    string? Hash = null, string? Status = null, StepPayment[]? Pays = null, StepRehash[]? Rehashed = null);

internal sealed record StepPayment(int To, string Amount);

internal sealed record StepRehash(string Before, string After);

internal sealed record StepRequest(long C, int P, int Heard, int Needed);

internal sealed record StepWait(StepToken Token, int[] Unheard, StepToken? Ahead = null);

internal sealed record StepBlock(long Index, string Hash, StepToken? Token = null, bool? Provisional = null);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ReportedStep))]
[JsonSerializable(typeof(RelayStep))]
internal sealed partial class StepJson : JsonSerializerContext;
