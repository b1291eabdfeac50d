using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using Blockchain.Client;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Application;
using Blockchain.Client.Lectures;
using Blockchain.Client.Prompt;
using Blockchain.Payments;

namespace Blockchain.Tests.Client.AccountPage;

/// <summary>The type checker trusts member/types.js, so each field there must be one that the server sends.</summary>
public sealed partial class PageTypeTests
{
    private static readonly Dictionary<string, Type> Responses = new()
    {
        ["State"] = typeof(PageState),
        ["EntryPage"] = typeof(EntryPage),
        ["RejoinPlan"] = typeof(RejoinPlan),
        ["Terms"] = typeof(TermsAnswer),
        ["Payment"] = typeof(Payment),
        ["Mandate"] = typeof(AccountMandate),
        ["List"] = typeof(ListAnswer),
        ["Asked"] = typeof(Asked),
        ["AlgorithmState"] = typeof(AlgorithmState),
        ["ClassState"] = typeof(ClassState),
    };

    private readonly HashSet<string> _checked = [];
    private readonly Dictionary<string, string> _typedefs = Typedef()
        .Matches(LineBreak().Replace(
            File.ReadAllText(Repository.PathOf("src", "Blockchain.Pages", "wwwroot", "member", "types.js")), " "))
        .ToDictionary(match => match.Groups["name"].Value, match => match.Groups["type"].Value);

    [Fact]
    public void Every_field_has_the_name_type_and_nullability_that_the_server_sends()
    {
        string[] mismatches = [.. Responses.SelectMany(each => Mismatches(each.Key, each.Value, each.Key))];

        mismatches.Distinct().Should().BeEmpty();
        _typedefs.Keys.Except(_checked).Should().BeEquivalentTo(["Open", "Screen"], "only these are not responses");
    }

    private IEnumerable<string> Mismatches(string declared, Type sent, string path)
    {
        if (_typedefs.TryGetValue(declared, out string? definition))
        {
            _checked.Add(declared);
            return Mismatches(definition, sent, declared);
        }

        JsonTypeInfo json = JsonSerializerOptions.Web.GetTypeInfo(Nullable.GetUnderlyingType(sent) ?? sent);
        return json.Kind switch
        {
            JsonTypeInfoKind.Enumerable when declared.EndsWith("[]", StringComparison.Ordinal) =>
                Mismatches(declared[..^2], json.ElementType!, path),
            JsonTypeInfoKind.Object when declared.StartsWith('{') =>
                Field().Matches(declared[1..^1]).SelectMany(field => Mismatches(field, json, path)),
            JsonTypeInfoKind.None when declared == NameOf(json.Type) => [],
            _ => [$"{path} is {sent.Name}, not {declared}"],
        };
    }

    private IEnumerable<string> Mismatches(Match field, JsonTypeInfo owner, string path)
    {
        (string name, string declared) = (field.Groups["name"].Value, field.Groups["type"].Value.Trim());
        if (owner.Properties.SingleOrDefault(property => property.Name == name) is not { } sent)
        {
            return [$"{path}.{name} is not sent"];
        }

        bool allowsNull = declared.EndsWith(" | null", StringComparison.Ordinal);
        if (sent.ShouldSerialize is not null && !field.Groups["optional"].Success)
        {
            return [$"{path}.{name} can be absent"];
        }

        return sent is { IsGetNullable: true, ShouldSerialize: null } && !allowsNull
            ? [$"{path}.{name} can be null"]
            : Mismatches(allowsNull ? declared[..^" | null".Length] : declared, sent.PropertyType, $"{path}.{name}");
    }

    private static string NameOf(Type type) => Type.GetTypeCode(type) switch
    {
        TypeCode.Boolean => "boolean",
        TypeCode.String or TypeCode.Object => "string",
        _ => "number",
    };

    [GeneratedRegex(@"\r?\n \* {2,}")]
    private static partial Regex LineBreak();

    [GeneratedRegex(@"@typedef \{(?<type>.*)\} (?<name>\w+)")]
    private static partial Regex Typedef();

    // The type ends at a comma outside braces.
    [GeneratedRegex(@"(?<name>\w+)(?<optional>\?)?: (?<type>(?:[^,{}]|\{[^{}]*\})+)")]
    private static partial Regex Field();
}
