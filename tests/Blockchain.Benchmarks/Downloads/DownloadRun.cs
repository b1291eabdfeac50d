using System.Diagnostics;
using System.Net.Sockets;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Tabs;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.Benchmarks.Downloads;

/// <summary><c>scripts/bench --downloads</c>: a class fetches the browser client at once, over one link.</summary>
internal sealed class DownloadRun(string[] paths, int phones, CancellationToken cancel)
{
    public const int MaxPhones = 1_000;

    private const double BytesPerSecond = 100e6 / 8;
    private const double MaxRatio = 1.3;
    private const int ConnectionsPerPhone = 6;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
    private static readonly string[] Fetched = [".css", ".html", ".js", ".svg", ".wasm", ".webmanifest"];

    // What Chromium accepts over plain HTTP, and over HTTPS.
    private static readonly (string Name, string Header)[] Encodings =
        [("gzip", "gzip, deflate"), ("br", "gzip, deflate, br, zstd")];

    private readonly TabFigures _figures = new();

    /// <returns>Failed if a target is missed.</returns>
    public static async Task<int> RunAsync(BenchOptions options, int phones, bool asJson, CancellationToken cancel)
    {
        // The bank is killed, so it leaves its diagnostic socket behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", options.Data);
        DownloadRun run = new(ListPaths(), phones, cancel);
        foreach ((string name, string header) in Encodings)
        {
            Console.Error.WriteLine($"bench: measuring {phones} downloads with {name}");
            await run.MeasureAsync(Path.Combine(options.Data, name), name, header);
        }

        Console.Out.WriteLine(run._figures.Format(asJson));
        return run._figures.AreMet ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>What a tab fetches after its first page: the scripts, and then the runtime.</summary>
    private static string[] ListPaths()
    {
        string site = Environment.GetEnvironmentVariable("BLOCKCHAIN_BROWSER_FILES")
            ?? throw new CliException(ExitCode.Usage, "--downloads needs the site that scripts/bench builds.");
        return
        [
            .. Directory.EnumerateFiles(site, "*", SearchOption.AllDirectories)
                .Where(file => Fetched.Contains(Path.GetExtension(file)))
                .Select(file => Path.GetRelativePath(site, file).Replace(Path.DirectorySeparatorChar, '/'))
                .Where(path => path != "index.html").Append("client.json")
                .OrderBy(path => path.EndsWith(".wasm", StringComparison.Ordinal))
                .ThenBy(path => path, StringComparer.Ordinal),
        ];
    }

    private async Task MeasureAsync(string data, string encoding, string header)
    {
        Uri site = new($"http://127.0.0.1:{Ports.Free()}");
        await using ChildProcess bank = Checkout.Own.Start(
            "bank", "bank", "--with-parent", "--json", "--data", data, "--listen", "127.0.0.1:0",
            "--web", site.Authority, "--web-class", $"{phones}");
        await bank.ReadAsync(Timeout, cancel);

        // One phone alone shows how many bytes are needed.
        SharedLink alone = new(BytesPerSecond);
        if ((await VisitAsync(1, site, header, alone, Timeout)).Single() > 0)
        {
            throw new CliException(ExitCode.Failed, "the bank did not serve the site to a single phone.");
        }

        double needed = phones * alone.Bytes / BytesPerSecond;
        long start = Stopwatch.GetTimestamp();
        int[] cuts = await VisitAsync(
            phones, site, header, new SharedLink(BytesPerSecond), Timeout + TimeSpan.FromSeconds(2 * needed));
        double seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;
        using Process process = Process.GetProcessById(bank.Id);
        int finished = cuts.Count(each => each == 0);
        Add("finished", "phones that finished", finished, $"{phones}", finished == phones);
        Add("cut", "downloads cut or refused", cuts.Sum());
        Add("bytes", "bytes per phone", alone.Bytes);
        Add("needed_s", "time that the bytes need, s", needed);
        Add("s", "time until the last phone ended, s", seconds);
        Add("ratio", "ratio of these", seconds / needed, $"at most {MaxRatio}", seconds <= MaxRatio * needed);
        Add("bank_mb", "the bank's peak memory, MB", process.PeakWorkingSet64 / 1e6);
        await bank.KillAsync();

        void Add(string key, string title, double value, string target = "", bool isMet = true) =>
            _figures.Add($"{encoding}_{key}", $"{encoding}: {title}", value, target, isMet);
    }

    /// <returns>How many files each phone did not get. Unlike a tab, it does not ask again.</returns>
    private async Task<int[]> VisitAsync(int count, Uri site, string header, SharedLink link, TimeSpan limit)
    {
        using CancellationTokenSource deadline = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        deadline.CancelAfter(limit);
        ParallelOptions parallel = new() { MaxDegreeOfParallelism = ConnectionsPerPhone, CancellationToken = cancel };

        // A phone that has finished keeps its connections open, as a browser does.
        HttpClient[] browsers = [.. Enumerable.Range(0, count).Select(_ => CreateBrowser(site, header, link))];
        try
        {
            return await Task.WhenAll(browsers.Select(async browser =>
            {
                int cuts = await TryFetchAsync(browser, "/", deadline.Token) ? 0 : 1;
                await Parallel.ForEachAsync(paths, parallel, async (path, _) =>
                    Interlocked.Add(ref cuts, await TryFetchAsync(browser, path, deadline.Token) ? 0 : 1));
                return cuts;
            }));
        }
        finally
        {
            Array.ForEach(browsers, browser => browser.Dispose());
        }
    }

    private static HttpClient CreateBrowser(Uri site, string header, SharedLink link) =>
        new(new SocketsHttpHandler
        {
            UseProxy = false,
            MaxConnectionsPerServer = ConnectionsPerPhone,
            ConnectCallback = link.ConnectAsync,
        })
        {
            BaseAddress = site,
            DefaultRequestHeaders = { { "Accept-Encoding", header } },
        };

    private static async Task<bool> TryFetchAsync(HttpClient browser, string path, CancellationToken deadline)
    {
        try
        {
            await using Stream body = await browser.GetStreamAsync(path, deadline);
            await body.CopyToAsync(Stream.Null, deadline);
            return true;
        }
        catch (Exception fault) when (
            fault is HttpRequestException or IOException or SocketException or OperationCanceledException)
        {
            return false;
        }
    }
}
