using Blockchain.Open.Node.Http;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;

namespace Blockchain.WebTests.Nodes;

[Collection(BrowserTests.Name)]
public sealed class LostBlockTests(Chromium browser)
{
    [BrowserFact]
    public async Task A_block_that_has_lost_keeps_its_page_and_says_which_block_has_its_place()
    {
        NodeBlockDto genesis = FakeNode.Block("a0", 0, null, "0x1");
        NodeBlockDto lost = FakeNode.Block("b1", 1, genesis, "0x1");
        NodeBlockDto better = FakeNode.Block("c1", 1, genesis, "0x2");
        NodeBlockDto best = FakeNode.Block("c2", 2, better, "0x2");
        await using FakeNode second = await FakeNode.StartAsync("0x2", [genesis, better, best]);
        await using FakeNode first = await FakeNode.StartAsync("0x1", [genesis, lost], second.Address);
        await using Site site = await Site.StartAsync(new UiOptions { Node = first.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/work"));
        await tab.Page.GetByText("2 nodes, 2 chains").WaitForAsync();

        first.Take([genesis, better, best]);

        await tab.Page.GetByText("replacing 1 block with 2").WaitForAsync();
        await tab.Page.GetByText("2 nodes, one chain").WaitForAsync();
        await tab.Page.GetByLabel("block 1 of node 1, stale").ClickAsync();
        await tab.Page.GetByText("This block is stale.").WaitForAsync();
        await tab.Page.GetByTitle(better.Header.Hash).First.ClickAsync();
        await tab.Page.GetByText("It is on the chain, with 2 confirmations.").WaitForAsync();
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task Blocks_that_no_node_ever_followed_are_in_the_tree_and_have_a_page()
    {
        NodeBlockDto genesis = FakeNode.Block("a0", 0, null, "0x1");
        NodeBlockDto first = FakeNode.Block("a1", 1, genesis, "0x1");
        NodeBlockDto before = FakeNode.Block("b1", 1, genesis, "0x2");
        NodeBlockDto last = FakeNode.Block("b2", 2, before, "0x2");
        await using FakeNode node = await FakeNode.StartAsync(
            "0x1", [genesis, first, FakeNode.Block("a2", 2, first, "0x1")]);
        await using Site site = await Site.StartAsync(new UiOptions { Node = node.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/work"));
        await tab.Page.GetByText("1 node, one chain").WaitForAsync();

        node.See(before, last);

        await tab.Page.Locator(".mined.lost").Nth(1).WaitForAsync();
        await tab.Page.GetByText("a competing block 2").ClickAsync();
        await tab.Page.GetByText("This block is stale.").WaitForAsync();
        tab.Complaints.Should().BeEmpty();
    }
}
