using System.Collections.Concurrent;
using Blockchain.Infrastructure.Http;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Lectures;
using Microsoft.AspNetCore.Builder;

namespace Blockchain.WebTests.Lectures;

[Collection(BrowserTests.Name)]
public sealed class VotePageTests(Chromium browser)
{
    [BrowserFact]
    public async Task A_vote_ends_when_its_own_window_leaves_and_not_when_another_opens()
    {
        await using FakeServer bank = await FakeServer.StartAsync(
            ClassJson.Default, app => app.MapPost(ClassRoutes.Plan, () => new ClassRoster(IsOpen: true, 0, [])));
        await using Site site = await Site.StartAsync(new UiOptions { Lecture = new(3, () => bank.Address, null) });
        await using Tab first = await browser.OpenAsync(site.PageOf("/worlds?lesson=asleep"));
        await first.Page.GetByText("0 answers").WaitForAsync();
        VoteDto? asked = await ReadVoteAsync();

        await using Tab second = await browser.OpenAsync(site.PageOf("/api/lessons"));
        ConcurrentQueue<string> requests = [];
        second.Page.Request += (_, request) => requests.Enqueue(request.Url);
        await second.Page.GotoAsync($"{site.PageOf("/")}");
        await second.Page.Locator("#story h1").WaitForAsync();
        (await ReadVoteAsync()).Should().BeEquivalentTo(asked);
        await second.Page.Locator("nav").GetByText("Lessons").ClickAsync();
        await second.Page.GetByText("The room has another question.").WaitForAsync();
        await second.Page.GetByText("The one with the lower client ID.").ClickAsync();
        (await ReadVoteAsync()).Should().BeEquivalentTo(asked);

        await first.Page.RunAndWaitForResponseAsync(
            () => first.Page.Locator("nav").GetByText("Live").ClickAsync(), "**/vote/withdraw");
        (await ReadVoteAsync()).Should().BeNull();
        requests.Should().NotContainMatch("*/vote/*");

        async Task<VoteDto?> ReadVoteAsync() => (await site.GetAsync<LectureDto>("/api/class"))!.Vote;
    }

    [BrowserFact]
    public async Task An_edit_takes_the_lessons_question_off_the_phones()
    {
        await using FakeServer bank = await FakeServer.StartAsync(
            ClassJson.Default, app => app.MapPost(ClassRoutes.Plan, () => new ClassRoster(IsOpen: true, 0, [])));
        await using Site site = await Site.StartAsync(new UiOptions { Lecture = new(3, () => bank.Address, null) });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=tie"));
        await tab.Page.GetByText("0 answers").WaitForAsync();
        await tab.Page.GetByText("Edit this scenario").ClickAsync();

        await tab.Page.RunAndWaitForResponseAsync(
            () => tab.Page.GetByText("Drop message").ClickAsync(), "**/vote/withdraw");

        (await site.GetAsync<LectureDto>("/api/class"))!.Vote.Should().BeNull();
    }

    [BrowserTheory]
    [InlineData(true, "null", "")]
    [InlineData(false, "null", "The vote closed before your answer arrived.")]
    [InlineData(false, "{ ...vote, id: 2 }", "The vote closed before your answer arrived.")]
    public async Task A_phone_says_when_its_answer_came_too_late(bool isCounted, string next, string expected)
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));
        await tab.Page.RouteAsync("**/page/answer", route => route.FulfillAsync(new() { Status = 204 }));

        string said = await tab.Page.EvaluateAsync<string>($$"""
            async isCounted => {
                const { lecture } = await import("/member/class.js");
                const { classScreen } = await import("/member/class-screen.js");
                const vote = { id: 1, question: { text: "Who?", choices: ["a", "b"] }, choice: null };
                const show = vote => new Promise(drawn => lecture.state = {
                    lock: { queue: [], members: [] }, waitingFor: [], get vote() { drawn(); return vote; },
                });
                document.body.replaceChildren(classScreen({ name: "dana" }).element);
                await show(vote);
                document.querySelector(".ballot button").click();
                await show({ ...vote, choice: 0, isCounted });
                await show({{next}});
                return document.querySelector("[role=alert]").textContent;
            }
            """, isCounted);

        said.Should().Be(expected);
    }

    [BrowserFact]
    public async Task A_phone_names_its_block_only_with_its_place()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        string[] news = await tab.Page.EvaluateAsync<string[]>("""
            async () => {
                const { lecture } = await import("/member/class.js");
                const { classScreen } = await import("/member/class-screen.js");
                const news = [];
                for (const place of [0, 1]) {
                    lecture.state = {
                        lock: { queue: [], members: [] }, waitingFor: [], result: "Paid, in block 22.",
                        race: { notice: { isEntrant: true, place, finished: 2 }, localStartMs: 0, hasEntered: true },
                    };
                    document.body.replaceChildren(classScreen({ name: "dana" }).element);
                    await new Promise(resolve => setTimeout(resolve));
                    news.push(document.querySelector("#news").textContent.trim());
                }
                return news;
            }
            """);

        news.Should().Equal("Your place is not announced yet. Paid.", "You finished 1st of 2. Paid, in block 22.");
    }
}
