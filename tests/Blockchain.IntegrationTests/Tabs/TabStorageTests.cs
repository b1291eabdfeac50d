using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>The browser's limits on a tab's storage.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabStorageTests(Chromium browser) : IAsyncLifetime
{
    private readonly Phone _bob = new(browser);
    private WebBank _bank = null!;

    public async ValueTask InitializeAsync() => _bank = await WebBank.CreateAsync();

    public async ValueTask DisposeAsync()
    {
        await _bob.DisposeAsync();
        await _bank.DisposeAsync();
    }

    [TabFact]
    public async Task Snapshots_leave_a_small_quota_to_the_chain_over_plain_HTTP()
    {
        await _bob.OpenAsync($"{new Uri(new Uri(_bank.Link), "/client.json")}");
        await (await _bob.DevToolsAsync()).SendAsync(
            "Storage.overrideQuotaForOrigin", new() { ["origin"] = _bob.Origin, ["quotaSize"] = 2_500_000 });

        // The bytes are random, because the browser compresses what it stores.
        string[] stored = await _bob.Page.EvaluateAsync<string[]>("""
            async () => {
                const { Store } = await import("/tab/store.js");
                const store = await Store.open("bank", () => {});
                const write = (count, key) => store.write(new Map(Array.from(
                    { length: count }, (_, index) => [key(index), crypto.getRandomValues(new Uint8Array(32768))])));
                await store.take();
                await write(30, index => `0:/data/${index}/snapshot`);
                await write(55, index => `${index * 32768}:/data/0/chain.log`);
                return [...await store.take()].map(([path, { size }]) => `${path} ${size / 32768}`);
            }
            """);

        stored.Should().Equal("/data/0/chain.log 55");
    }

    [TabFact]
    public async Task The_warning_about_storage_depends_on_whether_the_browser_makes_it_persistent()
    {
        await _bob.JoinAsync(_bank, "bob");
        (await _bob.Page.InnerTextAsync("main")).Should().Contain("seven days in which you do not tap or click");
        await _bob.CheckAsync("tab-storage-warning");

        await _bob.Page.AddInitScriptAsync("navigator.storage = { persist: async () => true };");
        await _bob.Page.ReloadAsync();
        await _bob.GoAsync("Settings", "Settings");

        await _bob.SeeAsync("has agreed to keep your key");
        (await _bob.Page.InnerTextAsync("main")).Should().NotContain("seven days");
    }
}
