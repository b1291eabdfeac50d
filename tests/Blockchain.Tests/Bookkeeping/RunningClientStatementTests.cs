using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Mandates;

namespace Blockchain.Tests.Bookkeeping;

public sealed class RunningClientStatementTests
{
    [Fact]
    public async Task A_running_client_links_corrections_and_shows_display_names()
    {
        await using Club club = await Club.StartAsync("ann");
        long? block = ((BookingDto)(await club.Site.AdminAsync("deposit", "ann", "1000")).Json).Block;
        await club.RunAsync("ann", $"refund {block} 900; display-name Ann Müller");

        (await club.RunAsync("ann", "statement")).Should()
            .Match($"*Statement of ann (Ann Müller)*CORRECTION *deposit in block {block} *-900.00*");
        (await club.RunAsync("ann", "balance all --at 9999")).Should().Match("*ann *110.00 *Ann Müller*");
    }
}
