using System.Text.Json.Serialization;

namespace Blockchain.Infrastructure.Http;

/// <summary>The routes that only the bank's web listener has.</summary>
public static class WebRoutes
{
    /// <summary>GET: a <see cref="ClientConfig"/>.</summary>
    public const string Config = "/client.json";

    /// <summary>GET: a <see cref="ChallengeDto"/>.</summary>
    public const string Challenge = "/challenge";

    /// <summary>The problem type of a request without a <see cref="KeyProof"/>.</summary>
    public const string BrowsersOnly = ProblemTypes.Prefix + "browsers-only";
}

/// <summary>Tells a tab which bank its site belongs to. It is public.</summary>
/// <param name="Bank">The address that the installed program would use, without a fragment.</param>
/// <param name="Pin">The pin of the bank's key, in hexadecimal.</param>
/// <param name="Api">The origin of the web listener; null for the site's own.</param>
public sealed record ClientConfig(string Bank, string Pin, string? Api)
{
    /// <summary>The group's name; null if it has none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Title { get; init; }

    /// <summary>Whether the bank is running a lecture, so that a tab opens on the class screen.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsClass { get; init; }

    /// <summary>Whether the lecturer has locked joining.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLocked { get; init; }
}

/// <summary>What a caller signs for a <see cref="KeyProof"/>, in hexadecimal.</summary>
public sealed record ChallengeDto(string Pin, string Challenge);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ClientConfig))]
[JsonSerializable(typeof(ChallengeDto))]
[JsonSerializable(typeof(TitleDto))]
public sealed partial class WebJson : JsonSerializerContext;
