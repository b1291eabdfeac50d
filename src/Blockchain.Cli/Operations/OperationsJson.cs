using System.Text.Json.Serialization;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Backup;

namespace Blockchain.Cli.Operations;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BackupResult))]
[JsonSerializable(typeof(LedgerDifference))]
[JsonSerializable(typeof(Reconciliation))]
internal sealed partial class OperationsJson : JsonSerializerContext;
