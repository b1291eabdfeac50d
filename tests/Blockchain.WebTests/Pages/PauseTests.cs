using System.Net;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;

namespace Blockchain.WebTests.Pages;

public sealed class PauseTests
{
    [Theory]
    [InlineData("pause", true)]
    [InlineData("pause", false)]
    [InlineData("resume", true)]
    [InlineData("resume", false)]
    public async Task Pause_and_resume_reach_a_process_only_where_they_work(string verb, bool canPause)
    {
        FakeProcesses own = new() { CanPause = canPause };
        await using Site site = await Site.StartAsync(new UiOptions { Own = own });

        HttpResponseMessage answer = await site.PostAsync($"/api/processes/client-1/{verb}", "{}");

        answer.StatusCode.Should().Be(canPause ? HttpStatusCode.NoContent : HttpStatusCode.BadRequest);
        own.Asked.Should().Equal(canPause ? [$"{verb} client-1"] : []);
    }
}
