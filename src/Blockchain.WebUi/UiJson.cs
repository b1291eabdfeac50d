using System.Text.Json.Serialization;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Node.Http;
using Blockchain.WebUi.Chains;
using Blockchain.WebUi.Lectures;
using Blockchain.WebUi.Nodes;
using Blockchain.WebUi.Processes;
using Blockchain.WebUi.Worlds;

namespace Blockchain.WebUi;

/// <summary>What the pages ask first.</summary>
/// <param name="File">Name of the file that is shown; null when it is a running ledger.</param>
/// <param name="Bank">Address of the bank.</param>
/// <param name="Node">Address of the node of the open network that is asked first.</param>
/// <param name="HasOwn">Whether there are processes that the pages may steer.</param>
/// <param name="Program">How the program is called in a terminal here.</param>
/// <param name="Command">What started this server; null unless the caller has its access key.</param>
internal sealed record AboutDto(
    string? File, string Bank, string Node, bool HasOwn, string Program, bool CanJoin, bool HasClass,
    string? Command = null);

/// <summary>The link with which a browser joins the bank, and its QR code.</summary>
/// <param name="Classroom">The classroom URL, which leads to the link and is short enough to type.</param>
public sealed record JoinCode(string Url, string Svg, Uri? Classroom = null);

/// <summary>What crosses HTTP between the pages and their server.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(AboutDto))]
[JsonSerializable(typeof(AddressDto))]
[JsonSerializable(typeof(BlockPageDto))]
[JsonSerializable(typeof(ElectionDto))]
[JsonSerializable(typeof(FoundDto))]
[JsonSerializable(typeof(JoinCode))]
[JsonSerializable(typeof(JudgementDto))]
[JsonSerializable(typeof(LectureDto))]
[JsonSerializable(typeof(LedgerDto))]
[JsonSerializable(typeof(LessonDto[]))]
[JsonSerializable(typeof(NodeInfoDto))]
[JsonSerializable(typeof(OutcomeDto))]
[JsonSerializable(typeof(OwnProcessesDto))]
[JsonSerializable(typeof(PaymentDto))]
[JsonSerializable(typeof(Question))]
[JsonSerializable(typeof(TamperDto))]
[JsonSerializable(typeof(TransactionPageDto))]
internal sealed partial class UiJson : JsonSerializerContext;
