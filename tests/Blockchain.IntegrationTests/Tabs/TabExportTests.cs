using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

[Collection(LightTabCollection.Name)]
[Trait("Stage", "tabs")]
public sealed class TabExportTests(Chromium browser)
{
    private static readonly string[] Changed =
        ["dom.js", "member/app.js", "tab/main.js", "tab/worker.js", "_framework/bundle.js", "_framework/dotnet.js"];

    [TabFact("nginx")]
    public async Task A_visit_after_an_upgrade_runs_only_new_code()
    {
        int port = Ports.Free();
        await using WebBank bank = await WebBank.CreateAsync("--web-origin", $"http://files.test:{port}");
        TempFolder host = bank.Office;
        await ExportAsync(bank, Environment.GetEnvironmentVariable("BLOCKCHAIN_BROWSER_FILES")!);

        // Browsers reuse a file for a tenth of its age.
        Array.ForEach(
            Directory.GetFiles(host.Sub("site"), "*", SearchOption.AllDirectories),
            file => File.SetLastWriteTimeUtc(file, DateTime.UtcNow.AddDays(-90)));
        await using ProcessRunner nginx = await Nginx.ServeAsync(host, port, host.Sub("site"));
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");
        string site = bob.Origin;
        await bob.QuitAsync();

        Directory.Delete(host.Sub("site"), recursive: true);
        await ExportAsync(bank, CreateNextRelease(host.Sub("next")));
        await bob.OpenAsync(site);

        await bob.Page.WaitForFunctionAsync("() => globalThis.renewed?.length === 3");
        await bob.PayAliceAsync("upgraded");
        (await bob.Page.Workers.Single().EvaluateAsync<string[]>("renewed")).Should().BeEquivalentTo(Changed[3..]);
        (await bob.Page.EvaluateAsync<string[]>("performance.getEntriesByType('resource').map(each => each.name)"))
            .Should().NotContainMatch("*.js").And.NotContainMatch("*.css").And.NotContainMatch("*.html");
        bob.ExpectNoErrors();
    }

    [TabFact("nginx")]
    public async Task A_damaged_script_of_an_export_is_replaced()
    {
        using FaultyNetwork network = new() { Replacement = new byte[200] };
        await using WebBank bank = await WebBank.CreateAsync("--web-origin", $"http://files.test:{network.Port}");
        await ExportAsync(bank, Environment.GetEnvironmentVariable("BLOCKCHAIN_BROWSER_FILES")!);
        int port = Ports.Free();
        await using ProcessRunner nginx = await Nginx.ServeAsync(bank.Office, port, bank.Office.Sub("site"));
        _ = network.ForwardAsync(port);
        network.Plan("/member/pay.js?v=", FaultyNetwork.Fault.Replaced);
        await using Phone bob = new(browser);
        await bob.OpenAsync(bank.Link);

        await bob.PressAsync("Try again");

        await bob.SeeAsync("Choose an account name");
    }

    [TabFact]
    public async Task A_return_visit_asks_the_bank_for_no_script_until_an_upgrade()
    {
        using FaultyNetwork network = new();
        await using WebBank bank = await WebBank.CreateAsync("--web-url", $"http://class.test:{network.Port}");
        _ = network.ForwardAsync(bank.WebPort);
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");
        string site = bob.Origin;
        await bob.QuitAsync();
        network.Plan("/dotnet.runtime.", FaultyNetwork.Fault.None);
        network.Plan(".js ", FaultyNetwork.Fault.None);
        network.Plan(".wasm ", FaultyNetwork.Fault.None);

        await bob.OpenAsync(site);

        await bob.SeeAsync("Up to date.");
        network.PlannedFaults.Should().Be(3);
        await bob.Page.GotoAsync($"{site}/client.json");
        await bank.RestartAsync(CreateNextRelease(bank.Office.Sub("next")));

        // Going back, like restoring a tab, uses any stored page without revalidating it.
        await bob.Page.GoBackAsync();

        await bob.Page.WaitForFunctionAsync("() => globalThis.renewed?.length === 3");
        await bob.PayAliceAsync("upgraded");
        (await bob.Page.Workers.Single().EvaluateAsync<string[]>("renewed")).Should().BeEquivalentTo(Changed[3..]);
        network.PlannedFaults.Should().Be(2, "the runtime and the .wasm files have not changed");
        bob.ExpectNoErrors();
    }

    private static string CreateNextRelease(string folder)
    {
        string source = Environment.GetEnvironmentVariable("BLOCKCHAIN_BROWSER_FILES")!;
        foreach (string file in Directory.GetFiles(source, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(folder, Path.GetRelativePath(source, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        foreach (string name in Changed)
        {
            File.AppendAllText(Path.Combine(folder, name), $"\n;(globalThis.renewed ??= []).push('{name}');");
            File.Delete(Path.Combine(folder, $"{name}.gz"));
        }

        return folder;
    }

    private static async Task ExportAsync(WebBank bank, string files)
    {
        await using ProcessRunner export = ProcessRunner.Start(
            bank.Office, new Dictionary<string, string> { ["BLOCKCHAIN_BROWSER_FILES"] = files },
            "ui", "--export-client", "site", "--bank", $"http://127.0.0.1:{bank.WebPort}");
        (await export.WaitForExitAsync()).ExitCode.Should().Be(0);
    }
}
