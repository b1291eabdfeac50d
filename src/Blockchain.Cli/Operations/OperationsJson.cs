using System.Text.Json.Serialization;

namespace Blockchain.Cli.Operations;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BackupResult))]
[JsonSerializable(typeof(LedgerDifference))]
internal sealed partial class OperationsJson : JsonSerializerContext;
