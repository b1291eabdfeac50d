using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;

namespace Blockchain.OpenApi;

/// <summary>A response, with the request that it answers.</summary>
/// <param name="MediaType">Null if there is no body.</param>
/// <param name="Json">The body, if it is JSON.</param>
internal sealed record SeenResponse(string Method, string Path, int Status, string? MediaType, string? Json);

/// <summary>Checks responses against one OpenAPI document. Unlike in JSON Schema, an undeclared field is an error.
/// </summary>
internal sealed class OpenApiContract
{
    private static readonly EvaluationOptions Detailed = new() { OutputFormat = OutputFormat.List };

    private readonly JsonObject _paths;
    private readonly JsonSchema _bodies;

    public OpenApiContract(string document)
    {
        JsonNode root = JsonNode.Parse(document.Replace("#/components/schemas/", "#/$defs/"))!;
        _paths = root["paths"]!.AsObject();

        // One schema for the whole document, so that its components are compiled once. Each body is a property.
        JsonObject bodies = new(
            from path in _paths
            from operation in path.Value!.AsObject()
            from response in operation.Value!["responses"]!.AsObject()
            from content in response.Value!["content"]?.AsObject() ?? []
            where IsJson(content.Key)
            select KeyValuePair.Create(NameOf(content.Value!), content.Value!["schema"]?.DeepClone()));
        JsonObject schema = new()
        {
            ["$schema"] = "https://json-schema.org/draft/2020-12/schema",
            ["$defs"] = root["components"]!["schemas"]!.DeepClone(),
            ["properties"] = bodies,
        };
        ForbidUndeclaredFields(schema);
        _bodies = JsonSchema.FromText(schema.ToJsonString());
    }

    public static bool IsJson(string? mediaType) => mediaType is "application/json" or "application/problem+json";

    /// <summary>Why the response does not fit; null if it does, or if the document lacks its route.</summary>
    public string? Check(SeenResponse response)
    {
        string method = response.Method.ToLowerInvariant();
        (string? route, JsonNode? item) = _paths
            .Where(path => path.Value![method] is not null && Matches(path.Key, response.Path))
            .OrderBy(path => path.Key.Count(letter => letter == '{')).FirstOrDefault();
        return item is not null && FindFault(item[method]!["responses"]![$"{response.Status}"], response) is { } fault
            ? $"{response.Method} {route} answered {response.Status}: {fault}"
            : null;
    }

    private string? FindFault(JsonNode? declared, SeenResponse response)
    {
        if (declared is null)
        {
            return "the status is not declared";
        }

        if (response.MediaType is null)
        {
            return declared["content"] is JsonObject { Count: > 0 } ? "the declared body is missing" : null;
        }

        if (declared["content"]?[response.MediaType] is not { } content)
        {
            return $"{response.MediaType} is not declared";
        }

        if (response.Json is null)
        {
            return null;
        }

        using JsonDocument body = JsonDocument.Parse($"{{\"{NameOf(content)}\":{response.Json}}}");
        return _bodies.Evaluate(body.RootElement).IsValid
            ? null
            : Explain(_bodies.Evaluate(body.RootElement, Detailed));
    }

    private static string Explain(EvaluationResults results) => string.Join("; ", (
        from detail in results.Details ?? []
        from error in detail.Errors ?? []
        where error.Key is not ("properties" or "items" or "additionalProperties")
        let place = string.Join('/', $"{detail.InstanceLocation}".Split('/').Skip(2))
        select $"/{place}: {(error.Key.Length == 0 ? "the field is not declared" : error.Value)}").Take(8));

    private static string NameOf(JsonNode content) => string.Concat(
        content.GetPath().Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_'));

    private static bool Matches(string template, string path)
    {
        (string[] expected, string[] actual) = (template.Split('/'), path.TrimEnd('/').Split('/'));
        return expected.Length == actual.Length && expected.Zip(actual).All(
            pair => pair.First.StartsWith('{') || pair.First.Equals(pair.Second, StringComparison.OrdinalIgnoreCase));
    }

    private static void ForbidUndeclaredFields(JsonNode? node)
    {
        JsonNode?[] children = node switch
        {
            JsonObject members => [.. members.Select(member => member.Value)],
            JsonArray items => [.. items],
            _ => [],
        };
        Array.ForEach(children, ForbidUndeclaredFields);
        if (node is JsonObject schema && schema["properties"] is JsonObject)
        {
            schema["additionalProperties"] ??= false;
        }
    }
}
