using System.Diagnostics;
using Blockchain.Benchmarks.Tabs;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Joining;

/// <summary>A member's visits in one browser profile, each in a new Chromium process.</summary>
/// <param name="record">Takes the name and the value of a figure.</param>
internal sealed class TabVisits(IPlaywright playwright, JoinBank bank, Uri link, Action<string, double> record)
{
    public const string FirstCpu = "first visit, CPU s";
    public const string FirstMemory = "first visit, peak MB";
    public const string FirstSteps = "first visit, steps of progress";
    public const string ReturnBalance = "return until a balance shows, s";
    public const string ReturnForm = "return until the form is usable, s";
    public const string ReturnReady = "return until it can pay, s";

    private const double IdleCores = 0.1;
    private const int MaxSettlingSeconds = 30;

    // The form is usable once it offers a payee. Review works once the client has taken the form over, which then says
    // what the member can spend, and is up to date.
    private const string WatchReturn = """
        globalThis.returned = new Promise(resolve => {
            let balanceMs, formMs;
            const has = (selector, text) => document.querySelector(selector)?.textContent.includes(text);
            new MutationObserver((_, observer) => {
                if (!balanceMs && document.querySelector(".figure")) {
                    balanceMs = performance.now();
                    location.hash = "#/pay";
                }
                if (balanceMs && document.querySelector("main:not([inert]) form input[type=radio]")) {
                    formMs ??= performance.now();
                }
                if (formMs && has("main", "You can spend") && has("#status", "Up to date")) {
                    observer.disconnect();
                    resolve([balanceMs, formMs, performance.now()]);
                }
            }).observe(document, { childList: true, subtree: true, characterData: true });
        });
        """;

    private static readonly TimeSpan ReturnTimeout = TimeSpan.FromMinutes(5);

    public async Task MeasureFirstAsync()
    {
        await using TabBrowser tab = await LaunchAsync();
        BrowserUsage before = await WaitUntilIdleAsync(tab);
        Stopwatch watch = Stopwatch.StartNew();
        await tab.EnterNameAsync(link);
        BrowserUsage started = await tab.ReadUsageAsync();
        (double opening, int steps) = await tab.OpenAccountAsync();
        record("first visit, s", watch.Elapsed.TotalSeconds);
        record("first visit after the click, s", opening);

        // What the tab stores for its next visit is part of this one.
        BrowserUsage after = await WaitUntilIdleAsync(tab);
        record(FirstCpu, after.RendererSecondsSince(before));
        record("first visit after the click, CPU s", after.RendererSecondsSince(started));
        record("first visit, whole browser, CPU s", after.SecondsSince(before));
        record(FirstMemory, after.ReadPeakRendererBytes() / 1e6);
        record("first visit, traffic MB", bank.Bytes / 1e6);
        record(FirstSteps, steps);
        await tab.PayAsync(1, JoinLedger.Payee);
    }

    public async Task MeasureReturnsAsync(int rounds)
    {
        List<double[]> visits = [];
        while (visits.Count < rounds)
        {
            await using TabBrowser tab = await LaunchAsync();
            await tab.Page.AddInitScriptAsync(WatchReturn);
            await WaitUntilIdleAsync(tab);
            await tab.Page.GotoAsync(link.GetLeftPart(UriPartial.Authority));
            double[] times = await tab.Page.EvaluateAsync<double[]>("returned").WaitAsync(ReturnTimeout);
            await tab.PayAsync(1, JoinLedger.Payee);
            visits.Add([.. times, await tab.Page.EvaluateAsync<double>("performance.now()")]);
        }

        string[] names = [ReturnBalance, ReturnForm, ReturnReady, "return until it has paid, s"];
        foreach ((int i, string name) in names.Index())
        {
            record(name, Stats.Median(visits.Select(times => times[i])) / 1000);
        }
    }

    // A tab stores its state up to a second after it has opened the account.
    public static async Task<BrowserUsage> WaitUntilIdleAsync(TabBrowser tab)
    {
        BrowserUsage now = await tab.ReadUsageAsync();
        for (int second = 1; second <= MaxSettlingSeconds; second++)
        {
            await Task.Delay(1000);
            (BrowserUsage earlier, now) = (now, await tab.ReadUsageAsync());
            if (second > 1 && now.SecondsSince(earlier) < IdleCores)
            {
                break;
            }
        }

        return now;
    }

    private Task<TabBrowser> LaunchAsync() => TabBrowser.LaunchAsync(playwright, bank.Data, "newcomer");
}
