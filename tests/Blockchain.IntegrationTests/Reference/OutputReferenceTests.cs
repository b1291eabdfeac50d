using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Blockchain.Bank;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Operations;
using Blockchain.Client.Backup;
using Blockchain.Client.Hosting;
using Blockchain.Client.Prompt;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Core.Transactions;
using Blockchain.Tests;
using Microsoft.Extensions.Logging;
using static Blockchain.IntegrationTests.Reference.ReferencePage;
using NodeRefusal = Blockchain.Open.Core.Transactions.Refusal;

namespace Blockchain.IntegrationTests.Reference;

/// <summary>Compares the reference with the errors, events, JSON and logs that the code defines. Names that exist only
/// as string literals are read from the source.</summary>
public sealed class OutputReferenceTests
{
    private const string Name = "\"([a-z][a-zA-Z-]*)\"";

    [Fact]
    public void Errors_are_current()
    {
        ReferencePage page = new("errors");
        string[] contexts =
        [
            @"\bPrefix \+", @"\.Error\([^;""]*,", @"\bConflict\(", @"(?:Rejection|Exit)Code\.\w+ =>", "Unconfirmed =",
            @"KindOf\(int[^;]*_ =>", @"\bProblem\(\s*\d+,", "string (?:Repeated|Overtaken) =",
        ];
        Dictionary<string, string> rules = Enum.GetValues<NodeRefusal>().Where(rule => rule != NodeRefusal.None)
            .ToDictionary(rule => JsonNamingPolicy.KebabCaseLower.ConvertName($"{rule}"), rule => rule.Describe());
        string source = Source("*.cs");

        page.Set(
            "problems", ["Type", "HTTP", "Retry", "Meaning"],
            contexts.SelectMany(context => Names(source, $@"{context}\s*{Name}"))
                .Except(["already-pending", "already-on-chain", "pool-full"]).Order().Select(type => Row(type)));
        page.Set(
            "joins", ["Type", "HTTP", "Retry", "Meaning"],
            Enum.GetValues<JoinRefusal>().Select(
                reason => Row(ProblemTypes.Of(reason).Split(':')[^1], $"{ProblemTypes.StatusOf(reason)}")));
        page.Set(
            "aborts", ["Reason", "Meaning"],
            Enum.GetValues<Outcome>().Select(outcome => outcome.Reason()).OfType<string>().Select(name => Row(name)));
        page.Set("transactions", ["Type", "Meaning"], rules.Select(rule => Row(rule.Key, rule.Value)));

        page.Drift().Should().BeEmpty();
    }

    [Fact]
    public void Events_are_current()
    {
        ReferencePage page = new("events");
        string[] headings = ["Event", "Fields", "Meaning"];

        page.Set("bank", headings, Events("EventEndpoints.cs"));
        page.Set("client", headings, Events("ClientEventJson.cs"));
        page.Set(
            "node", headings,
            Regex.Matches(Source("*.cs"), $@"new NodeEventDto\({Name}\)([^;]*?)\}}\)")
                .GroupBy(match => match.Groups[1].Value, match => Names(match.Value, @"\b([A-Z]\w+) = "))
                .Select(kind => Row(kind.Key, Code(kind.SelectMany(fields => fields).Distinct()
                    .Select(JsonNamingPolicy.SnakeCaseLower.ConvertName)))).OrderBy(row => row[0]));

        page.Drift().Should().BeEmpty();
    }

    [Fact]
    public void Json_output_is_current()
    {
        ReferencePage page = new("json");
        Type[] client = [.. typeof(WireJson).Assembly.GetExportedTypes()
            .Where(type => type.Namespace == typeof(WireJson).Namespace && type.GetProperty("Command") is not null)];
        Type[] operations =
        [
            .. typeof(IBankAdmin).GetMethods().Select(method => method.ReturnType.GenericTypeArguments[0])
                .Except([typeof(SnapshotDto), typeof(DepositBatchDto)]),
            typeof(BackupResult), typeof(LedgerDifference), typeof(Reconciliation),
        ];

        page.Set("client", ["Object", "Fields", "`command`"], Objects(client));
        page.Set("operations", ["Object", "Fields", "Printed by"], Objects(operations));
        page.Set("nested", ["Object", "Fields"], Objects(client.Concat(operations).SelectMany(Nested).Except(client)));
        page.Set(
            "verify", ["Field", "Meaning"],
            Names(Source("VerificationText.cs"), $@"json\.Write\w+\({Name}").Distinct().Select(name => Row(name)));

        page.Drift().Should().BeEmpty();
    }

    [Fact]
    public void Log_events_are_current()
    {
        ReferencePage page = new("logs");
        string source = Source("ClientLog.cs");
        IEnumerable<string[]> declared =
            from type in new[] { typeof(BankHost), typeof(ClientHost), typeof(Command), typeof(WireJson) }
                .SelectMany(each => each.Assembly.GetTypes())
            from method in type.GetTypeInfo().DeclaredMethods
            from log in method.GetCustomAttributes<LoggerMessageAttribute>()
            where log.EventId > 0
            select Row(
                $"{log.EventId}", log.EventName ?? method.Name, Level($"{log.Level}"),
                Regex.Replace(log.Message, @"\{\w+\}", "`$0`"));

        page.Set("messages", ["Id", "Name", "Level", "Message"], declared.OrderBy(row => row[0]));
        page.Set(
            "protocol", ["Id", "Name", "Level", "Properties"],
            Regex.Matches(source, @"(ClientEvent\.\w+) => \((\d+), ""(\w+)"", LogLevel\.(\w+)\)").Select(match => Row(
                match.Groups[2].Value, match.Groups[3].Value, Level(match.Groups[4].Value),
                Code(Properties(match.Groups[1].Value + " [e{]")))));

        page.Drift().Should().BeEmpty();
        Names(source, @"ClientEvent\.(\w+) => \(").Should().BeEquivalentTo(
            typeof(ClientEvent).GetNestedTypes(BindingFlags.Public | BindingFlags.NonPublic)
                .Where(type => type.IsSubclassOf(typeof(ClientEvent))).Select(type => type.Name),
            "logging an event without an id throws");

        IEnumerable<string> Properties(string start)
        {
            string arm = Regex.Match(source, start + @".*=>\s*.*").Value;
            return Names(arm, @"new\(""(\w+)""")
                .Concat(arm.Contains("Properties(e.") ? Properties(@"\(Transfer transfer\)") : []);
        }
    }

    private static string Level(string name) => name switch
    {
        "None" => "varies",
        "Trace" => "Verbose",
        "Critical" => "Fatal",
        _ => name,
    };

    private static string[] Row(string key, params string[] cells) => [$"`{key}`", .. cells];

    private static string Source(string pattern) =>
        string.Concat(Repository.Files("src", pattern).Select(path => File.ReadAllText(Repository.PathOf(path))));

    private static IEnumerable<string> Names(string text, string pattern) =>
        Regex.Matches(text, pattern).Select(match => match.Groups[1].Value);

    private static IEnumerable<string[]> Events(string file) =>
        from match in Regex.Matches(Source(file), $@"\b(Item|OfToken)\(\s*{Name}([^;]*?)(?=;|\bItem\(|OfToken\()")
        let timestamp = match.Groups[1].Value == "OfToken" ? new[] { "clock", "client" } : []
        orderby match.Groups[2].Value
        select Row(match.Groups[2].Value, Code(timestamp.Concat(Names(match.Groups[3].Value, $@"\({Name},"))));

    private static IEnumerable<string[]> Objects(IEnumerable<Type> types) => types.OrderBy(type => type.Name)
        .Select(type => Row(type.Name, string.Join(", ", Fields(type).Select(Describe))));

    private static IEnumerable<PropertyInfo> Fields(Type type) => type.GetProperties()
        .Where(field => field.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition != JsonIgnoreCondition.Always);

    private static IEnumerable<Type> Nested(Type type) => Fields(type).Select(field => Element(field.PropertyType))
        .Where(inner => inner.Namespace != "System" && inner != typeof(JsonElement))
        .SelectMany(inner => Nested(inner).Append(inner));

    private static Type Element(Type type) => type.GetElementType() ?? type.GenericTypeArguments.FirstOrDefault(type);

    private static string Describe(PropertyInfo field)
    {
        Type type = Nullable.GetUnderlyingType(field.PropertyType) ?? field.PropertyType;
        string kind = Element(type).Name switch
        {
            "String" or "DateTime" or "DateOnly" => "string",
            "Int32" or "Int64" or "UInt16" or "Byte" => "number",
            "Boolean" => "boolean",
            "JsonElement" => "object",
            var other => other,
        };
        bool isOptional = new NullabilityInfoContext().Create(field).ReadState == NullabilityState.Nullable
            || field.IsDefined(typeof(JsonIgnoreAttribute));
        string name = field.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name
            ?? JsonNamingPolicy.CamelCase.ConvertName(field.Name);
        return $"`{name}` {kind}{(type == Element(type) ? "" : "[]")}{(isOptional ? "?" : "")}";
    }
}
