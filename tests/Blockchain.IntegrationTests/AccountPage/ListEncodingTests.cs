using System.Text;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

[Collection(BrowserTests.Name)]
public sealed class ListEncodingTests(Chromium browser)
{
    private const string Dues = "from,amount,key,memo\nmaria,1,m-1,<b>Příspěvek</b>\n";

    [BrowserFact]
    public async Task Only_a_list_that_is_not_Unicode_needs_its_encoding_which_is_shown_and_remembered()
    {
        await using Club club = await Club.StartAsync();
        await using Visit page = await Visit.AsAsync(browser, club, "club");
        byte[] czech = CodePagesEncodingProvider.Instance.GetEncoding(1250)!.GetBytes(Dues);
        ILocator menu = page.Page.GetByLabel("Encoding");
        await page.GoAsync("Lists", "Lists");

        await CheckAsync(czech, "Choose the file's encoding above");
        (await menu.InputValueAsync()).Should().BeEmpty();
        await menu.SelectOptionAsync("Western European (Windows)");
        await page.SeeAsync("maria,1,m-1,<b>Pøíspìvek</b>");
        await page.PressAsync("Check the list");
        await page.SeeAsync("1 row: 1 ready.");
        await menu.SelectOptionAsync("Central European (Windows)");
        await page.SeeAsync("maria,1,m-1,<b>Příspěvek</b>");
        (await page.Page.GetByText("Collect 1.00").CountAsync()).Should().Be(0, "that review had the wrong memo");
        await page.CheckAsync("list-encoding");
        await page.PressAsync("Check the list");
        await page.PressAsync("Collect 1.00");
        await page.SeeAsync("1 row: 1 paid.");
        (await club.MemosOfAsync("club")).Should().Equal("<b>Příspěvek</b>");

        foreach ((byte[] file, string result) in new[]
        {
            (Encoding.UTF8.GetBytes(Dues), "1 paid earlier"), ([.. "PK\u0003\u0004"u8, 0xE4], "it is a workbook"),
            (Encoding.Unicode.GetBytes('\ufeff' + Dues), "1 paid earlier"), ([.. "%PDF-"u8, 0xE4], "the PDF format"),
        })
        {
            await CheckAsync(file, result);
            (await menu.CountAsync()).Should().Be(0, result);
        }

        await page.Page.ReloadAsync();
        await CheckAsync(czech, "1 paid earlier");
        await page.SeeAsync("maria,1,m-1,<b>Příspěvek</b>");
        page.ExpectNoErrors();

        async Task CheckAsync(byte[] file, string result)
        {
            await page.SetFileAsync(file);
            await page.PressAsync("Check the list");
            await page.SeeAsync(result);
        }
    }
}
