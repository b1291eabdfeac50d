using System.Net;
using System.Text.Json;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Node;

/// <summary><c>POST /blocks/</c>.</summary>
public sealed class BlockSubmissionTests : IDisposable
{
    private static readonly BlockHash First = Genesis.Of(HostedNode.Easy).Hash;
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_valid_block_is_stored_and_relayed()
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        await using HostedNode peer = await HostedNode.StartAsync(2, _folder.Path, peers: node);
        await HostedNode.UntilAsync(async () => (await node.Api.GetInfoAsync(default)).Peers == 1, "they connect");
        Block block = BlockMaker.Make(First, 1, [Sample.Message()]);

        (await PostAsync(node, Hex(block))).Status.Should().Be(HttpStatusCode.OK);
        (await PostAsync(node, Hex(block))).Status.Should().Be(HttpStatusCode.OK, "a retry is harmless");

        await peer.UntilHeightAsync(1);
        (await peer.TipAsync()).Should().Be(block.Hash);
    }

    [Theory]
    [InlineData("none")]
    [InlineData("reward")]
    [InlineData("signature")]
    public async Task A_block_that_would_not_become_the_tip_is_refused_and_not_stored(string fault)
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        await PostAsync(node, Hex(BlockMaker.Make(First, 1, [Sample.Message()])));
        Block rival = BlockMaker.Make(First, 1, []);

        (HttpStatusCode status, string? detail) = await PostAsync(node, Spoil(rival, fault) ?? Hex(rival));

        status.Should().Be(HttpStatusCode.Conflict);
        detail.Should().Contain("would not become the tip");
        (await node.Host.Service.ReadAsync(core => core.Tree.Count, default)).Should().Be(2);
    }

    [Theory]
    [InlineData("reward")]
    [InlineData("signature")]
    public async Task An_invalid_block_on_the_tip_cannot_be_read_back(string fault)
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        string hex = Spoil(BlockMaker.Make(First, 1, []), fault)!;
        BlockHash hash = Block.Decode(Convert.FromHexString(hex)).Hash;

        await PostAsync(node, hex);

        (await node.Api.GetForksAsync(0, 10, default)).Headers.Should().BeEmpty();
        (await node.Api.FindBlockAsync($"{hash}", default).OrNullAsync()).Should().BeNull();
        (await node.Api.GetChainAsync($"{hash}", 0, default).OrNullAsync()).Should().BeNull();
    }

    [Slow]
    [Theory]
    [InlineData("reward", 400, "does not pay exactly the reward")]
    [InlineData("signature", 400, "a signature is not valid")]
    [InlineData("work", 400, "does not meet its target")]
    [InlineData("body", 400, "Merkle root mismatch")]
    [InlineData("parent", 400, "parent block is unknown")]
    [InlineData("future", 400, "ahead of the local clock")]
    [InlineData("truncated", 400, "the bytes in 'hex' are not a block")]
    [InlineData("digits", 400, "'hex' is not a block")]
    [InlineData("null", 400, "at $.hex")]
    [InlineData("oversized", 400, "exceeds the maximum block size")]
    [InlineData("huge", 413, "bytes")]
    public async Task An_invalid_block_gets_its_reason_and_changes_nothing(string fault, int code, string why)
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        NodeInfoDto before = await node.Api.GetInfoAsync(default);
        Block good = BlockMaker.Make(First, 1, []);

        (HttpStatusCode status, string? detail) = await PostAsync(node, Spoil(good, fault));

        ((int)status).Should().Be(code);
        detail.Should().Contain(why);
        (await node.Api.GetInfoAsync(default)).Should().BeEquivalentTo(before);
        (await node.Host.Service.ReadAsync(core => (core.Tree.BestHeader.Height, core.OrphanCount), default))
            .Should().Be((0, 0));
        (await PostAsync(node, Hex(good))).Status.Should().Be(HttpStatusCode.OK);
    }

    [Theory]
    [InlineData("/blocks/", """{"height":1}""", "the body lacks 'hex'")]
    [InlineData("/records", """{"key":"k"}""", "the body lacks 'data'")]
    [InlineData("/records", """{"height":1}""", "at $.height")]
    public async Task A_missing_or_unknown_field_is_named(string route, string json, string expected)
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        using HttpClient http = new() { BaseAddress = node.Host.Address };
        using StringContent body = new(json, null, "application/json");

        using HttpResponseMessage response = await http.PostAsync(route, body);

        response.StatusCode.Should().Be(HttpStatusCode.BadRequest);
        (await response.Content.ReadAsStringAsync()).Should().Contain(expected);
    }

    private static string? Spoil(Block good, string fault) => fault switch
    {
        "reward" => Hex(BlockMaker.Make(First, 1, [], rewardUnits: 1)),
        "signature" => Hex(BlockMaker.Make(First, 1, [Sample.Message().WithSignature(default)])),
        "work" => Hex(new Block(good.Header with { Bits = new CompactTarget(0x1800_ffff) }, good.Transactions)),
        "body" => Hex(new Block(good.Header, [.. good.Transactions, Sample.Message()])),
        "parent" => Hex(BlockMaker.Make(good.Hash, 2, [])),
        "future" => Hex(BlockMaker.Make(First, 1, [], laterSeconds: 86_400)),
        "truncated" => Hex(good)[..^2],
        "digits" => "xyz",
        "oversized" => Hex(BlockMaker.Make(First, 1, [.. Enumerable.Range(0, 51).Select(Record)])),
        "huge" => new string('0', 2_000_000),
        _ => null,
    };

    private static Transaction Record(int number) =>
        new Transaction.Record((ulong)number, new string('x', 10_000), default, default);

    private static string Hex(Block block) => Convert.ToHexStringLower(block.Canonical.Span);

    private static async Task<(HttpStatusCode Status, string? Detail)> PostAsync(HostedNode node, string? hex)
    {
        using HttpClient http = new() { BaseAddress = node.Host.Address };
        http.DefaultRequestHeaders.ExpectContinue = true;
        string value = hex is null ? "null" : $"\"{hex}\"";
        using StringContent body = new($"{{\"hex\":{value}}}", null, "application/json");
        using HttpResponseMessage response = await http.PostAsync("/blocks/", body);
        using JsonDocument answer = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        return (response.StatusCode, answer.RootElement.TryGetProperty("detail", out JsonElement d) ? $"{d}" : null);
    }
}
