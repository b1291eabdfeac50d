using Blockchain.WebUi.Export;

namespace Blockchain.WebTests.Pages;

public sealed class StandalonePageTests
{
    [Fact]
    public void A_standalone_page_has_its_trace_and_its_scripts() =>
        StandalonePage.OfTrace("A race", ["{}"]).Should().ContainAll("A race", "data:text/javascript", "data:text/css");
}
