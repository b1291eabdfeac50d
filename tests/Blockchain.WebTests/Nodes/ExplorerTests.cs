using Blockchain.Open.Node.Http;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;

namespace Blockchain.WebTests.Nodes;

[Collection(BrowserTests.Name)]
public sealed class ExplorerTests(Chromium browser)
{
    private static readonly NodeBlockDto[] Chain = [FakeNode.Block("000000abcdef", 0, null, "0x1")];

    [BrowserFact]
    public async Task Short_IDs_find_their_pages_and_a_payment_shows_its_change_apart()
    {
        await using FakeNode node = await FakeNode.StartAsync("0x1", Chain);
        node.OldBlocks = [FakeNode.Block("d5", 0, null, "0x1")];
        node.Pending = [Payment("1234567890123456", "0x2"), Payment("12345678ffffffff", "0x1")];
        await using Site site = await Site.StartAsync(new UiOptions { Node = node.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/work"));
        await tab.Page.GetByText("1 node, one chain").WaitForAsync();

        await FindAsync(tab, "1234567890123456", "Payment of 3.00");
        await tab.Page.GetByText("46.99 (change)").WaitForAsync();
        await FindAsync(tab, "12345678ffffffff", "Payment of 49.99");
        await FindAsync(tab, "..abcdef00000000", "Block 0");
        await FindAsync(tab, "1234567890123456…", "Payment of 3.00");
        await FindAsync(tab, "12345678", "More than one ID");
        await FindAsync(tab, "fedcba9876543210", "No ID in the latest");

        // The ID is expanded, although this node then denies having the transaction.
        await FindAsync(tab, "d511111111111111", "neither in the mempool nor in a block");
    }

    [BrowserFact]
    public async Task The_rich_list_and_a_tally_show_names_as_text()
    {
        await using FakeNode node = await FakeNode.StartAsync("0x1", Chain);
        node.Election = new ElectionDto("<i>a/b", [], 5, 2, 1, [new TallyDto("<b>red</b>", 2)], null, 9);
        await using Site site = await Site.StartAsync(new UiOptions { Node = node.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/work"));

        await tab.Page.GetByText("Rich list and elections").ClickAsync();
        await tab.Page.GetByText("1.00000001").WaitForAsync();
        await tab.Page.GetByText("<i>a/b").ClickAsync();

        await tab.Page.GetByText("2 ballots up to block 9, and 1 in the mempool.").WaitForAsync();
        (await tab.Page.Locator("#page td").AllInnerTextsAsync()).Should().Equal("<b>red</b>", "2");
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_node_with_two_addresses_is_shown_once()
    {
        await using FakeNode alias = await FakeNode.StartAsync("0x1", Chain);
        await using FakeNode last = await FakeNode.StartAsync("0x3", Chain);
        await using FakeNode peer = await FakeNode.StartAsync("0x2", Chain, last.Address);
        await using FakeNode node = await FakeNode.StartAsync("0x1", Chain, alias.Address, peer.Address);
        await using Site site = await Site.StartAsync(new UiOptions { Node = node.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/work"));

        await tab.Page.GetByText("3 nodes, one chain").WaitForAsync();

        alias.IsWatched.Should().BeFalse();
    }

    [BrowserFact]
    public async Task Blocks_dated_in_the_future_show_a_fork_at_once()
    {
        await using FakeNode peer = await FakeNode.StartAsync("0x2", [.. Chain, Ahead("b1")]);
        await using FakeNode node = await FakeNode.StartAsync("0x1", [.. Chain, Ahead("c1")], peer.Address);
        await using Site site = await Site.StartAsync(new UiOptions { Node = node.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/work"));

        await tab.Page.GetByText("The chain has forked.").WaitForAsync();
        await tab.Page.GetByLabel("block 1 of node 1").Nth(1).WaitForAsync();
        await tab.Page.GetByText("genesis block").WaitForAsync();
        tab.Complaints.Should().BeEmpty();

        static NodeBlockDto Ahead(string name)
        {
            NodeBlockDto block = FakeNode.Block(name, 1, Chain[0], "0x1");
            return block with { Header = block.Header with { Time = block.Header.Time + 3_600 } };
        }
    }

    [BrowserFact]
    public async Task The_headline_claims_agreement_only_for_nodes_whose_tips_are_known()
    {
        await using FakeNode node = await FakeNode.StartAsync("0x1", Chain);
        await using Site site = await Site.StartAsync(new UiOptions { Node = node.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/work"));

        string[] headlines = await tab.Page.EvaluateAsync<string[]>("""
            async () => {
                const network = new (await import("/network.js")).Network();
                const { NodesPlayer } = await import("/nodes.js");
                const heads = [];
                const look = () => new NodesPlayer(document.createElement("div"), network,
                    { last: () => 1, onMoment: story => heads.push(story.head.join("")) }).close();
                const add = (event, n, fields) => network.add({ event, n, t: 0, ...fields });
                const mine = (n, height) => ["mined", "block"].forEach(event =>
                    add(event, n, { height, hash: `${n}/${height}`, previous: `${n}/${height - 1}` }));
                mine(1, 1); add("hello", 2); look();
                mine(2, 1); look();
                for (let height = 2; height < 700; height++) mine(1, height);
                look();
                add("down", 2); look();
                add("down", 1); look();
                return heads;
            }
            """);

        headlines.Should().Equal(
            "No blocks from node 2 yet.", "The chain has forked.", "The nodes briefly disagree.",
            "All reachable nodes agree.", "No node is reachable.");
    }

    private static TransactionDto Payment(string id, string payee) => new(id.PadRight(64, '2'), "payment", 100)
    {
        Inputs = [new InputDto(new string('3', 64), 0, "0x1", "key", "signature")],
        Outputs = [new OutputDto(payee, 3), new OutputDto("0x1", 46.99m)],
        Value = 49.99m,
        Fee = 0.01m,
    };

    private static async Task FindAsync(Tab tab, string text, string expected)
    {
        await tab.Page.Locator("input[name=what]").FillAsync(text);
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.Page.Locator("#story").GetByText(expected).WaitForAsync();
    }
}
