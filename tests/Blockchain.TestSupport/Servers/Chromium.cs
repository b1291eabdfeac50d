using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Support;

/// <summary>The browser that is installed, one for all tests.</summary>
public sealed class Chromium : IAsyncLifetime
{
    // The headless shell has the same engine, but spends no processor time on a toolbar for each window.
    private static readonly string[] Names =
        ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];

    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>Why tests that need a browser are skipped; null when there is one.</summary>
    public static string? WhyNot { get; } =
        Find() is null ? "there is no chromium here; on Debian: apt-get install chromium" : null;

    public async ValueTask InitializeAsync()
    {
        // Assertions get as long as Playwright's actions do, instead of 5 s.
        Assertions.SetDefaultExpectTimeout(30_000);
        if (Find() is { } path)
        {
            _playwright = await Playwright.CreateAsync();
            _browser = await _playwright.Chromium.LaunchAsync(
                new BrowserTypeLaunchOptions { ExecutablePath = path, Args = ["--no-sandbox"] });
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            await _browser.DisposeAsync();
        }

        _playwright?.Dispose();
    }

    /// <summary>Opens a page and keeps everything that the browser complains about.</summary>
    public async Task<Tab> OpenAsync(
        Uri address, int width = 1440, int height = 900, bool isDark = false, string? timeZone = null)
    {
        IBrowserContext context = await _browser!.NewContextAsync(new BrowserNewContextOptions
        {
            ViewportSize = new ViewportSize { Width = width, Height = height },
            ColorScheme = isDark ? ColorScheme.Dark : ColorScheme.Light,
            Offline = address.IsFile,
            Locale = "en-US",
            TimezoneId = timeZone,
        });
        Tab tab = new(context, await context.NewPageAsync());
        await tab.Page.GotoAsync(address.ToString());
        return tab;
    }

    /// <summary>Starts another browser, with its profile on disk. It resolves only *.test, to loopback, and accepts
    /// any certificate. A profile with preferences gets the full browser, because the shell ignores them.</summary>
    public Task<IBrowserContext> LaunchAsync(string profile) => _playwright!.Chromium.LaunchPersistentContextAsync(
        profile, new()
        {
            ExecutablePath = Find(needsFullBrowser: File.Exists(Path.Combine(profile, "Default", "Preferences"))),
            Locale = "en-US",
            TimezoneId = "Europe/Berlin",
            Args =
            [
                "--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--no-proxy-server",
                "--ignore-certificate-errors",
            ],
        });

    private static string? Find(bool needsFullBrowser = false) =>
        (from name in Names.Skip(needsFullBrowser ? 1 : 0)
         from folder in (Environment.GetEnvironmentVariable("PATH") ?? string.Empty).Split(Path.PathSeparator)
         let path = Path.Combine(folder, name)
         where File.Exists(path)
         select path).FirstOrDefault();
}

/// <summary>A page in the browser.</summary>
public sealed class Tab : IAsyncDisposable
{
    private readonly IBrowserContext _context;

    internal Tab(IBrowserContext context, IPage page)
    {
        _context = context;
        Page = page;
        page.Console += (_, message) => Complaints.Enqueue($"{message.Type}: {message.Text}");
        page.PageError += (_, fault) => Complaints.Enqueue($"error: {fault}");
    }

    public IPage Page { get; }

    /// <summary>What the browser's console has shown, violations of the content security policy among it.</summary>
    public ConcurrentQueue<string> Complaints { get; } = [];

    public ValueTask DisposeAsync() => _context.DisposeAsync();
}

/// <summary>All tests with a browser share one, and run one after the other.</summary>
public static class BrowserTests
{
    public const string Name = "browser";
}

/// <summary>A test that needs a browser.</summary>
public sealed class BrowserFactAttribute : SlowFactAttribute
{
    public BrowserFactAttribute() => Skip = Chromium.WhyNot;
}

/// <summary>A test with data that needs a browser.</summary>
public sealed class BrowserTheoryAttribute : SlowTheoryAttribute
{
    public BrowserTheoryAttribute() => Skip = Chromium.WhyNot;
}
