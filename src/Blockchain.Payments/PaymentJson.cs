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
[JsonSerializable(typeof(AccountMandate))]
[JsonSerializable(typeof(AllowanceRequest))]
[JsonSerializable(typeof(CollectionRequest))]
[JsonSerializable(typeof(CollectionListRequest))]
[JsonSerializable(typeof(GuardiansRequest))]
[JsonSerializable(typeof(DisplayNameRequest))]
[JsonSerializable(typeof(KeyApprovalRequest))]
[JsonSerializable(typeof(CorrectionApprovalRequest))]
internal sealed partial class PaymentJson : JsonSerializerContext;
