using System.Text.Json.Serialization;
using Blockchain.Client.Backup;
using Blockchain.Host.Statements;

namespace Blockchain.Cli.Operations;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BackupResult))]
[JsonSerializable(typeof(LedgerDifference))]
[JsonSerializable(typeof(Reconciliation))]
internal sealed partial class OperationsJson : JsonSerializerContext;
