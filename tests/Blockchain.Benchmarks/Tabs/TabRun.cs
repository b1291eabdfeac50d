using System.Diagnostics;
using Blockchain.Benchmarks.Network;
using Blockchain.Infrastructure;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Tabs;

/// <summary><c>scripts/bench --tabs</c>: the client in a browser tab.</summary>
internal sealed class TabRun(IPlaywright playwright, BenchOptions options, CancellationToken cancel)
{
    private const int WarmUpPayments = 500;
    private const int PaymentsPerRound = 50;
    private const int IdleSeconds = 20;
    private const double MaxPaymentRatio = 9;

    // Browsers accept Brotli only in a secure context.
    private static readonly (string Encoding, string Host, double MaxMegabytes)[] Downloads =
        [("br", "127.0.0.1", 4.2), ("gzip", TabBrowser.PlainHost, 5.1)];

    private readonly TabFigures _figures = new();

    /// <returns>Failed if a target is missed.</returns>
    public static async Task<int> RunAsync(BenchOptions options, int tabs, bool asJson, CancellationToken cancel)
    {
        Browsers.FindChromium("--tabs");
        using IPlaywright playwright = await Playwright.CreateAsync();

        // The processes are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", options.Data);
        TabRun run = new(playwright, options, cancel);
        await run.MeasureAsync("download", (_, link) => run.DownloadAsync(link));
        await run.MeasureAsync("payment", run.PayAsync);
        await run.MeasureAsync("class", (bank, link) => run.GatherAsync(bank, link, tabs));
        await run.MeasureAsync("growth", run.GrowAsync);
        Console.Out.WriteLine(run._figures.Format(asJson));
        return run._figures.AreMet ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>Runs a stage at a new bank. If it fails, the other stages still report.</summary>
    private async Task MeasureAsync(string stage, Func<TabBank, Uri, Task> measure)
    {
        Console.Error.WriteLine($"bench: measuring the {stage}");
        await using TabBank bank = new(Path.Combine(options.Data, stage), cancel);
        try
        {
            await measure(bank, await bank.StartAsync());
        }
        catch (Exception fault) when (
            fault is PlaywrightException or TimeoutException or CliException or HttpRequestException)
        {
            cancel.ThrowIfCancellationRequested();
            Console.Error.WriteLine($"bench: the {stage} failed: {fault.Message}");
            _figures.Fail(stage);
        }
    }

    private async Task DownloadAsync(Uri link)
    {
        foreach ((string encoding, string host, double limit) in Downloads)
        {
            await using TabBrowser tab = await LaunchAsync(encoding);
            int bytes = await tab.DownloadAsync(new UriBuilder(link) { Host = host }.Uri, encoding);
            _figures.Add(
                $"{encoding}_bytes", $"download with {encoding}, bytes", bytes,
                FormattableString.Invariant($"under {limit} MB"), bytes < limit * 1e6);
        }
    }

    private async Task PayAsync(TabBank bank, Uri link)
    {
        _figures.Add("terminal_first_ms", "first payment of a terminal client, ms", (await bank.PayAsync(1))[0]);
        await bank.PayAsync(WarmUpPayments);
        await using TabBrowser tab = await LaunchAsync("payer");
        await tab.JoinAsync(link);
        await bank.WaitUntilPayeeIsAloneAsync();
        _figures.Add("tab_first_ms", "first payment of a tab, ms", (await tab.PayAsync(1))[0]);
        await tab.PayAsync(WarmUpPayments);
        (double terminal, double inTab) =
            await AlternateAsync(() => RoundAsync(bank.PayAsync), () => RoundAsync(count => tab.PayAsync(count)));
        _figures.Add("terminal_payment_ms", "payment of a relayed terminal client, ms", terminal);
        _figures.Add("tab_payment_ms", "payment of a tab, ms", inTab);
        _figures.Add(
            "payment_ratio", "ratio of these", inTab / terminal,
            FormattableString.Invariant($"at most {MaxPaymentRatio}"), inTab <= MaxPaymentRatio * terminal);

        // Neither payer may wait for the other's replies.
        async Task<double> RoundAsync(Func<int, Task<double[]>> pay)
        {
            await bank.WaitUntilPayeeIsAloneAsync();
            return Stats.Median(await pay(PaymentsPerRound));
        }
    }

    private async Task GatherAsync(TabBank bank, Uri link, int count)
    {
        List<TabBrowser> tabs = [];
        try
        {
            while (tabs.Count < count)
            {
                tabs.Add(await LaunchAsync($"student{tabs.Count}"));
            }

            _figures.Add("join_s", $"{count} tabs all join, s", await TimeAsync(tab => tab.JoinAsync(link)));
            _figures.Add("pay_s", "and then all pay, s", await TimeAsync(tab => tab.PayAsync(1)));
            await Task.WhenAll(tabs.Select(tab => tab.ExpectBalanceAsync(TabBank.Deposit - TabBank.Amount)));
            int paid = await bank.CountReceivedAsync();
            _figures.Add("paid", "payments received", paid, $"{count}", paid == count);
        }
        finally
        {
            await Task.WhenAll(tabs.Select(tab => tab.DisposeAsync().AsTask()));
        }

        async Task<double> TimeAsync(Func<TabBrowser, Task> act)
        {
            long start = Stopwatch.GetTimestamp();
            await Task.WhenAll(tabs.Select(act)).WaitAsync(cancel);
            return Stopwatch.GetElapsedTime(start).TotalSeconds;
        }
    }

    private async Task GrowAsync(TabBank longBank, Uri longLink)
    {
        await using TabBank shortBank = new(Path.Combine(options.Data, "young"), cancel);
        await using TabBrowser few = await LaunchAsync("few"), many = await LaunchAsync("many");
        await PrepareAsync(few, shortBank, await shortBank.StartAsync(), 500);
        await PrepareAsync(many, longBank, longLink, 50_000);
        await CompareAsync("idle", "an idle second", IdleSeconds, _ => Task.Delay(1000 * IdleSeconds, cancel));
        await CompareAsync("paying", "a payment", PaymentsPerRound, tab => tab.PayAsync(PaymentsPerRound));

        // The last hundred blocks are the tab's warm-up.
        static async Task PrepareAsync(TabBrowser tab, TabBank bank, Uri link, int blocks)
        {
            await bank.FillAsync((blocks / 100) - 1);
            await tab.JoinAsync(link);
            await tab.Page.Locator(".items li").First.WaitForAsync();
            await tab.Page.GetByText("Loading…").WaitForAsync(new() { State = WaitForSelectorState.Hidden });
            await tab.PayAsync(100);
            await bank.WaitUntilPayeeIsAloneAsync();
        }

        async Task CompareAsync(string key, string title, int units, Func<TabBrowser, Task> work)
        {
            (double small, double large) = await AlternateAsync(
                () => few.MeasureCpuAsync(() => work(few)), () => many.MeasureCpuAsync(() => work(many)));
            _figures.Add($"short_{key}_ms", $"CPU for {title} at 500 blocks, ms", small / units);
            _figures.Add($"long_{key}_ms", $"CPU for {title} at 50,000 blocks, ms", large / units);
            _figures.Add($"{key}_ratio", "ratio of these", large / small, "at most 1.5", large <= 1.5 * small);
        }
    }

    private async Task<(double First, double Second)> AlternateAsync(
        Func<Task<double>> first, Func<Task<double>> second)
    {
        List<(double First, double Second)> rounds = [];
        while (rounds.Count < options.Rounds)
        {
            rounds.Add((await first(), await second()));
        }

        return (Stats.Median(rounds.Select(round => round.First)), Stats.Median(rounds.Select(round => round.Second)));
    }

    private Task<TabBrowser> LaunchAsync(string name) => TabBrowser.LaunchAsync(playwright, options.Data, name);
}
