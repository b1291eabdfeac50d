using System.Diagnostics;
using Blockchain.Benchmarks.Joining;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>A tab on a ledger that is long enough for a snapshot.</summary>
[Collection(TabCollection.Name)]
public sealed class TabSnapshotTests(Chromium browser) : IAsyncLifetime
{
    // Declares `chunks`, the stored files.
    private const string OpenStore = """
        const result = request => new Promise(done => request.onsuccess = () => done(request.result));
        const { pin } = await (await fetch("/client.json")).json();
        const database = await result(indexedDB.open(`bank-${pin}`));
        const chunks = database.transaction("chunks", "readwrite").objectStore("chunks");
        """;

    // Declares `snapshots`, the cache, with the `key` and `blob` of its only snapshot. It may also hold a probe.
    private const string OpenCache = """
        const result = request => new Promise(done => request.onsuccess = () => done(request.result));
        const { openDatabase } = await import("/tab/database.js");
        const database = await openDatabase("snapshots", 1, ["snapshots"]);
        const snapshots = database.transaction("snapshots", "readwrite").objectStore("snapshots");
        const { key, value: blob } = await result(snapshots.openCursor(IDBKeyRange.bound("bank-", "bank."))) ?? {};
        """;

    // Every commit exceeds the quota until the snapshot is deleted. Chromium would apply a real one at an unknown time.
    private const string FillStorage = """
        () => {
            const [commit, clear] = [IDBTransaction.prototype.commit, IDBObjectStore.prototype.clear];
            IDBTransaction.prototype.commit = function () {
                Object.defineProperty(this, "error", { value: new DOMException("full", "QuotaExceededError") });
                this.abort();
            };
            IDBObjectStore.prototype.clear = function () {
                IDBTransaction.prototype.commit = commit;
                return clear.call(this);
            };
        }
        """;

    private readonly WebBank _bank = WebBank.Prepare();
    private readonly Phone _bob = new(browser);
    private string _link = null!;

    public async ValueTask InitializeAsync()
    {
        RealisticLedger.Write(_bank.Office.Path, blocks: 1_100, accounts: 3);
        await _bank.StartAsync();
        await _bank.RunAsync("client", "--bank", _bank.Address, "--name", "alice", "-c", "balance");
        _link = (await _bank.RunAsync("invite", "--web")).Trim();
        await _bob.OpenAsync(_link);
        await _bob.TypeAsync("Choose an account name", "bob");
    }

    public async ValueTask DisposeAsync()
    {
        await _bob.DisposeAsync();
        await _bank.DisposeAsync();
    }

    [TabFact]
    public async Task A_return_visit_keeps_an_intact_snapshot_and_replaces_a_torn_one()
    {
        await JoinAsync();
        string first = await AwaitSnapshotAsync();
        await _bob.PayAliceAsync("before");

        await ReturnAndPayAsync();
        (await ReadSnapshotAsync()).Should().Be(first);

        await _bob.Page.GotoAsync($"{_bob.Origin}/client.json");
        await _bob.Page.EvaluateAsync($$"""
            async () => {
                {{OpenCache}}
                snapshots.put(blob.slice(0, 32768), key);
                await new Promise(done => snapshots.transaction.oncomplete = done);
            }
            """);
        await ReturnAndPayAsync();
        (await AwaitSnapshotAsync()).Should().NotBe(first);
        (await _bank.MemosAsync()).Should().Equal("before", "returned", "returned");
    }

    [TabFact]
    public async Task Damage_to_the_blocks_that_a_snapshot_covers_is_found()
    {
        await JoinAsync();
        await AwaitSnapshotAsync();
        await _bob.AwaitCheckpointAsync(_bank);
        await _bob.Page.GotoAsync($"{_bob.Origin}/client.json");
        await _bob.Page.EvaluateAsync($$"""
            async () => {
                {{OpenStore}}
                const key = "32768:/data/clients/bob/chain.log", bytes = await result(chunks.get(key));
                bytes[100] ^= 1;
                await result(chunks.put(bytes, key));
            }
            """);

        await _bob.Page.GotoAsync(_bob.Origin);

        await _bob.SeeAsync("damaged");
        (await _bob.Page.EvaluateAsync<string?>("localStorage.getItem('last-known')")).Should().BeNull();
    }

    [TabFact]
    public Task A_tab_that_is_killed_while_it_stores_blocks_opens_correctly() => KillWhileStoringAsync("chain.log");

    [TabFact]
    public Task A_tab_that_is_killed_while_it_stores_a_snapshot_opens_correctly() => KillWhileStoringAsync("snapshot");

    [TabFact]
    public async Task An_account_works_without_room_for_its_snapshot()
    {
        Task refused = await InterruptAsync("snapshot", """throw new DOMException("full", "QuotaExceededError");""");
        await JoinAsync();
        await refused;

        await _bob.PayAliceAsync("before");

        (await ReadSnapshotAsync()).Should().BeEmpty();
        await ReturnAndPayAsync();

        await AwaitSnapshotAsync();
        await _bob.Page.Workers.Single().EvaluateAsync<object>(FillStorage);
        await _bob.PayAliceAsync("full");

        (await ReadSnapshotAsync()).Should().BeEmpty();
        (await _bank.MemosAsync()).Should().Equal("before", "returned", "full");
    }

    private async Task KillWhileStoringAsync(string file)
    {
        Task hanging = await InterruptAsync(file, "for (;;);");
        await _bob.PressAsync("Open my account");
        await hanging;

        Array.ForEach(await _bob.ProcessesAsync("renderer"), id => Process.GetProcessById(id).Kill());

        await ReturnAndPayAsync();
        await AwaitSnapshotAsync();
        await ReturnAndPayAsync();
        (await _bank.MemosAsync()).Should().Equal("returned", "returned");
    }

    /// <summary>Runs a statement in the worker when it stores a snapshot, or another file's second chunk.</summary>
    /// <returns>A task that completes at that moment.</returns>
    private async Task<Task> InterruptAsync(string file, string statement)
    {
        await _bob.Page.EvaluateAsync("void (new BroadcastChannel('test').onmessage = () => window.isHit = true)");
        await _bob.Page.Workers.Single().EvaluateAsync<object>($$"""
            () => {
                const [put, page] = [IDBObjectStore.prototype.put, new BroadcastChannel("test")];
                IDBObjectStore.prototype.put = function (value, key) {
                    if (key.endsWith("/bob/{{file}}") && (value instanceof Blob || key.startsWith("32768:"))) {
                        page.postMessage(key);
                        {{statement}}
                    }
                    return put.call(this, value, key);
                };
            }
            """);
        return Conditions.UntilAsync(
            () => _bob.Page.EvaluateAsync<bool>("window.isHit === true"), $"{file} is stored", ProcessRunner.Patience);
    }

    private async Task JoinAsync()
    {
        await _bob.PressAsync("Open my account");
        await _bob.OnAsync("Your account is ready");
    }

    private async Task ReturnAndPayAsync()
    {
        await _bob.QuitAsync();
        await _bob.OpenAsync(_link);
        await _bob.SeeAsync("Up to date");
        await _bob.PayAliceAsync("returned");
        _bob.ExpectNoErrors();
    }

    /// <summary>Its first bytes, which name its head; empty if none is stored.</summary>
    private Task<string> ReadSnapshotAsync() => _bob.Page.EvaluateAsync<string>($$"""
        async () => {
            {{OpenCache}}
            return blob ? new Uint8Array(await blob.slice(0, 300).arrayBuffer()).join() : "";
        }
        """);

    private async Task<string> AwaitSnapshotAsync()
    {
        await Conditions.UntilAsync(
            async () => await ReadSnapshotAsync() != string.Empty, "a snapshot is stored", ProcessRunner.Patience);
        return await ReadSnapshotAsync();
    }
}
