using Blockchain.Client.Hosting;

namespace Blockchain.Tests.Client;

public sealed class ApiReferenceTests
{
    [Fact]
    public async Task A_mistyped_document_does_not_change_the_page_for_later_visitors()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await using ClientHost alice = await ClientHost.StartAsync(network.Options("alice"), null, default);
        using HttpClient http = new() { BaseAddress = alice.Address };

        await http.GetStringAsync("/scalar/v2");

        (await http.GetStringAsync("/scalar/")).Should().Contain("openapi/v1.json");
    }
}
