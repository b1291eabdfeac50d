using System.Text;
using System.Text.Json.Nodes;
using Blockchain.Records;
using Blockchain.Tests;
using Record = Blockchain.Records.Record;

namespace Blockchain.Open.Tests.Node;

/// <summary>Records of applications, as a program uses them.</summary>
public sealed class RecordTests : IDisposable
{
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(30);
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task An_application_reads_and_adds_what_its_own_rule_lets_in()
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path, Pace);
        using RecordBook all = RecordBook.Open(node.Url);
        using RecordBook votes = RecordBook.Open(node.Url, OneVoteEach);

        (await all.AddAsync("a text of somebody else")).Result.Should().Be(AddResult.Added);
        Addition first = await votes.AddAsync(new JsonObject { ["voter"] = 17, ["choice"] = "größer" });
        Addition second = await votes.AddAsync(new JsonObject { ["voter"] = 17, ["choice"] = "blue" });
        Addition forced = await all.AddAsync(new JsonObject { ["voter"] = 17, ["choice"] = "forced" });

        forced.Result.Should().Be(AddResult.Added, "the network knows no rule of an application");
        first.Record!.Data["choice"]!.GetValue<string>().Should().Be("größer");
        second.Should().Be(new Addition(AddResult.Invalid, "this voter has voted", null));
        (await votes.ReadAsync()).Should().ContainSingle().Which.Txid.Should().Be(first.Record.Txid);
        (await all.ReadAsync()).Select(static record => record.Height).Should().HaveCount(3).And.BeInAscendingOrder();
        (await all.AddAsync(new string('x', 10_001))).Reason.Should().Contain("a record has 1 to 10,000 characters");
        (await all.AddAsync(17)).Reason.Should().Contain("'data' must be a string, an object or an array");
    }

    [Fact]
    public async Task A_record_needs_a_key_and_is_stored_once_per_key()
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path, Pace);
        using RecordBook book = RecordBook.Open(node.Url);
        using HttpClient http = new() { BaseAddress = new Uri(node.Url) };

        (await PostAsync("""{"data":"a"}""")).Should().Match("400*'key' or the header Idempotency-Key*");
        (await PostAsync("""{"data":"a","key":"k","dryRun":true}""")).Should().Match("400*");
        (await PostAsync("""{"data":"a","key":"k"}""", query: "?dryRun=true")).Should().Match("400*");
        (await PostAsync("""{"data":"a","key":"k"}""", header: "other")).Should().Match("400*one idempotency key*");
        string first = await PostAsync("""{"data":"a","key":"k"}""");
        (await PostAsync("""{"data":"a"}""", header: "k")).Should().Be(first).And.StartWith("200");
        await book.AddAsync("b");
        await book.AddAsync("b");
        (await PostAsync("""{"data":"a"}""", header: "\"k\"")).Should().Be(first, "it is in a block by now");

        (await book.ReadAsync()).Select(static each => $"{each.Data}").Should().BeEquivalentTo("a", "b", "b");

        async Task<string> PostAsync(string json, string? header = null, string query = "")
        {
            using StringContent body = new(json, Encoding.UTF8, "application/json");
            body.Headers.Add("Idempotency-Key", header is null ? [] : [header]);
            using HttpResponseMessage response = await http.PostAsync($"/records{query}", body);
            return $"{(int)response.StatusCode} {JsonNode.Parse(await response.Content.ReadAsStringAsync())!["detail"]}"
                + (response.IsSuccessStatusCode ? await response.Content.ReadAsStringAsync() : "");
        }
    }

    [Fact]
    public async Task Without_a_node_a_record_can_be_tried_again()
    {
        using RecordBook nobody = RecordBook.Open("http://127.0.0.1:1");

        (await nobody.AddAsync("hello")).Result.Should().Be(AddResult.Retry);
        Func<Task> read = () => nobody.ReadAsync();
        await read.Should().ThrowAsync<HttpRequestException>();
    }

    [Theory]
    [InlineData("{\"a\": [1, 2.50]}", "{\"a\":[1,2.50]}")]
    [InlineData("{\"a\":1,\"a\":2}", "{\"a\":1,\"a\":2}")]
    [InlineData("{a: 1}", "{a: 1}")]
    [InlineData("17", "17")]
    public void Text_that_is_JSON_is_read_as_such_and_all_other_stays(string text, string written) =>
        RecordText.Write(RecordText.Read(text)).Should().Be(written);

    [Fact]
    public void JSON_that_is_too_deep_for_readers_stays_text()
    {
        string deep = new string('[', 40) + new string(']', 40);

        RecordText.Read(deep).GetValue<string>().Should().Be(deep);
    }

    private static string? OneVoteEach(IReadOnlyList<Record> before, JsonNode data) =>
        data is not JsonObject vote || vote["voter"] is null ? "this is no vote"
        : before.Any(each => JsonNode.DeepEquals(each.Data["voter"], vote["voter"])) ? "this voter has voted"
        : null;
}
