using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using static Blockchain.IntegrationTests.Reference.ReferencePage;

namespace Blockchain.IntegrationTests.Reference;

/// <summary>Compares the reference with running servers.</summary>
public sealed class ServerReferenceTests(Servers servers) : IClassFixture<Servers>
{
    [Fact]
    public async Task Routes_are_current()
    {
        ReferencePage page = new("http");
        string[] commonErrors = ["400", "403", "413", "415", "421", "429", "500", "503"];
        string[] headings = ["Route", "Query", "Token", "Statuses", "Purpose"];
        Dictionary<string, string[][]> routes = [];
        foreach (string role in servers.Addresses.Keys)
        {
            routes[role] =
            [
                .. (await servers.OperationsAsync(role)).Select(operation => new[]
                {
                    $"`{operation.Method.ToUpperInvariant()} {operation.Path}`",
                    Code(Items(operation.Details["parameters"]).Where(each => $"{each["in"]}" == "query")
                        .Select(each => $"{each["name"]}={each["schema"]?["default"]}".TrimEnd('='))),
                    string.Join(" or ", Items(operation.Details["security"])
                        .Select(each => each.AsObject().FirstOrDefault().Key?.Replace("Token", "") ?? "none")),
                    string.Join(", ", operation.Details["responses"]!.AsObject().Select(each => each.Key)
                        .Except(commonErrors).Order()),
                    $"{operation.Details["summary"]}",
                }),
            ];
        }

        bool IsShared(string[] route) => routes.Values.All(rows => rows.Any(row => row.SequenceEqual(route)));
        page.Set("shared", headings, routes.Values.First().Where(IsShared));
        foreach ((string role, string[][] rows) in routes)
        {
            page.Set(role, headings, rows.Where(row => !IsShared(row)));
        }

        page.Drift().Should().BeEmpty();
    }

    [Fact]
    public async Task Metrics_are_current()
    {
        ReferencePage page = new("metrics");
        foreach (string role in servers.Addresses.Keys)
        {
            string text = (await servers.GetAsync(role, "/metrics")).Body;
            IEnumerable<string[]> scraped = Regex.Matches(text, @"# TYPE (blockchain_\w+) (\w+)").Select(type => Metric(
                type.Groups[1].Value, type.Groups[2].Value,
                Regex.Match(text, $"(?<=# HELP {type.Groups[1]} ).*").Value));
            page.Set(
                role,
                ["Metric", "Type", "Label", "Meaning"],
                scraped.OrderBy(row => row[0]));
        }

        page.Drift().Should().BeEmpty();
    }

    [Fact]
    public void Every_instrument_is_observable_because_the_exporter_starts_late()
    {
        ConcurrentBag<Instrument> instruments = [];
        using MeterListener listener = new() { InstrumentPublished = (instrument, _) => instruments.Add(instrument) };
        listener.Start();

        instruments.Where(each => each.Meter.Name.StartsWith("Blockchain.", StringComparison.Ordinal))
            .Should().NotBeEmpty().And.OnlyContain(each => each.IsObservable);
    }

    [Theory]
    [InlineData("bank")]
    [InlineData("client")]
    public async Task Every_operation_has_a_unique_id(string role) =>
        (await servers.OperationsAsync(role)).Select(operation => (string?)operation.Details["operationId"])
            .Should().NotContainNulls().And.OnlyHaveUniqueItems();

    [Theory]
    [InlineData("token", "bank", "/accounts", 403)]
    [InlineData("token --admin", "bank", "/admin/status", 403)]
    [InlineData("token --name alice", "client", "/balance", 401)]
    public async Task The_printed_token_authenticates(string command, string role, string route, int without)
    {
        RunResult token = await InProcess.RunAsync(servers.Data, command.Split(' '));

        (await servers.GetAsync(role, route, token.Output)).Status.Should().Be(200, token.Errors);
        (await servers.GetAsync(role, route)).Status.Should().Be(without);
    }

    [Fact]
    public async Task A_saved_invitation_yields_the_token_that_the_format_specifies()
    {
        using TempFolder elsewhere = new();
        string file = Path.Combine(elsewhere.Path, "invitation.txt");
        File.WriteAllText(file, (await InProcess.RunAsync(servers.Data, "invite")).Output);
        byte[] fragment = Base64Url.DecodeFromChars(servers.Invitation.Fragment.AsSpan(1));
        string token = Base64Url.EncodeToString(fragment.AsSpan(^16));

        (await InProcess.RunAsync(elsewhere, "token", "--invitation", file)).Output.Should().Be(token);
        (await servers.GetAsync("bank", "/accounts", token)).Status.Should().Be(200);
    }

    [Theory]
    [InlineData("token", 1, "no invitation")]
    [InlineData("token --admin", 1, "no admin token")]
    [InlineData("token --name bob", 1, "bob has no token")]
    [InlineData("token --name bob --admin", 2, "only one of")]
    public async Task A_missing_token_is_an_error(string command, int exitCode, string message)
    {
        using TempFolder empty = new();

        RunResult result = await InProcess.RunAsync(empty, command.Split(' '));

        (result.ExitCode, result.Output).Should().Be((exitCode, ""));
        result.Errors.Should().Contain(message);
    }

    private static IEnumerable<JsonNode> Items(JsonNode? array) => array?.AsArray().OfType<JsonNode>() ?? [];

    private static string[] Metric(string name, string type, string help) =>
        [$"`{name}`", type, Code(Regex.Matches(help, @"(?<=, by )\w+").Select(label => label.Value)), help];
}
