using System.Globalization;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Fault = Blockchain.IntegrationTests.Tabs.FaultyNetwork.Fault;

namespace Blockchain.IntegrationTests.Tabs;

[Collection(LightTabCollection.Name)]
[Trait("Stage", "tabs")]
public sealed class TabDownloadTests(Chromium browser) : IAsyncLifetime
{
    private const string Runtime = "/_framework/System.Private.CoreLib.";
    private const string Welcome = "Choose an account name";

    // Retries take longer than Playwright waits by default.
    private const float TimeoutMs = 180_000;

    private readonly FaultyNetwork _network = new();
    private readonly Phone _phone = new(browser);
    private WebBank _bank = null!;

    public async ValueTask InitializeAsync()
    {
        _bank = await WebBank.CreateAsync("--web-url", $"http://class.test:{_network.Port}");
        _ = _network.ForwardAsync(_bank.WebPort);
    }

    public async ValueTask DisposeAsync()
    {
        await _phone.DisposeAsync();
        _network.Dispose();
        await _bank.DisposeAsync();
    }

    [TabFact]
    public async Task A_stalled_file_shows_its_progress_and_is_fetched_again()
    {
        _network.Plan(Runtime, Fault.Stall);

        await OpenAsync();

        // The bar includes the part of this file that has arrived.
        double others = ShareOfOtherFiles();
        await _phone.Page.WaitForFunctionAsync(
            "others => document.querySelector('progress').value > others + 0.01", others);
        (await _phone.Page.EvaluateAsync<double>("document.querySelector('progress').value")).Should().BeLessThan(0.99);
        await _phone.SeeAsync("Loading: ");
        await _phone.SeeAsync(Welcome);
        (await File.ReadAllTextAsync(Path.Combine(Site, "_framework", "bundle.js"))).Should()
            .Contain($"WASM_BYTES = {WasmFiles("").Sum(file => file.Length)};", "the bar should end at 100%");
    }

    [TabFact(WebKit.Program)]
    public async Task WebKit_shows_the_progress_of_its_first_request_for_a_file()
    {
        using FaultyNetwork network = new();
        await using WebBank bank = await WebBank.CreateAsync("--web-url", $"http://127.0.0.1:{network.Port}");
        _ = network.ForwardAsync(bank.WebPort);
        network.Plan(Runtime, Fault.Stall, times: 2);
        double others = ShareOfOtherFiles();
        await using WebKit tab = new();

        await tab.OpenAsync(bank.Link);

        await Conditions.UntilAsync(
            async () => double.Parse(
                await tab.EvaluateAsync("document.querySelector('progress').value"), CultureInfo.InvariantCulture)
                > others + 0.01,
            "the bar includes part of the stalled file", ProcessRunner.Patience);
        network.PlannedFaults.Should().Be(1);
    }

    [TabFact]
    public async Task Cut_damaged_and_refused_files_are_fetched_again_without_a_reload()
    {
        _network.Plan("/client.json", Fault.Busy);
        _network.Plan("/member/index.html", Fault.Unavailable);
        _network.Plan("/_framework/dotnet.runtime.", Fault.Unavailable);
        _network.Plan("/_framework/Blockchain.Core.", Fault.NotFound);
        _network.Plan("/_framework/Blockchain.Client.", Fault.Empty);
        _network.Plan(Runtime, Fault.Cut, times: 3);
        _network.Plan(Damage(_network, "bundle."), Fault.None);

        await OpenAsync();

        await _phone.SeeAsync(Welcome);
        _network.PlannedFaults.Should().Be(0);
        (await _phone.Page.EvaluateAsync<string>("performance.getEntriesByType('navigation')[0].type"))
            .Should().Be("navigate");
        _phone.ExpectNoErrors();
    }

    [TabFact]
    public async Task A_damaged_file_in_the_cache_is_fetched_again()
    {
        string name = Damage(_network, "Blockchain.Core.");
        int middle = _network.Replacement.Length / 2, damaged = _network.Replacement[middle];
        await _phone.OpenAsync($"http://class.test:{_network.Port}/client.json");
        await ReadMiddleAsync("reload");
        (await ReadMiddleAsync("only-if-cached")).Should().Be(damaged);

        await _phone.Page.GotoAsync(_bank.Link);

        await _phone.SeeAsync(Welcome);
        (await ReadMiddleAsync("only-if-cached")).Should().Be(damaged ^ 1);
        _phone.ExpectNoErrors();

        Task<int> ReadMiddleAsync(string cache) => _phone.Page.EvaluateAsync<int>($$"""
            fetch("/_framework/{{name}}", { cache: "{{cache}}", mode: "same-origin" })
                .then(file => file.arrayBuffer()).then(bytes => new Uint8Array(bytes)[{{middle}}])
            """);
    }

    [TabFact(WebKit.Program)]
    public async Task WebKit_fetches_a_damaged_file_again()
    {
        using FaultyNetwork network = new();

        // This is loopback too, but not a secure context.
        await using WebBank bank = await WebBank.CreateAsync("--web-url", $"http://[::ffff:7f00:1]:{network.Port}");
        _ = network.ForwardAsync(bank.WebPort);
        network.Plan(Damage(network, "bundle."), Fault.None);
        await using WebKit tab = new();

        await tab.OpenAsync(bank.Link);

        await tab.SeeAsync(Welcome);
        (await tab.EvaluateAsync("typeof crypto.subtle")).Should().Be("undefined");
        network.PlannedFaults.Should().Be(0);
    }

    [TabFact]
    public async Task Scripts_that_fail_to_download_reload_the_page_and_keep_the_invitation()
    {
        _network.Plan("/tab/halted.js", Fault.Busy);
        _network.Plan("/tab/store.js", Fault.Unavailable);

        // The second reload first refreshes every script.
        _network.Plan("/member/pay.js", Fault.Unavailable, times: 2);

        await OpenAsync();

        await _phone.SeeAsync(Welcome);
        _network.PlannedFaults.Should().Be(0);
        await _phone.TypeAsync(Welcome, "bob");
        await _phone.PressAsync("Open my account");
        await _phone.OnAsync("Your account is ready");
    }

    [TabFact]
    public async Task A_damaged_script_of_the_page_is_gone_after_the_advised_reload()
    {
        await OpenWithDamagedAsync("/tab/main.js");
        await _phone.SeeAsync("Reload the page");

        await _phone.Page.ReloadAsync();

        await _phone.SeeAsync(Welcome);
    }

    [TabFact]
    public async Task A_damaged_script_of_the_worker_is_replaced()
    {
        await OpenWithDamagedAsync("/tab/store.js");

        await _phone.SeeAsync(Welcome);
        _network.PlannedFaults.Should().Be(0);
    }

    [TabFact]
    public async Task A_damaged_script_of_the_runtime_is_replaced_on_a_retry()
    {
        await OpenWithDamagedAsync("/dotnet.runtime.");

        await _phone.PressAsync("Try again");

        await _phone.SeeAsync(Welcome);
    }

    [TabFact]
    public async Task A_download_that_keeps_failing_names_its_cause()
    {
        _network.Plan(WasmFiles("bundle.").Single().Name, Fault.Busy, times: 6);

        await OpenAsync();

        await _phone.OnAsync("The download did not finish");
        (await _phone.Page.InnerTextAsync("body")).Should().Contain("busy (status 429)").And.NotContain("browser");
        _network.PlannedFaults.Should().Be(0);
        await _phone.PressAsync("Try again");
        await _phone.SeeAsync(Welcome);
    }

    [TabFact]
    public async Task A_later_visit_to_a_new_ledger_downloads_nothing_large()
    {
        _network.Plan(".wasm ", Fault.None, times: 16);
        await _phone.JoinAsync(_bank, "bob");
        await _phone.QuitAsync();
        _network.PlannedFaults.Should().BePositive("the small assemblies come in one bundle");
        WasmFiles("").MaxBy(file => file.Length)!.Name.Should().NotStartWith("bundle.", "a cut file starts over");
        _network.TakeBytes().Should().BeGreaterThan(3_000_000);
        await _bank.StopAsync();
        Directory.Delete(_bank.Office.Sub("bank"), recursive: true);
        await _bank.StartAsync();

        await _phone.OpenAsync((await _bank.RunAsync("invite", "--web")).Trim());

        await _phone.SeeAsync(Welcome);
        _network.TakeBytes().Should().BeLessThan(100_000);
    }

    private static string Site => Environment.GetEnvironmentVariable("BLOCKCHAIN_BROWSER_FILES")!;

    private static FileInfo[] WasmFiles(string prefix) =>
        new DirectoryInfo(Path.Combine(Site, "_framework")).GetFiles($"{prefix}*.wasm");

    private static double ShareOfOtherFiles() =>
        1 - ((double)WasmFiles("System.Private.CoreLib.").Single().Length / WasmFiles("").Sum(file => file.Length));

    /// <summary>The next response for this file has a flipped bit in the middle, but is still valid WebAssembly.
    /// </summary>
    /// <returns>The file's name.</returns>
    private static string Damage(FaultyNetwork network, string prefix)
    {
        FileInfo file = WasmFiles(prefix).Single();
        network.Replacement = File.ReadAllBytes(file.FullName);
        network.Replacement[file.Length / 2] ^= 1;
        network.Plan(file.Name, Fault.Replaced);
        return file.Name;
    }

    private Task OpenWithDamagedAsync(string script)
    {
        _network.Replacement = new byte[200];
        _network.Plan(script, Fault.Replaced);
        return OpenAsync();
    }

    private async Task OpenAsync()
    {
        await _phone.OpenAsync(_bank.Link);
        _phone.Page.SetDefaultTimeout(TimeoutMs);
    }
}
