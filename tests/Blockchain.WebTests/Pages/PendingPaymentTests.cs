using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Processes;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

[Collection(BrowserTests.Name)]
public sealed class PendingPaymentTests(Chromium browser)
{
    [BrowserTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Payments_that_wait_for_the_bank_leave_the_page_connected_and_are_reported_later(bool isPaid)
    {
        TaskCompletionSource<string> outcome = new();
        FakeProcesses own = new()
        {
            Outcome = outcome.Task,
            All = [.. Enumerable.Range(1, 8).Select(id => new OwnProcess($"client-{id}", id, ProcessState.Running))],
        };
        await using Site site = await Site.StartAsync(new UiOptions { Own = own });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"));

        await tab.Page.GetByText("All pay at once").ClickAsync();

        await Assertions.Expect(tab.Page.Locator("#notice")).ToBeEmptyAsync();
        await tab.Page.RunAndWaitForResponseAsync(() => Task.CompletedTask, "**/api/about");
        own.Asked.Should().HaveCount(8, "a browser has only six connections to wait on");
        if (isPaid)
        {
            outcome.SetResult("It is over.");
        }
        else
        {
            outcome.SetException(new OwnProcessException("It is over.", new IOException()));
        }

        await Assertions.Expect(tab.Page.Locator(isPaid ? "#notice:not(.bad)" : "#notice.bad"))
            .ToHaveTextAsync("It is over.");
        (await tab.Page.InnerTextAsync("#lost")).Should().BeEmpty();
    }
}
