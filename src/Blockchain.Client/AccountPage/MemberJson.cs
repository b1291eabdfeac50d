using System.Text.Json.Serialization;
using Blockchain.Client.Application;
using Blockchain.Client.Lectures;

namespace Blockchain.Client.AccountPage;

/// <summary>The bodies of the account page's own routes.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(PageState))]
[JsonSerializable(typeof(ClassState))]
[JsonSerializable(typeof(Tap))]
[JsonSerializable(typeof(ClassAnswer))]
[JsonSerializable(typeof(SetupRequest))]
[JsonSerializable(typeof(TextRequest))]
[JsonSerializable(typeof(TextAnswer))]
[JsonSerializable(typeof(RepairRequest))]
[JsonSerializable(typeof(RepairAnswer))]
[JsonSerializable(typeof(InvitationAnswer))]
[JsonSerializable(typeof(RejoinRequest))]
[JsonSerializable(typeof(RejoinAnswer))]
[JsonSerializable(typeof(ListAnswer))]
[JsonSerializable(typeof(SplitRequest))]
[JsonSerializable(typeof(Asked[]))]
[JsonSerializable(typeof(EntryPage))]
[JsonSerializable(typeof(BalanceList))]
[JsonSerializable(typeof(ReconcileAnswer))]
[JsonSerializable(typeof(ReportAnswer))]
[JsonSerializable(typeof(ReadProgress))]
[JsonSerializable(typeof(Party[]))]
[JsonSerializable(typeof(EarlierLedger[]))]
internal sealed partial class MemberJson : JsonSerializerContext;
