using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>A page that cannot work names the cause.</summary>
[Collection(LightTabCollection.Name)]
[Trait("Stage", "tabs")]
public sealed class TabStartTests(Chromium browser)
{
    [TabFact("nginx")]
    public async Task Behind_an_HTTPS_proxy_the_page_asks_for_web_url()
    {
        int port = Ports.Free();
        await using WebBank bank = await WebBank.CreateAsync("--allow-host", "bank.test");
        await using ProcessRunner nginx = await Nginx.StartAsync(bank.Office, port, bank.WebPort);
        await using Phone phone = new(browser);

        await phone.OpenAsync($"https://bank.test:{port}/");

        await phone.SeeAsync("start the bank with --web-url");
    }

    [TabFact]
    public async Task A_proxy_without_WebSockets_is_named()
    {
        using FaultyNetwork proxy = new();
        await using WebBank bank = await WebBank.CreateAsync("--web-url", $"http://class.test:{proxy.Port}");
        _ = proxy.ForwardAsync(bank.WebPort);
        proxy.Plan("GET /link", FaultyNetwork.Fault.NotFound, times: 1_000);
        await using Phone phone = new(browser);
        await phone.OpenAsync(bank.Link);

        await phone.TypeAsync("Choose an account name", "bob");
        await phone.PressAsync("Open my account");

        await phone.SeeAsync("Any proxy must allow WebSockets");
    }

    [TabFact]
    public async Task A_browser_without_current_WebAssembly_is_told_the_requirements()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        foreach (string defect in (string[])["delete globalThis.WebAssembly", "WebAssembly.validate = () => false"])
        {
            await using Phone phone = new(browser);
            await phone.OpenAsync("about:blank");
            await phone.Page.AddInitScriptAsync(defect);

            await phone.Page.GotoAsync(bank.Link);

            await phone.SeeAsync("iOS 18.4 or later, and Lockdown Mode must be off");
            await phone.Page.WaitForLoadStateAsync(Microsoft.Playwright.LoadState.NetworkIdle);
            phone.Page.Workers.Should().BeEmpty();
            phone.Page.Url.Should().Be(bank.Link, "the link can still be copied to another browser");
        }
    }
}
