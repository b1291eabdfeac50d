using Blockchain.Infrastructure.Http;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.AspNetCore.Builder;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Lectures;

[Collection(BrowserTests.Name)]
public sealed class LivePageTests(Chromium browser)
{
    [BrowserFact]
    public async Task A_students_line_shows_the_delay_and_goes_when_the_student_is_removed()
    {
        Student[] students = [new(2, "client-2", true, false, 0), new(3, "client-3", true, false, 0)];
        await using FakeServer classroom = await FakeServer.StartAsync(
            ClassJson.Default, app => app.MapPost(ClassRoutes.Plan, () => new ClassRoster(true, 0, students)));
        await using FakeBank bank = await FakeBank.StartAsync();
        bank.Followers = [new MemberDto(2, ""), new MemberDto(3, "")];
        await using Site site = await Site.StartAsync(
            new UiOptions { Bank = bank.Address, Lecture = new(3, () => classroom.Address, null) });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"), 1280, 720);
        ILocator line = tab.Page.Locator(".now [data-process='2']");
        await line.WaitForAsync();

        students[0] = students[0] with { DelayMs = 500 };
        await Assertions.Expect(line).ToContainTextAsync("delay 0.5 s");
        students[0] = students[0] with { DelayMs = 0 };
        await Assertions.Expect(line).Not.ToContainTextAsync("delay");
        students[0] = students[0] with { IsRemoved = true };

        await Assertions.Expect(tab.Page.Locator("[data-process='2']")).ToHaveCountAsync(0);
        await Assertions.Expect(tab.Page.Locator(".heads [data-process='3']")).ToHaveCountAsync(1);
        await Assertions.Expect(tab.Page.Locator(".roster")).ToBeHiddenAsync();
        tab.Complaints.Should().BeEmpty();
    }
}
