using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Keys;
using Blockchain.OpenApi;

namespace Blockchain.IntegrationTests.Reference;

/// <summary>What a generated client needs from the OpenAPI documents.</summary>
public sealed class OpenApiTests(Servers servers) : IClassFixture<Servers>
{
    [Theory]
    [InlineData("bank")]
    [InlineData("client")]
    [InlineData("node")]
    [InlineData("tracker")]
    public async Task Every_response_with_a_body_has_a_schema(string role)
    {
        foreach ((string method, string path, JsonNode details) in await servers.OperationsAsync(role))
        {
            foreach ((string status, JsonNode? response) in details["responses"]!.AsObject())
            {
                bool hasSchema = response!["content"] is JsonObject types
                    && types.All(type => type.Value!["schema"] is not null);
                hasSchema.Should().Be(status != "204", "{0} {1} declares {2}", method, path, status);
            }
        }
    }

    [Theory]
    [InlineData("bank")]
    [InlineData("client")]
    [InlineData("node")]
    [InlineData("tracker")]
    public async Task No_field_has_a_default_that_a_generator_would_make_required(string role)
    {
        (_, string body) =
            await servers.GetAsync(role, "/openapi/v1.json", role == "bank" ? Pin.RightOf(servers.Invitation) : null);
        IEnumerable<JsonNode?> requests =
            (await servers.OperationsAsync(role)).Select(operation => operation.Details["requestBody"]);

        requests.Concat(JsonNode.Parse(body)!["components"]!["schemas"]!.AsObject().Select(schema => schema.Value))
            .Where(schema => $"{schema}".Contains("\"default\":")).Select(schema => schema!.GetPath())
            .Should().BeEmpty();
    }

    [Theory]
    [InlineData("bank", "invitationToken", "403")]
    [InlineData("bank", "adminToken", "403")]
    [InlineData("client", "invitationToken", "403")]
    [InlineData("client", "clientToken", "401")]
    public async Task A_route_that_takes_a_token_declares_its_refusal(string role, string scheme, string status) =>
        (await servers.OperationsAsync(role)).Where(operation => operation.Details["security"]?[0]?[scheme] is not null)
            .Should().NotBeEmpty().And.AllSatisfy(operation =>
                $"{operation.Details["responses"]![status]}".Should().Contain("/ProblemDetails"));

    [Fact]
    public async Task The_responses_of_every_kind_of_server_are_watched()
    {
        foreach ((string role, string route) in (ValueTuple<string, string>[])
            [("bank", "/members"), ("client", "/clock"), ("node", "/info"), ("tracker", "/nodes")])
        {
            int before = ResponseWatch.Instance.Counts.GetValueOrDefault(role);
            await servers.GetAsync(role, route);
            await Support.Conditions.UntilAsync(
                () => Task.FromResult(ResponseWatch.Instance.Counts.GetValueOrDefault(role) > before),
                $"the {role}'s response is recorded", Support.ProcessRunner.Patience);
        }
    }

    [Theory]
    [InlineData(400, "application/problem+json", """{"title":"No","advice":"retry"}""", null)]
    [InlineData(418, "application/problem+json", "{}", "*the status is not declared")]
    [InlineData(400, "text/html", null, "*text/html is not declared")]
    [InlineData(400, "application/problem+json", """{"extra":1}""", "*/extra: the field is not declared")]
    [InlineData(400, "application/problem+json", """{"title":1}""", "*/title: *")]
    [InlineData(200, "application/json", "{}", "*nodes*")]
    public async Task A_response_that_does_not_fit_is_found(int status, string type, string? body, string? fault)
    {
        OpenApiContract contract = new((await servers.GetAsync("tracker", "/openapi/v1.json")).Body);

        (contract.Check(new("GET", "/nodes", status, type, body)) ?? "fits").Should().Match(fault ?? "fits");
    }

    [Theory]
    [InlineData("bank", "/ledger", "application/json application/octet-stream")]
    [InlineData("bank", "/events", "text/event-stream")]
    [InlineData("client", "/chain", "application/json application/octet-stream")]
    [InlineData("client", "/steps", "text/event-stream")]
    [InlineData("client", "/statement", "application/json text/plain text/csv")]
    public async Task A_route_declares_all_of_its_media_types(string role, string path, string types)
    {
        JsonNode operation = (await servers.OperationsAsync(role)).Single(each => each.Path == path).Details;

        operation["responses"]!["200"]!["content"]!.AsObject().Select(type => type.Key)
            .Should().Equal(types.Split(' '));
    }
}
