using System.Text.Json.Nodes;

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
    [InlineData("bank", "invitationToken", "403")]
    [InlineData("bank", "adminToken", "403")]
    [InlineData("client", "invitationToken", "403")]
    [InlineData("client", "clientToken", "401")]
    public async Task A_route_that_takes_a_token_declares_its_refusal(string role, string scheme, string status) =>
        (await servers.OperationsAsync(role)).Where(operation => operation.Details["security"]?[0]?[scheme] is not null)
            .Should().NotBeEmpty().And.AllSatisfy(operation =>
                $"{operation.Details["responses"]![status]}".Should().Contain("/ProblemDetails"));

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
