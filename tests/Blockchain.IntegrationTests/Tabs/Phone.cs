using System.Collections.Concurrent;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>A browser with its own profile, whose tab is the client.</summary>
internal sealed class Phone(Chromium browser) : PageDriver, IAsyncDisposable
{
    private IBrowserContext? _context;

    public TempFolder Profile { get; } = new();

    /// <summary>The host and port of every request.</summary>
    public ConcurrentBag<string> Hosts { get; } = [];

    public string Origin => new Uri(Page.Url).GetLeftPart(UriPartial.Authority);

    public async Task JoinAsync(WebBank bank, string name)
    {
        await OpenAsync(bank.Link);
        await TypeAsync("Choose an account name", name);
        await PressAsync("Open my account");
        await OnAsync("Your account is ready");
    }

    /// <summary>Opens another tab, and starts the browser if necessary.</summary>
    public async Task OpenAsync(string url)
    {
        if (_context is null)
        {
            _context = await browser.LaunchAsync(Profile.Path);
            _context.Request += (_, request) => Hosts.Add(new Uri(request.Url.Replace("blob:", "")).Authority);
        }

        Tab = new Tab(_context, await _context.NewPageAsync());
        await Page.GotoAsync(url);
    }

    public async Task QuitAsync()
    {
        await (_context?.CloseAsync() ?? Task.CompletedTask);
        _context = null;
    }

    public async Task PayAliceAsync(string memo)
    {
        await ReviewPaymentAsync("alice", "1", memo);
        await ConfirmAsync("Paid");
    }

    /// <summary>Types a line on the Algorithm screen.</summary>
    public async Task RunAsync(string line)
    {
        await TypeAsync("Command", line);
        await Page.Keyboard.PressAsync("Enter");
        await Page.Locator(".command input:placeholder-shown").WaitForAsync();
    }

    public async Task RestoreAsync(string backup)
    {
        await Page.GetByLabel("Backup file").SetInputFilesAsync(backup);
        await PressAsync("Restore");
    }

    public Task<ICDPSession> DevToolsAsync() => _context!.NewCDPSessionAsync(Page);

    public async ValueTask DisposeAsync()
    {
        await QuitAsync();
        Profile.Dispose();
    }
}
