using System.Net;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Access;

[Collection(BrowserTests.Name)]
public sealed class ClassroomTests(Chromium browser)
{
    private static readonly UiOptions Shared = new() { Classroom = new IPEndPoint(IPAddress.Loopback, 0) };

    private static readonly JoinCode Code =
        new("http://bank.example/#secret", """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"/>""");

    [Fact]
    public async Task The_classroom_needs_its_key_and_can_neither_act_nor_reveal_the_invitation()
    {
        FakeProcesses own = new();
        await using Site site = await Site.StartAsync(
            Shared with { Own = own, Bank = new Uri("http://127.0.0.1:1/#secret") });
        using HttpClient student = new() { BaseAddress = site.Classroom };
        student.DefaultRequestHeaders.Add("X-Blockchain-Key", site.Key);

        foreach (string path in new[] { "/", "/api/ledger", "/api/feed", $"/{site.Key}/api/steps" })
        {
            (await student.GetAsync(path)).StatusCode.Should().Be(HttpStatusCode.Forbidden, path);
        }

        foreach (string action in new[] { "pay", "kill", "pause", "resume", "start" })
        {
            (await student.PostAsync($"api/processes/client-1/{action}", null)).StatusCode
                .Should().Be(HttpStatusCode.NotFound, action);
        }

        (await site.PostAsync("/api/processes/client-1/kill", "{}", key: site.Classroom!.AbsolutePath.Trim('/')))
            .StatusCode.Should().Be(HttpStatusCode.Forbidden);
        own.Asked.Should().BeEmpty();
        (await student.GetStringAsync("api/about")).Should().Contain("\"hasOwn\":false").And.NotContain("secret");
        (await student.GetAsync("api/join")).StatusCode.Should().Be(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_link_to_join_needs_a_key_on_both_servers()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(Shared with { Bank = bank.Address, FindJoinCode = () => Code });
        using HttpClient student = new() { BaseAddress = site.Classroom };

        (await site.Http.GetAsync("/api/join")).StatusCode.Should().Be(HttpStatusCode.Forbidden);
        (await student.GetAsync("/api/join")).StatusCode.Should().Be(HttpStatusCode.Forbidden);
        (await student.GetStringAsync("api/join")).Should().ContainAll(Code.Url, $"{site.Classroom}");
    }

    [BrowserFact]
    public async Task The_projector_shows_a_large_code_until_it_is_put_away()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(Shared with { Bank = bank.Address, FindJoinCode = () => Code });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"), 1280, 720);
        ILocator link = tab.Page.GetByText(Code.Url);

        await link.WaitForAsync();
        (await tab.Page.InnerTextAsync(".invitation")).Should().NotContain("127.0.0.1", "the link has another host");
        (await tab.Page.GetByAltText("QR code").BoundingBoxAsync())!.Width.Should().BeGreaterThan(600);
        await tab.Page.Keyboard.PressAsync("j");
        await link.WaitForAsync(new() { State = WaitForSelectorState.Hidden });
        await tab.Page.Locator("nav").GetByText("Chain").ClickAsync();
        await tab.Page.Locator(".chain-table").WaitForAsync();
        (await link.IsVisibleAsync()).Should().BeFalse();
        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Join" }).ClickAsync();
        await link.WaitForAsync();

        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task An_open_page_takes_the_key_of_a_URL_that_is_pasted_into_it()
    {
        await using Site site = await Site.StartAsync(Shared with { FindJoinCode = () => Code });
        await using Tab tab = await browser.OpenAsync(new Uri(site.Origin));
        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Join" }).WaitForAsync();

        await tab.Page.GotoAsync($"{site.PageOf("/")}");

        await tab.Page.GetByText(Code.Url).WaitForAsync();
    }

    [BrowserFact]
    public async Task A_student_can_follow_links_between_pages()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(Shared with { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(new Uri(site.Classroom!.ToString().TrimEnd('/')));

        await tab.Page.GetByText("No clients are connected.").WaitForAsync();
        await tab.Page.Locator("nav").GetByText("Chain").ClickAsync();
        await tab.Page.Locator(".chain-table").WaitForAsync();

        tab.Complaints.Should().BeEmpty();
    }
}
