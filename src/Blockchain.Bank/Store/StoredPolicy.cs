using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Store;

/// <summary>A <see cref="BankPolicy"/> as a store keeps it.</summary>
public sealed record StoredPolicy(
    int Version, long DepositMinor, bool AdmissionOpen, string[] Suspended, bool AwaitsAllAccounts,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int[]? ReleasedAccounts = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string[]? Revoked = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string[]? RevokedInvitations = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] StoredEvidence? Evidence = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PolicyChange?[]? Changes = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool DepositChosen = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] RestoreHold? Hold = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Retired = false)
{
    private const int Format = 1;

    // With revocations or evidence, which a reader of version 1 would erase. Some version 1 policies have them too.
    private const int ExtendedFormat = 2;
    private const string Origin = "the policy stored with the ledger";

    /// <summary>Parses a stored policy; a ledger without one has the default.</summary>
    public static BankPolicy Parse(string? text) => ParseOrdered(text).Policy;

    /// <summary>The same, with the changes that led to it.</summary>
    public static OrderedPolicy ParseOrdered(string? text)
    {
        if (text is null)
        {
            return new(BankPolicy.Default, []);
        }

        StoredPolicy stored = VersionedJson.Parse(text, StoreJson.Default.StoredPolicy, Format, ExtendedFormat, Origin);
        BankPolicy policy = stored.DepositMinor is < 0 or > Limits.AmountMinor
            ? throw new IntegrityException(-1, $"{Origin} has an invalid deposit")
            : new BankPolicy(new Money(stored.DepositMinor))
            {
                IsDepositChosen = stored.DepositChosen,
                IsAdmissionOpen = stored.AdmissionOpen,
                Suspended = stored.Suspended,
                AwaitsAllAccounts = stored.AwaitsAllAccounts,
                ReleasedAccounts = stored.ReleasedAccounts ?? [],
                Revoked = stored.Revoked ?? [],
                RevokedInvitations = stored.RevokedInvitations ?? [],
                Hold = stored.Hold,
                IsRetired = stored.Retired,
            };
        try
        {
            return new(
                stored.Evidence?.AddTo(policy) ?? policy,
                [.. (stored.Changes ?? [])
                    .Select(change => change ?? throw Infrastructure.Http.Parse.Fault("changes"))]);
        }
        catch (FormatFaultException fault)
        {
            throw new IntegrityException(-1, $"{Origin} is damaged: {fault.Message}");
        }
    }

    /// <summary>The text to store.</summary>
    public static string Serialize(BankPolicy policy) => Serialize(new OrderedPolicy(policy, []));

    /// <summary>The same, with the changes. Older banks ignore those, so they do not raise the version.</summary>
    public static string Serialize(OrderedPolicy ordered)
    {
        BankPolicy policy = ordered.Policy;
        StoredPolicy stored = new(
            Format, policy.Deposit.Minor, policy.IsAdmissionOpen, [.. policy.Suspended], policy.AwaitsAllAccounts,
            policy.ReleasedAccounts.Count > 0 ? [.. policy.ReleasedAccounts] : null,
            policy.Revoked.Count > 0 ? [.. policy.Revoked] : null,
            policy.RevokedInvitations.Count > 0 ? [.. policy.RevokedInvitations] : null, StoredEvidence.Of(policy),
            ordered.IsOrdered ? [.. ordered.Changes] : null,
            policy.IsDepositChosen && policy.Deposit == BankPolicy.Default.Deposit, policy.Hold, policy.IsRetired);
        int version = stored is { Revoked: null, RevokedInvitations: null, Evidence: null } ? Format : ExtendedFormat;
        return JsonSerializer.Serialize(stored with { Version = version }, StoreJson.Default.StoredPolicy);
    }

    /// <summary>Whether a store must raise its own format for a serialized policy. The store's
    /// format stops an older bank before it changes anything; the policy's stops a standby that already runs.</summary>
    public static bool IsExtended(string text) =>
        text.StartsWith($$"""{"version":{{ExtendedFormat}},""", StringComparison.Ordinal);

    /// <summary>Makes the bank wait for every account, unless it already does.</summary>
    public static void BeginRestore(ILedgerStore store)
    {
        if (store.Count > 0 && Parse(store.ReadPolicy()) is { AwaitsAllAccounts: false } policy)
        {
            Save(store, policy.WithRestore(isAwaiting: true));
        }
    }

    /// <summary>Stores a policy unless the store already has it.</summary>
    /// <param name="term">The term in which to record its changes; null for a new one.</param>
    /// <param name="repeated">A setting that counts as changed even if its value is the same.</param>
    public static void Save(ILedgerStore store, BankPolicy policy, string? term = null, string? repeated = null)
    {
        string? stored = store.ReadPolicy();
        Replace(store, stored, ParseOrdered(stored).Then(policy, term ?? OrderedPolicy.NewTerm(), repeated));
    }

    /// <summary>Stores a policy with its changes, unless the store already has it.</summary>
    public static void Save(ILedgerStore store, OrderedPolicy policy) => Replace(store, store.ReadPolicy(), policy);

    private static void Replace(ILedgerStore store, string? stored, OrderedPolicy policy)
    {
        string text = Serialize(policy);
        if (text != (stored ?? Serialize(BankPolicy.Default)))
        {
            store.WritePolicy(text);
        }
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(StoredPolicy))]
[JsonSerializable(typeof(AdminCredential.Document))]
internal sealed partial class StoreJson : JsonSerializerContext;
