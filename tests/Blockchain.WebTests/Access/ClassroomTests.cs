using System.Net;
using Blockchain.Web;
using Blockchain.WebTests.Support;

namespace Blockchain.WebTests.Access;

[Collection(BrowserTests.Name)]
public sealed class ClassroomTests(Chromium browser)
{
    private static readonly UiOptions Shared = new() { Classroom = new IPEndPoint(IPAddress.Loopback, 0) };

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
