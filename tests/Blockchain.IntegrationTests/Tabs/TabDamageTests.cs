using System.Net;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Links;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>A tab's link has checksums, so damage in either direction only makes it reconnect.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabDamageTests(Chromium browser)
{
    private const int Hello = 16;
    private const int Apply = 18;
    private const int Durable = 35;
    private const int Signed = 36;

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_tab_pays_once_over_a_link_that_damages_messages()
    {
        using DamagingProxy proxy = new(seed: 1);
        int port = Ports.Free();
        int front = proxy.Before(new Uri($"http://127.0.0.1:{port}")).Port;
        await using WebBank bank = await WebBank.CreateAsync("--web-url", $"http://class.test:{front}");
        await using CutProxy hop = new(new(IPAddress.Loopback, port), new(IPAddress.Loopback, bank.WebPort), seed: 1);
        await using Phone bob = new(browser);
        proxy.Plan(Hello, Signed);
        await bob.JoinAsync(bank, "bob");
        await bob.GoAsync("Overview", "bob");
        await bob.SeeAsync("Up to date.");

        proxy.Plan(Apply, Durable);
        await bob.PayAliceAsync("first");
        await bob.PayAliceAsync("second");

        proxy.Planned.Should().BeEmpty();
        (await bank.MemosAsync()).Should().Equal("first", "second");
        string log = await File.ReadAllTextAsync(bank.Office.Sub("bank", "bank.log"));
        log.Should().Contain("ended: a message was damaged in transit");
    }
}
