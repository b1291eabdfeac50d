using System.Collections.Concurrent;
using Blockchain.Client.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>A browser with its own profile, whose tab is the client.</summary>
internal sealed class Phone(Chromium browser) : PageDriver, IAsyncDisposable
{
    private IBrowserContext? _context;

    /// <summary>An expression that imports the page's own instance of a script, whose URL has the site's version.
    /// </summary>
    public static string Import(string name) =>
        $"import(new URL('../member/{name}', document.querySelector('script[type=module]').src))";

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

    /// <summary>Kills the browser. Closing it afterwards could fail, so this waits for Playwright to notice.</summary>
    public async Task KillAsync()
    {
        TaskCompletionSource closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _context!.Close += (_, _) => closed.TrySetResult();
        Array.ForEach(await ProcessesAsync("browser"), id => System.Diagnostics.Process.GetProcessById(id).Kill());
        await closed.Task.WaitAsync(ProcessRunner.Patience);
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

    /// <summary>Waits until the browser has stored the bank's signature for the ledger as it is now. Without that, no
    /// client can prove a fork, or give a restored bank a new account.</summary>
    public async Task AwaitCheckpointAsync(WebBank bank, long? index = null)
    {
        using IBankApi api = Rest.Bank(new Uri(File.ReadAllText(bank.Office.Sub("bank", "invitation"))));
        long last = index ?? (await api.GetLedgerAsync(0, 1, default)).Count - 1;
        await Conditions.UntilAsync(IsStoredAsync, "the checkpoint is stored", ProcessRunner.Patience);

        async Task<bool> IsStoredAsync()
        {
            byte[] file = Convert.FromBase64String(await Page.EvaluateAsync<string>("""
                async () => {
                    const result = request => new Promise(done => request.onsuccess = () => done(request.result));
                    const { pin } = await (await fetch("/client.json")).json();
                    const database = await result(indexedDB.open(`bank-${pin}`));
                    const chunks = database.transaction("chunks").objectStore("chunks");
                    const key = (await result(chunks.getAllKeys())).find(each => each.endsWith("/checkpoint"));
                    return key ? btoa(String.fromCharCode(...await result(chunks.get(key)))) : "";
                }
                """));
            await File.WriteAllBytesAsync(Profile.Sub("mark"), file);
            return file.Length > 0 && CheckpointFile.Read(Profile.Sub("mark"))!.Checkpoint?.Index >= last;
        }
    }

    /// <summary>Closes the worker's database connection at its next use, as iOS does with a background tab.</summary>
    public Task CloseDatabaseAsync() => Page.Workers[^1].EvaluateAsync<object>("""
        () => {
            const real = globalThis.realTransaction ??= IDBDatabase.prototype.transaction;
            IDBDatabase.prototype.transaction = function (...parameters) {
                IDBDatabase.prototype.transaction = real;
                this.close();
                return real.apply(this, parameters);
            };
        }
        """);

    /// <summary>The browser's processes of one type, or all.</summary>
    public async Task<int[]> ProcessesAsync(string? type = null)
    {
        ICDPSession tools = await Page.Context.Browser!.NewBrowserCDPSessionAsync();
        return
        [
            .. (await tools.SendAsync("SystemInfo.getProcessInfo"))!.Value.GetProperty("processInfo").EnumerateArray()
                .Where(each => type is null || each.GetProperty("type").ValueEquals(type))
                .Select(each => each.GetProperty("id").GetInt32()),
        ];
    }

    public Task<ICDPSession> DevToolsAsync() => _context!.NewCDPSessionAsync(Page);

    public async ValueTask DisposeAsync()
    {
        await QuitAsync();
        Profile.Dispose();
    }
}
