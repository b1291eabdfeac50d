using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

[Collection(TabCollection.Name)]
[Trait("Stage", "tabs")]
public sealed class TabHostingTests(Chromium browser)
{
    [TabFact("nginx")]
    public async Task A_tab_pays_over_HTTPS_through_the_manuals_nginx_configuration()
    {
        int port = Ports.Free();
        await using WebBank bank =
            await WebBank.CreateAsync("--web-url", $"https://bank.test:{port}", "--web-proxy", "127.0.0.1");
        await using ProcessRunner nginx = await Nginx.StartAsync(bank.Office, port, bank.WebPort);
        await using Phone bob = new(browser);

        await bob.JoinAsync(bank, "bob");
        await bob.PayAliceAsync("over https");

        (await bob.Page.InnerTextAsync("body")).Should().NotContain("Not encrypted");
        (await bank.MemosAsync()).Should().Equal("over https");
        bob.ExpectNoErrors();
    }

    [TabFact(Firefox.Program)]
    public async Task A_tab_pays_in_Firefox()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Firefox firefox = new();
        await firefox.OpenAsync(bank.Link);

        await firefox.SubmitAsync("Choose an account name", "bob");
        await firefox.SeeAsync("Your account is ready");
        await firefox.EvaluateAsync("location.hash = '#/algorithm'");
        await firefox.SubmitAsync("Lamport clock", "t alice 1 firefox");
        await firefox.SeeAsync("balance 10.00 -> 9.00");

        (await bank.MemosAsync()).Should().Equal("firefox");
    }
}
