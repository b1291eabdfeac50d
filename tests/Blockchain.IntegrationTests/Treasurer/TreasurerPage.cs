using System.Text;
using Blockchain.IntegrationTests.AccountPage;

namespace Blockchain.IntegrationTests.Treasurer;

/// <summary>The steps of the treasurer's page.</summary>
internal static class TreasurerPage
{
    public static async Task ChooseFileAsync(this PageDriver page, string csv)
    {
        await page.SetFileAsync(Encoding.UTF8.GetBytes(csv));
        await page.PressAsync("Check the file");
    }

    public static async Task CheckDownloadAsync(this PageDriver page, string csv)
    {
        await page.GoAsync("Money in", "Money in");
        await page.PressAsync("Book a download");
        await page.ChooseFileAsync(csv);
    }

    /// <summary>Chooses an option, by its label or its value, in each of some menus.</summary>
    public static async Task SelectAsync(this PageDriver page, params (string Menu, string Option)[] choices)
    {
        foreach ((string menu, string option) in choices)
        {
            await page.Page.GetByLabel(menu, new() { Exact = true }).SelectOptionAsync(option);
        }
    }

    public static async Task ReviewDepositAsync(
        this PageDriver page, string member, string amount, string date, string memo, string kind = "Cash")
    {
        await page.GoAsync("Money in", "Money in");
        await page.PressAsync("Enter one deposit");
        await page.ChooseAsync(member);
        await page.TypeAsync("Amount", amount);
        await page.Page.GetByLabel(kind).CheckAsync();
        await page.Page.GetByLabel("Day received").FillAsync(date);
        await page.TypeAsync("Memo", memo);
        await page.PressAsync("Review");
        await page.OnAsync("Review this deposit");
    }

    public static async Task OpenMemberAsync(this PageDriver page, string name)
    {
        await page.GoAsync("Members", "Members");
        await page.Page.Locator($"a[href='#/member/{name}']").ClickAsync();
        await page.OnAsync(name);
    }

    public static async Task<string> ReadLinkAsync(this PageDriver page, string name)
    {
        await page.OpenMemberAsync(name);
        await page.PressAsync("Show the link");
        return await page.Page.GetByLabel("Link", new() { Exact = true }).InputValueAsync();
    }
}
