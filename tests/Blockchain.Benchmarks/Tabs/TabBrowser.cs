using System.Collections.Concurrent;
using System.Diagnostics;
using Blockchain.Infrastructure;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Tabs;

/// <summary>A Chromium process with its own profile on disk, whose tab is a client.</summary>
internal sealed class TabBrowser(IBrowserContext context, string name) : IAsyncDisposable
{
    /// <summary>Resolves to loopback, but is not a secure context, so Chromium does not ask it for Brotli.</summary>
    public const string PlainHost = "bank.test";

    private const int TimeoutMs = 300_000;
    private const int JoinTimeoutMs = 1_800_000;

    public IPage Page => context.Pages[0];

    public static async Task<TabBrowser> LaunchAsync(IPlaywright playwright, string data, string name)
    {
        IBrowserContext context = await playwright.Chromium.LaunchPersistentContextAsync(
            Path.Combine(data, "profiles", name),
            new()
            {
                ExecutablePath = Browsers.FindChromium("--tabs"),
                Args =
                [
                    "--disable-background-networking", "--no-proxy-server",
                    $"--host-resolver-rules=MAP {PlainHost} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                ],
            });
        context.SetDefaultTimeout(TimeoutMs);
        return new(context, name);
    }

    public async Task JoinAsync(Uri link)
    {
        await EnterNameAsync(link);
        await OpenAccountAsync();
    }

    public async Task EnterNameAsync(Uri link)
    {
        await Page.GotoAsync(link.AbsoluteUri);
        await Page.GetByLabel("Choose an account name").FillAsync(name);
    }

    /// <returns>The time from the click until the account is ready, and how many different counts of records the
    /// progress bar showed.</returns>
    public async Task<(double Seconds, int Steps)> OpenAccountAsync()
    {
        await Page.EvaluateAsync("""
            () => {
                globalThis.steps = new Set();
                new MutationObserver(() => steps.add(document.querySelector("progress")?.value))
                    .observe(document.body, { childList: true, subtree: true });
            }
            """);
        long start = Stopwatch.GetTimestamp();
        await Page.GetByText("Open my account").ClickAsync();
        await Page.GetByText("Your account is ready").WaitForAsync(new() { Timeout = JoinTimeoutMs });
        double seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;
        await Page.EvaluateAsync("location.hash = '#/'");
        await Page.Locator(".figure").First.WaitForAsync();
        return (seconds, await Page.EvaluateAsync<int>("[...steps].filter(Boolean).length"));
    }

    /// <returns>The bytes of all responses until a new account shows, with their headers.</returns>
    public async Task<int> DownloadAsync(Uri link, string encoding)
    {
        ConcurrentQueue<IRequest> requests = [];
        context.RequestFinished += (_, request) => requests.Enqueue(request);
        await JoinAsync(link);
        IRequest runtime = requests.First(request => request.Url.EndsWith(".wasm", StringComparison.Ordinal));
        if (await (await runtime.ResponseAsync())!.HeaderValueAsync("Content-Encoding") != encoding)
        {
            throw new CliException(ExitCode.Failed, $"{runtime.Url} was not compressed with {encoding}.");
        }

        return (await Task.WhenAll(requests.Select(request => request.SizesAsync())))
            .Sum(sizes => sizes.ResponseHeadersSize + sizes.ResponseBodySize);
    }

    /// <returns>The milliseconds that each payment took.</returns>
    public Task<double[]> PayAsync(int count, string payee = TabBank.Payee) => Page.EvaluateAsync<double[]>(
        """
        async ([to, amount, count, timeout]) => {
            const { src } = document.querySelector("script[type=module]");
            const { post } = await import(new URL("../member/api.js", src));
            const times = [];
            while (times.length < count) {
                const [key, start] = [crypto.getRandomValues(new Uint32Array(4)).join("-"), performance.now()];
                let result;
                do {
                    result = await post("/transfers", { to, amount: `${amount}`, key });
                } while (result.status === "PENDING" && performance.now() - start < timeout);
                if (result.status !== "SUCCESS") {
                    throw new Error(`a payment did not succeed: ${JSON.stringify(result)}`);
                }
                times.push(performance.now() - start);
            }
            return times;
        }
        """,
        new object[] { payee, (double)TabBank.Amount, count, TimeoutMs });

    /// <returns>The CPU time that all processes of this browser use meanwhile, in milliseconds.</returns>
    public async Task<double> MeasureCpuAsync(Func<Task> work)
    {
        BrowserUsage before = await ReadUsageAsync();
        await work();
        return 1000 * (await ReadUsageAsync()).SecondsSince(before);
    }

    public async Task<BrowserUsage> ReadUsageAsync()
    {
        await using ICDPSession session = await context.Browser!.NewBrowserCDPSessionAsync();
        return new((await session.SendAsync("SystemInfo.getProcessInfo"))!.Value.GetProperty("processInfo"));
    }

    public Task ExpectBalanceAsync(decimal balance) =>
        Page.Locator(".figure").First.GetByText(FormattableString.Invariant($"{balance:0.00}")).WaitForAsync();

    public ValueTask DisposeAsync() => context.DisposeAsync();
}
