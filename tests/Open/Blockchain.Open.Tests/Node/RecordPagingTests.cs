using Blockchain.Open.Applications.Records;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Messages;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Tests.Node.Peers;
using Blockchain.Records;
using Blockchain.Tests;
using Record = Blockchain.Records.Record;

namespace Blockchain.Open.Tests.Node;

/// <summary>Listing records while the chain changes. Each letter stands for a record.</summary>
public sealed class RecordPagingTests : IDisposable
{
    private static readonly BlockHash Network = Genesis.Of(HostedNode.Easy).Hash;
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("xabc")]
    [InlineData("xbc")]
    [InlineData("x")]
    public async Task A_reorganization_between_pages_yields_the_new_branch(string winner)
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        using HostilePeer peer = await HostilePeer.ConnectAsync(node);
        await MineAsync(node, "abc");
        Block fork = BlockMaker.Make(Network, 1, [.. winner.Select(Sign)]);

        List<Record>? records = await RecordPager.ReadAsync(async from =>
        {
            if (from > 0 && await node.HeightAsync() == 1)
            {
                await peer.SayAsync(new NodeMessage.BlockBody(fork));
                await peer.SayAsync(new NodeMessage.BlockBody(BlockMaker.Make(fork.Hash, 2, [])));
                await node.UntilHeightAsync(2);
            }

            return await node.Api.GetRecordsAsync(from, 2, default);
        });

        Letters(records!).Should().Be(winner);
        Letters(await RecordListing.ReadAsync(node.Api, default)).Should().Be(winner);
    }

    [Fact]
    public async Task A_growing_chain_causes_no_restart()
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        await MineAsync(node, "abc");
        List<int> offsets = [];

        List<Record>? records = await RecordPager.ReadAsync(async from =>
        {
            await MineAsync(node, $"{(char)('d' + offsets.Count)}");
            offsets.Add(from);
            return await node.Api.GetRecordsAsync(from, 2, default);
        });

        Letters(records!).Should().Be("abcdef");
        offsets.Count(from => from == 0).Should().Be(1);
    }

    [Fact]
    public async Task An_empty_page_at_the_end_links_to_the_last_record()
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        await MineAsync(node, "a");
        string block = $"{await node.TipAsync()}";
        await MineAsync(node, string.Empty);

        (await node.Api.GetRecordsAsync(1, 2, default))
            .Should().BeEquivalentTo(new { PreviousBlock = block, LastBlock = block });
    }

    [Fact]
    public async Task Pages_that_never_link_end_the_listing() =>
        (await RecordPager.ReadAsync(_ => Task.FromResult(new RecordPage([], 1) { LastBlock = "a" })))
            .Should().BeNull();

    [Fact]
    public Task A_node_that_does_not_link_its_pages_is_refused() => FluentActions
        .Awaiting(() => RecordPager.ReadAsync(_ => Task.FromResult(new RecordPage([], 1))))
        .Should().ThrowAsync<HttpRequestException>().WithMessage("*Upgrade it");

    private static async Task MineAsync(HostedNode node, string letters)
    {
        Block block = BlockMaker.Make(await node.TipAsync(), await node.HeightAsync() + 1, [.. letters.Select(Sign)]);
        (await node.Host.Service.SubmitAsync(block, default)).Should().Be(BlockRefusal.None);
    }

    private static Transaction Sign(char letter)
    {
        Transaction.Record record = new(0, $"{letter}", Ed25519.Platform.DeriveKey(Sample.Seed(1)), default);
        return record.WithSignature(Ed25519.Platform.Sign(Sample.Seed(1), record.SignedBytes(Network)));
    }

    private static string Letters(IEnumerable<Record> records) => string.Concat(records.Select(each => each.Data));
}
