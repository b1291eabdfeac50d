using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Node;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>A smoke test of the native program's pages. Blockchain.WebTests checks their details in process.</summary>
[Collection(BrowserTests.Name)]
public sealed class NativePageTests(Chromium browser)
{
    [NativeBrowserFact]
    public async Task Every_page_shows_its_data()
    {
        using TempFolder data = new();
        string bankUrl = $"http://127.0.0.1:{Ports.Free()}";
        await using ProcessRunner bank = ProcessRunner.Start(data, "bank", "--listen", new Uri(bankUrl).Authority);
        await InProcess.RunAsync(data, "client", "--bank", bankUrl, "--name", "bob", "-c", "balance");
        await InProcess.RunAsync(data, "client", "--bank", bankUrl, "--name", "ann", "-c", "t bob 1.25");
        await using NodeProcess node = await NodeProcess.StartAsync(data, "miner", NodeProcess.Mining(1, 500));
        await node.UntilHeightAsync(1);
        await using ProcessRunner ui = ProcessRunner.Start(
            data, "ui", "--bank", bankUrl, "--node", node.Url, "--listen", "127.0.0.1:0", "--no-browser");
        Uri home = new(Regex.Match(await ui.WaitForOutputAsync("#key="), @"http\S+").Value);
        (Uri Page, string Selector)[] pages =
        [
            (PageOf("accounts"), "text=11.25"),
            (PageOf("chain"), "text=1.25"),
            (PageOf("worlds?lesson=tie"), ".diagram .turn"),
            (PageOf("worlds?seed=17"), ".diagram .turn"),
            (PageOf("work"), ".mined"),
            (PageOf("work?block=1"), "text=previous block"),
            (new Uri($"{bankUrl}/scalar"), "text=LedgerEndpoints"),
        ];

        foreach ((Uri page, string selector) in pages)
        {
            await using Tab tab = await browser.OpenAsync(page);
            await tab.Page.Locator(selector).First.WaitForAsync(new() { State = WaitForSelectorState.Attached });
            tab.Complaints.Where(complaint => complaint.StartsWith("error")).Should().BeEmpty(page.PathAndQuery);
        }

        Uri PageOf(string page) => new(home, page + home.Fragment);
    }

    private sealed class NativeBrowserFactAttribute : FactAttribute
    {
        public NativeBrowserFactAttribute() => Skip = new NativeFactAttribute().Skip ?? Chromium.WhyNot;
    }
}
