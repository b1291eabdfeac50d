using System.Text.Json.Serialization;

namespace Blockchain.Payments;

/// <summary>What crosses HTTP, without reflection.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(PaymentRequest))]
[JsonSerializable(typeof(Payment))]
[JsonSerializable(typeof(PaymentPage))]
[JsonSerializable(typeof(WithdrawalRequest))]
[JsonSerializable(typeof(RefundRequest))]
[JsonSerializable(typeof(BatchRequest))]
[JsonSerializable(typeof(PaymentBatch))]
[JsonSerializable(typeof(AccountBalance))]
internal sealed partial class PaymentJson : JsonSerializerContext;
