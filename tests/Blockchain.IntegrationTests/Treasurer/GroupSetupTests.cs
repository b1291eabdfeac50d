using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.IntegrationTests.Tabs;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Treasurer;

/// <summary>docs/setup.md, and the first section of docs/restore.md.</summary>
[Collection(TabCollection.Name)]
[Trait("Stage", "tabs")]
public sealed class GroupSetupTests(Chromium browser)
{
    private static readonly string[] Names = [.. Enumerable.Range(1, 25).Select(number => $"m{number:00}")];

    [TabFact("caddy")]
    public async Task A_group_of_25_loses_its_server_and_only_the_operator_has_to_act()
    {
        string[] install = GroupServer.CommandsIn("setup.md", "Install");
        string[] start = GroupServer.CommandsIn("setup.md", "Start");
        string[] restore = GroupServer.CommandsIn("restore.md", "Restore the bank");
        (install.Length + start.Length, restore.Length).Should().Be((8, 3));
        int[] ports = [Ports.Free(), Ports.Free(), Ports.Free(), Ports.Free()];
        using TempFolder volume = new();
        await using Phone treasurer = new(browser), first = new(browser), last = new(browser);
        await using (GroupServer lost = new(volume, ports))
        {
            await ImportAsync(treasurer, await lost.RunAsync([.. install, .. start]));
            await PayAsync(treasurer, Names[0], first);
            foreach (string name in Names[1..^1])
            {
                await using Phone phone = new(browser);
                await PayAsync(treasurer, name, phone);
            }

            await PayAsync(treasurer, Names[^1], last);
            await treasurer.ReviewDepositAsync(Names[0], "15", $"{DateTime.UtcNow:yyyy-MM-dd}", "cash");
            await treasurer.ConfirmAsync("Deposited");
            await treasurer.QuitAsync();
            await Task.Delay(TimeSpan.FromMinutes(1));
        }

        await using GroupServer server = new(volume, ports);
        await server.RunAsync([.. install, .. restore]);

        await ReturnAsync(first, ports[0], "34.00");
        await ReturnAsync(last, ports[0], "19.00");
        JsonNode status = JsonNode.Parse(await server.RunAsync("blockchain admin status --json"))!;
        ((string?)status["state"]).Should().Be("serving");
        string address = (await server.RunAsync("blockchain invite")).Split('"')[1];
        string report = await server.RunAsync($"blockchain report {address} --format csv");
        report.Split('\n').Where(row => row.Contains(",19.00")).Should().HaveCount(23);
        report.Should().MatchRegex("club.*,27.00").And.MatchRegex("m01.*,33.00");
    }

    private static async Task ImportAsync(Phone treasurer, string link)
    {
        await treasurer.OpenAsync(link);
        await treasurer.PressAsync("Sign in here");
        await treasurer.OnAsync("Money in");
        await treasurer.GoAsync("Members", "Members");
        await treasurer.PressAsync("Import a sheet");
        await treasurer.ChooseFileAsync($"name,balance\nclub,0\n{string.Concat(Names.Select(name => $"{name},20\n"))}");
        await treasurer.Page.GetByLabel("I have checked the warning").CheckAsync();
        await treasurer.PressAsync("Open 26 accounts");
        await treasurer.SeeAsync("Opened 26 accounts.");
    }

    private static async Task PayAsync(Phone treasurer, string name, Phone phone)
    {
        await phone.OpenAsync(await treasurer.ReadLinkAsync(name));
        await phone.PressAsync("Accept and claim it");
        await phone.OnAsync("Your account is ready");
        await phone.ReviewPaymentAsync("club", "1", "dues");
        await phone.ConfirmAsync("Paid");
        await phone.QuitAsync();
    }

    private static async Task ReturnAsync(Phone phone, int port, string balance)
    {
        await phone.OpenAsync($"https://bank.test:{port}/");
        await phone.SeeAsync(balance);
        await phone.ReviewPaymentAsync("club", "1", "after the restore");
        await phone.ConfirmAsync("Paid");
        await phone.QuitAsync();
    }
}
