using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Groups;

/// <summary><c>scripts/bench --preview</c>: how long the treasurer's page takes to show the review of a download,
/// against <c>admin deposit --dry-run</c> for the same file.</summary>
internal static class PreviewRun
{
    private const double MaxRatio = 1.5;
    private const int Members = 200;

    // From the click until the frame after the review's heading appears.
    private const string TimeClick = """
        button => new Promise(done => {
            const start = performance.now();
            new MutationObserver(() => document.querySelector("main h2")
                && requestAnimationFrame(() => setTimeout(() => done((performance.now() - start) / 1000))))
                .observe(document.querySelector("main"), { childList: true, subtree: true });
            button.click();
        })
        """;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    public static Setting<int> Rows { get; } = new(
        "--preview", "Compare the treasurer's review of a download of this many rows with 'admin deposit --dry-run'.",
        "N", null, Texts.Number(1, 100_000));

    /// <returns>Failed if the page takes more than <see cref="MaxRatio"/> times as long.</returns>
    public static async Task<int> RunAsync(BenchOptions options, int rows, bool asJson, CancellationToken cancel)
    {
        (string data, string file) = (options.Data, Path.Combine(options.Data, "download.csv"));
        await using ChildProcess bank = Checkout.Own.Start(
            "a bank", "bank", "--with-parent", "--json", "--listen", "127.0.0.1:0", "--data", data);
        await bank.ReadAsync(Timeout, cancel);
        await File.WriteAllLinesAsync(
            file, ["name", .. Enumerable.Range(0, Members).Select(i => $"member{i}")], cancel);
        await AdminAsync(["import", file, "--data", data], $"in all: {Members} ", cancel);
        await File.WriteAllLinesAsync(
            file, ["Date,IBAN,Account,Amount,Memo", .. Enumerable.Range(0, rows).Select(RowOf)], cancel);
        await using ChildProcess server =
            Checkout.Own.Start("the page", "treasurer", "--web", "127.0.0.1:0", "--no-browser", "--data", data);
        Uri url = new((await server.ReadAsync(Timeout, cancel)).Split(' ')[^1]);
        await ChoosePayersAsync(url, file, cancel);
        using IPlaywright playwright = await Playwright.CreateAsync();
        await using IBrowser browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = Browsers.FindChromium("--preview"), Args = ["--no-sandbox"] });
        IPage page = await browser.NewPageAsync();
        await page.GotoAsync(url.AbsoluteUri);

        // The first round warms up the bank and the browser.
        List<(double, double)> rounds = [];
        while (rounds.Count <= options.Rounds)
        {
            rounds.Add((await ReviewAsync(page, file, rows), await AdminAsync(
                [
                    "deposit", file, "--column", "to=Account", "--sign", "positive", "--key", "may", "--strict",
                    "--dry-run", "--data", data,
                ],
                $"in all: {rows} READY", cancel)));
        }

        (double onPage, double byCommand, double ratio) = Compared.Of(rounds[1..]);
        JsonObject json = new() { ["rows"] = rows, ["page_s"] = onPage, ["command_s"] = byCommand, ["ratio"] = ratio };
        Console.Out.WriteLine(asJson ? json.ToJsonString() : string.Create(
            CultureInfo.InvariantCulture,
            $"{rows} rows: {onPage:0.00} s on the page, {byCommand:0.00} s by command, ratio {ratio:0.00}"));
        return ratio <= MaxRatio ? ExitCode.Done : ExitCode.Failed;
    }

    private static string PayerOf(int member) => $"DE{member:D20}";

    private static string RowOf(int row) => $"{new DateOnly(2024, 1, 1).AddDays(row % 365):O},{PayerOf(row % Members)},"
        + $"member{row % Members},{1 + (row % 97)}.50,slip {row}";

    /// <summary>The page then remembers the columns and the payers, as in any month but the first.</summary>
    private static async Task ChoosePayersAsync(Uri url, string file, CancellationToken cancel)
    {
        using HttpClient http = new();
        http.DefaultRequestHeaders.Authorization = new("Bearer", url.Fragment.Split('=')[1]);
        JsonNode body = JsonNode.Parse("""
            {
                "columns": {
                    "columns": ["to=IBAN"], "where": [], "ignore": [], "dateOrder": null, "outgoing": null,
                    "byPosition": false
                },
                "changes": { "payers": {} }
            }
            """)!;
        body["file"] = Convert.ToBase64String(await File.ReadAllBytesAsync(file, cancel));
        for (int member = 0; member < Members; member++)
        {
            body["changes"]!["payers"]![PayerOf(member)] = $"member{member}";
        }

        (await http.PostAsJsonAsync(new Uri(url, "/page/download"), body, cancel)).EnsureSuccessStatusCode();
    }

    private static async Task<double> ReviewAsync(IPage page, string file, int rows)
    {
        await page.Locator("nav").GetByText("Money in").ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Book a download" }).ClickAsync();
        await page.GetByLabel("CSV file").SetInputFilesAsync(file);
        double seconds = await page.GetByText("Check the file").EvaluateAsync<double>(TimeClick);
        await page.GetByText($": {rows} ready.").WaitForAsync();
        return seconds;
    }

    /// <returns>The seconds from its start until a line contains the text.</returns>
    private static async Task<double> AdminAsync(string[] words, string last, CancellationToken cancel)
    {
        long start = Stopwatch.GetTimestamp();
        await using ChildProcess admin = Checkout.Own.Start("admin", ["admin", .. words]);
        return Stopwatch.GetElapsedTime(start, await ListRun.ReadUntilAsync(admin, last, cancel)).TotalSeconds;
    }
}
