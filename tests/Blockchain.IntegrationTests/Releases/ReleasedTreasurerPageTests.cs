using Blockchain.IntegrationTests.Support;
using Blockchain.IntegrationTests.Tabs;
using Blockchain.IntegrationTests.Treasurer;
using Blockchain.Tests.Releases;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>The downloads that the treasurer's page of 0.11.0 booked, with keys that depend on their bytes.</summary>
[Collection(BrowserTests.Name)]
public sealed class ReleasedTreasurerPageTests(Chromium browser)
{
    [BrowserTheory]
    [InlineData("utf-8.csv")]
    [InlineData("utf-8-bom.csv")]
    [InlineData("utf-16.csv")]
    [InlineData("windows-1252.csv", "Western European (Windows)")]
    public async Task A_download_is_read_with_the_remembered_choices_and_is_not_booked_again(
        string file, string? encoding = null)
    {
        using TempFolder data = new();
        new Release("0.11.0").Unpack("treasurer.tar.gz", data.Path);
        await using ProcessRunner bank = ProcessRunner.Start(data, "bank", "--json", "--listen", "127.0.0.1:0");
        await bank.WaitForOutputAsync("listening");
        await using ProcessRunner server =
            ProcessRunner.Start(data, "treasurer", "--web", $"127.0.0.1:{Ports.Free()}", "--no-browser");
        await using Phone page = new(browser);
        await page.OpenAsync((await server.WaitForOutputAsync("page: ")).Split(' ')[^1]);
        await page.PressAsync("Book a download");

        await page.Page.GetByLabel("CSV file").SetInputFilesAsync(data.Sub(file));
        await (encoding is null ? Task.CompletedTask : page.SelectAsync(("Encoding", encoding)));
        await page.PressAsync("Check the file");

        await page.SeeAsync("6 rows: 1 to withdraw, 1 left out, 4 deposited before.");
        (await page.Page.InnerTextAsync("main")).Should().ContainAll("Änne Müller", "45 € Beitrag");
        page.ExpectNoErrors();
    }
}
