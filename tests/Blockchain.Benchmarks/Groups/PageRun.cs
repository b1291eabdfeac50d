using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Groups;

/// <summary><c>scripts/bench --page</c>: how long the account page takes to show a long history in Chromium, against a
/// short one.</summary>
internal static class PageRun
{
    public const int FewEntries = 100;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    /// <returns>Failed if the long history takes more than twice as long to show.</returns>
    public static async Task<int> RunAsync(BenchOptions options, int entries, bool asJson, CancellationToken cancel)
    {
        string chromium = Browsers.FindChromium("--page");
        using IPlaywright playwright = await Playwright.CreateAsync();
        await using IBrowser browser =
            await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium, Args = ["--no-sandbox"] });
        string[] data = [Path.Combine(options.Data, "short"), Path.Combine(options.Data, "long")];
        await using ChildProcess shortBank = await StartBankAsync(data[0], FewEntries, cancel);
        await using ChildProcess longBank = await StartBankAsync(data[1], entries, cancel);

        // The first pair of rounds warms up the browser.
        List<(double Launch, double Load)>[] times = [[], []];
        for (int round = 0; round < 2 * (options.Rounds + 1); round++)
        {
            times[round % 2].Add(await MeasureAsync(browser, data[round % 2], cancel));
        }

        double[] launch = [.. times.Select(each => Stats.Median(each.Skip(1).Select(time => time.Launch)))];
        double[] load = [.. times.Select(each => Stats.Median(each.Skip(1).Select(time => time.Load)))];
        Console.Out.WriteLine(asJson
            ? new JsonObject
            {
                ["entries"] = new JsonArray(FewEntries, entries),
                ["load_s"] = new JsonArray(load[0], load[1]),
                ["launch_s"] = new JsonArray(launch[0], launch[1]),
                ["load_ratio"] = load[1] / load[0],
                ["launch_ratio"] = launch[1] / launch[0],
            }.ToJsonString()
            : string.Create(CultureInfo.InvariantCulture, $"""
                entries  {FewEntries,8}  {entries,8}  ratio
                load     {load[0],6:0.00} s  {load[1],6:0.00} s  {load[1] / load[0],5:0.00}
                launch   {launch[0],6:0.00} s  {launch[1],6:0.00} s  {launch[1] / launch[0],5:0.00}
                """));
        return load[1] <= 2 * load[0] && launch[1] <= 3 * launch[0] ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>A bank at which ann has paid bob this many times.</summary>
    private static async Task<ChildProcess> StartBankAsync(string data, int entries, CancellationToken cancel)
    {
        string list = Path.Combine(Directory.CreateDirectory(data).FullName, "list.csv");
        await File.WriteAllLinesAsync(
            list, ["to,amount,key,memo", .. Enumerable.Range(1, entries).Select(i => $"bob,0.01,k-{i},Entry {i}")],
            cancel);
        ChildProcess bank = Checkout.Own.Start(
            "a bank",
            ["bank", "--with-parent", "--json", "--listen", "127.0.0.1:0", "--deposit", "100000", "--data", data]);
        string address = (string)JsonNode.Parse(await bank.ReadAsync(Timeout, cancel))!["address"]!;
        foreach ((string name, string command) in new[] { ("bob", "balance"), ("ann", $"pay '{list}'") })
        {
            await using ChildProcess client = Checkout.Own.Start(
                name, ["client", "--data", data, "--bank", address, "--name", name, "--json", "-c", command]);
            await client.ReadAsync(Timeout, cancel);
        }

        return bank;
    }

    /// <returns>Seconds until the balance and the latest entries show: from the start of the client, and then in a new
    /// tab.</returns>
    private static async Task<(double Launch, double Load)> MeasureAsync(
        IBrowser browser, string data, CancellationToken cancel)
    {
        await using IBrowserContext context = await browser.NewContextAsync();
        (IPage first, IPage second) = (await context.NewPageAsync(), await context.NewPageAsync());
        long start = Stopwatch.GetTimestamp();
        await using ChildProcess client = Checkout.Own.Start(
            "a client", ["client", "--web", "--web-port", "0", "--no-browser", "--name", "ann", "--data", data]);
        string url = (await client.ReadAsync(Timeout, cancel)).Split(' ')[^1];
        (double, double) times = (await ShowAsync(first, start), await ShowAsync(second, Stopwatch.GetTimestamp()));
        await client.KillAsync();
        return times;

        async Task<double> ShowAsync(IPage page, long since)
        {
            await page.GotoAsync(url);
            await page.WaitForFunctionAsync(
                "() => document.querySelector('.figure') && document.querySelector('.items a')");
            return Stopwatch.GetElapsedTime(since).TotalSeconds;
        }
    }
}
