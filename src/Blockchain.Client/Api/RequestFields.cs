using System.Text.Json;
using System.Text.RegularExpressions;
using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;
using Microsoft.Extensions.Primitives;

namespace Blockchain.Client.Api;

/// <summary>
/// The fields of a request that moves money, from its JSON body, query and idempotency headers. Model binding drops
/// unknown members and keeps one of two values. Here both are errors: a misspelled amount would refund everything.
/// </summary>
internal sealed partial class RequestFields
{
    private readonly Dictionary<string, (string Value, Origin Source)> _values = [];
    private readonly string[] _names;
    private JsonElement? _rows;
    private Origin? _unknown;

    private RequestFields(string[] names) => _names = names;

    /// <summary>Why the request is malformed, or which of its fields is unknown; null if it is valid.</summary>
    public string? StrictError => Error ?? (_unknown is null ? null : $"{_unknown} is unknown.");

    /// <summary>The member <c>guardians</c>; null if it is absent.</summary>
    public IReadOnlyList<string>? Guardians { get; private set; }

    public bool DryRun => this["dryrun"] == bool.TrueString;

    /// <summary>True unless the caller says otherwise, or answers the question by naming one held row.</summary>
    public bool IsStrict => this["strict"] is { } strict ? strict == bool.TrueString : this["row"] is null;

    private string? Error { get; set; }

    /// <summary>A field by its lower-case name; null if it is absent or null.</summary>
    public string? this[string name] => _values.GetValueOrDefault(name).Value;

    /// <param name="names">The route's fields besides <c>key</c> and <c>dryRun</c>.</param>
    public static async Task<RequestFields> ReadAsync(ApiRequest request, string[] names, int? maxBytes = null)
    {
        RequestFields fields = new([.. names, "key", "dryrun"]);
        try
        {
            JsonElement body = await request.ReadJsonAsync(maxBytes);
            foreach (JsonProperty member in body.EnumerateObject())
            {
                fields.AddMember(member);
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            fields.Error = "the body is not a valid JSON object in UTF-8.";
        }

        foreach ((string name, StringValues values) in request.Query)
        {
            fields.AddAll(Canonical(name), values, new Origin("the query parameter", name));
        }

        foreach ((string name, StringValues values) in request.Headers)
        {
            if (name.Contains("idempoten", StringComparison.OrdinalIgnoreCase))
            {
                bool isKey = Canonical(name) is "key" or "xidempotencykey";
                Origin source = new("the header", name, Quote: "");
                fields.AddAll(isKey ? "key" : name, values.Select(Unquote), source);
                fields.Error ??= isKey && values.Any(value => Parameters().IsMatch(value ?? string.Empty))
                    ? $"{source} has parameters after its key. Remove them, or send the whole key in the body."
                    : null;
            }
        }

        return fields;
    }

    /// <summary>The fields of each object in the member <c>transfers</c>; empty if it is absent.</summary>
    public IEnumerable<RequestFields> ReadRows(params string[] names)
    {
        foreach (JsonElement row in _rows?.EnumerateArray() ?? Enumerable.Empty<JsonElement>())
        {
            RequestFields fields = new(names);
            try
            {
                row.EnumerateObject().ToList().ForEach(fields.AddMember);
            }
            catch (InvalidOperationException)
            {
                fields.Error = "a transfer must be a JSON object in UTF-8.";
            }

            yield return fields;
        }
    }

    private static string Canonical(string name) => name.Replace("_", null).Replace("-", null).ToLowerInvariant() switch
    {
        "idempotencykey" or "paymentkey" => "key",
        var other => other,
    };

    // The header's draft standard uses the strings of RFC 8941, section 3.3.3: "api-1" in quotes is the key api-1.
    private static string? Unquote(string? key) =>
        key is ['"', .. var inner, '"'] ? EscapedCharacter().Replace(inner, "$1") : key;

    private void AddMember(JsonProperty member)
    {
        (string name, JsonElement value) = (Canonical(member.Name), member.Value);
        Origin source = new("the member", member.Name);
        if (name == "transfers" && _names.Contains(name))
        {
            bool isValid = value.ValueKind == JsonValueKind.Array && _rows is null;
            Error ??= isValid ? null : $"{source} must be one array.";
            _rows = isValid ? value : null;
        }
        else if (name == "guardians" && _names.Contains(name))
        {
            bool isValid = value.ValueKind == JsonValueKind.Array && Guardians is null
                && value.EnumerateArray().All(each => each.ValueKind is JsonValueKind.String or JsonValueKind.Number);
            Error ??= isValid ? null : $"{source} must be one array of account names or numbers.";
            Guardians = isValid ? [.. value.EnumerateArray().Select(each => each.ToString())] : null;
        }
        else if (!_names.Contains(name) || value.ValueKind == JsonValueKind.String
            || (name, value.ValueKind) is ("dryrun" or "strict", not JsonValueKind.Null)
                or ("to" or "from" or "original" or "payer" or "collector" or "account" or "threshold",
                    JsonValueKind.Number))
        {
            Add(name, value.ToString(), source);
        }
        else if (value.ValueKind != JsonValueKind.Null)
        {
            Error ??= $"{source} must be a string{(name == "amount" ? ", such as \"0.10\"" : string.Empty)}.";
        }
    }

    private void AddAll(string name, IEnumerable<string?> values, Origin source)
    {
        foreach (string? value in values)
        {
            Add(name, value ?? string.Empty, source);
        }
    }

    private void Add(string name, string value, Origin source)
    {
        if (!_names.Contains(name))
        {
            _unknown ??= source;
            return;
        }

        if (name is "dryrun" or "strict")
        {
            bool isValid = bool.TryParse(value, out bool isSet);
            Error ??= isValid ? null : $"{source} must be true or false.";
            value = isSet.ToString();
        }

        if (!_values.TryAdd(name, (value, source)) && _values[name] is var first && first.Value != value)
        {
            Error ??= first.Source == source
                ? $"{source} is given twice, with different values."
                : $"{first.Source} and {source} have different values.";
        }
    }

    [GeneratedRegex(@"\\([""\\])")]
    private static partial Regex EscapedCharacter();

    [GeneratedRegex(@"^""([^""\\]|\\.)*""\s*;")]
    private static partial Regex Parameters();

    /// <summary>Where a field came from. It is put into words only for an error.</summary>
    private readonly record struct Origin(string Kind, string Name, string Quote = "'")
    {
        public override string ToString() => $"{Kind} {Quote}{Rejection.Excerpt(Name)}{Quote}";
    }
}
