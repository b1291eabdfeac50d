using Blockchain.Tests;
using Blockchain.Web;
using Blockchain.WebTests.Support;

namespace Blockchain.WebTests.Lectures;

public sealed class ReleasedUrlTests
{
    [Fact]
    public async Task A_lecture_file_is_still_served_at_its_released_url()
    {
        await using Site site = await Site.StartAsync(new UiOptions());

        foreach (string name in new[] { "class.css", "class.js", "join.js", "lobby.js", "race.js" })
        {
            using HttpResponseMessage response = await site.Http.GetAsync($"/{name}");

            // A module's imports are relative to the URL that finally serves it.
            response.RequestMessage!.RequestUri!.AbsolutePath.Should().Be($"/lecture/{name}");
            (await response.Content.ReadAsStringAsync()).Should().Be(
                await File.ReadAllTextAsync(Repository.PathOf("src", "Blockchain.Web", "wwwroot", "lecture", name)));
        }
    }
}
