using System.Text.Json.Serialization;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Infrastructure.Http;

/// <summary>A <see cref="Setting"/> in JSON. Members that its type does not have are omitted.</summary>
/// <param name="Type">ALLOW, GUARDIANS, DISPLAY_NAME, APPROVE_KEY, APPROVE_CORRECTION, FORGIVE or MARK_PAID.</param>
public sealed record SettingDto(string Type)
{
    /// <summary>The collector, the account for which a guardian approves, or the payer of a claim.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Account { get; init; }

    /// <summary>The allowance, what is left of a deposit after its correction, or the amount of a claim.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Amount { get; init; }

    /// <summary>How many guardians must approve.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Threshold { get; init; }

    /// <summary>The guardians' account numbers.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int[]? Guardians { get; init; }

    /// <summary>The display name.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Text { get; init; }

    /// <summary>The approved key.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? PublicKey { get; init; }

    /// <summary>The id of the deposit to correct.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Deposit { get; init; }

    /// <summary>Converts a setting.</summary>
    public static SettingDto From(Setting setting) => setting switch
    {
        Setting.Allow allow => new("ALLOW") { Account = allow.Collector, Amount = allow.Amount.ToString() },
        Setting.Guardians named => new("GUARDIANS") { Threshold = named.Threshold, Guardians = [.. named.Members] },
        Setting.DisplayName name => new("DISPLAY_NAME") { Text = name.Text },
        Setting.EndClaim end =>
            new(end.IsPaid ? "MARK_PAID" : "FORGIVE") { Account = end.Payer, Amount = end.Amount.ToString() },
        Setting.ApproveKey key => new("APPROVE_KEY") { Account = key.Account, PublicKey = key.Key.ToString() },
        Setting.ApproveCorrection correction => new("APPROVE_CORRECTION")
        {
            Account = correction.Account,
            Amount = correction.Remaining.ToString(),
            Deposit = correction.Deposit.ToString(),
        },
        _ => throw new InvariantException("every setting has a form in JSON"),
    };

    /// <exception cref="FormatFaultException">A member is missing or out of range.</exception>
    internal Setting ToSetting() => Type switch
    {
        "ALLOW" => new Setting.Allow(Parse.Number(Account, "account"), BlockJson.ParseAmount(Amount)),
        "GUARDIANS" when Threshold is >= 0 and <= byte.MaxValue && Guardians?.Length <= Limits.Guardians =>
            new Setting.Guardians(Threshold.Value, [.. Guardians.Select(id => Parse.Number(id, "guardians"))]),
        "DISPLAY_NAME" => new Setting.DisplayName(Parse.Text(Text, Limits.DisplayNameCharacters, "text")),
        "APPROVE_KEY" => new Setting.ApproveKey(Parse.Number(Account, "account"), Parse.Key(PublicKey, "publicKey")),
        "APPROVE_CORRECTION" => new Setting.ApproveCorrection(
            Parse.Number(Account, "account"), BlockJson.ParseId(Deposit, "deposit"), BlockJson.ParseAmount(Amount)),
        "FORGIVE" or "MARK_PAID" => new Setting.EndClaim(
            Parse.Number(Account, "account"), BlockJson.ParseAmount(Amount), IsPaid: Type == "MARK_PAID"),
        _ => throw Parse.Fault("setting"),
    };
}
