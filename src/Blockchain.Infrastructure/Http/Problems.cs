using System.Text.Json.Serialization;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;

namespace Blockchain.Infrastructure.Http;

/// <summary>An error as HTTP carries it (RFC 9457).</summary>
/// <param name="Status">HTTP status; left out where no HTTP was involved.</param>
public sealed record ProblemDto(
    string? Type = null,
    string? Title = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Status = null,
    string? Detail = null) : CopyAnswer
{
    /// <summary>The detail without its advice for the command line; null if the two are not separated.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Summary { get; init; }

    /// <summary>A stable code for what to do about it; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Advice { get; init; }

    /// <summary>What became of a write: not-applied, unknown or applied. Null for an operation that reads.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Outcome { get; init; }

    /// <summary>The ID of the write's transaction on the open network; null if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Txid { get; init; }
}

/// <summary>The other side answered, and the answer is no or is not understood.</summary>
/// <param name="type">Stable name of the kind of error; see <see cref="ProblemTypes"/>.</param>
/// <param name="detail">What happened this time; null when the other side did not say.</param>
public sealed class ApiException(int status, string type, string title, string? detail)
    : Exception(detail ?? $"{title} (HTTP {status})")
{
    /// <summary>HTTP status.</summary>
    public int Status { get; } = status;

    /// <summary>Stable name of the kind of error.</summary>
    public string Type { get; } = type;

    /// <summary>The same in words.</summary>
    public string Title { get; } = title;

    /// <summary>What happened this time.</summary>
    public string? Detail { get; } = detail;

    /// <inheritdoc cref="ProblemDto.Outcome"/>
    public string? StatedOutcome { get; init; }

    /// <summary>What became of the request, if it was a write.</summary>
    public WriteOutcome Outcome => WriteOutcomes.OfResponse(Status, Type, StatedOutcome);
}

/// <summary>The stable names of errors.</summary>
public static class ProblemTypes
{
    /// <summary>What every name starts with.</summary>
    public const string Prefix = "urn:blockchain:problem:";

    /// <summary>A part of the request is not what it should be.</summary>
    public const string BadRequest = Prefix + "bad-request";

    /// <summary>There is no such account, transfer or route.</summary>
    public const string NotFound = Prefix + "not-found";

    /// <summary>The signature is not that of the key.</summary>
    public const string BadSignature = Prefix + "bad-signature";

    /// <summary>The process cannot do its work now.</summary>
    public const string Unavailable = Prefix + "unavailable";

    /// <summary>The answer is not what was asked for; made by the asking side.</summary>
    public const string InvalidAnswer = Prefix + "invalid-answer";

    /// <summary>The name for a join that the bank refuses.</summary>
    public static string Of(JoinRefusal reason) => Prefix + reason switch
    {
        JoinRefusal.NameTaken => "name-taken",
        JoinRefusal.InvalidName => "invalid-name",
        JoinRefusal.InvalidKey => "invalid-key",
        JoinRefusal.Full => "full",
        JoinRefusal.TooManyFollowers => "too-many-followers",
        JoinRefusal.Superseded => "superseded",
        JoinRefusal.Repeated => "repeated",
        JoinRefusal.Recovering => "recovering",
        JoinRefusal.Forked => "forked",
        JoinRefusal.OtherLedger => "other-ledger",
        JoinRefusal.Suspended => "suspended",
        JoinRefusal.Revoked => "revoked",
        JoinRefusal.AdmissionClosed => "admission-closed",
        JoinRefusal.Uninvited => "uninvited",
        JoinRefusal.UpgradeRequired => "upgrade-required",
        _ => throw new InvariantException($"{reason} has no name"),
    };

    /// <summary>HTTP status for a join that the bank refuses.</summary>
    public static int StatusOf(JoinRefusal reason) => reason switch
    {
        JoinRefusal.InvalidName or JoinRefusal.InvalidKey => 400,
        JoinRefusal.Uninvited or JoinRefusal.Revoked => 403,
        JoinRefusal.Full or JoinRefusal.Recovering => 503,
        _ => 409,
    };

    /// <summary>The refused join behind a name; null when the name is of another kind of error.</summary>
    public static JoinRefusal? ToJoinRefusal(string? type)
    {
        foreach (JoinRefusal reason in Enum.GetValues<JoinRefusal>())
        {
            if (Of(reason) == type)
            {
                return reason;
            }
        }

        return null;
    }
}
