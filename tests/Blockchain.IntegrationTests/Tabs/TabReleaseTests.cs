using System.Text.Json.Nodes;
using Blockchain.Core;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Releases;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

[Collection(LightTabCollection.Name)]
public sealed class TabReleaseTests(Chromium browser)
{
    private const string Load = """
        async text => {
            const result = request => new Promise(done => request.onsuccess = () => done(request.result));
            const dump = JSON.parse(text);
            for (const { name, version, stores, keyPaths } of dump.databases) {
                const request = indexedDB.open(name, version);
                request.onupgradeneeded = () => Object.entries(stores).forEach(([title, entries]) => {
                    const store = request.result.createObjectStore(title, { keyPath: keyPaths?.[title] });
                    for (const { key, value, base64, blob } of entries) {
                        const content = value ?? Uint8Array.from(atob(base64), each => each.charCodeAt(0));
                        store.put(blob ? new Blob([content]) : content, store.keyPath ? undefined : key);
                    }
                });
                (await result(request)).close();
            }
            Object.assign(localStorage, dump.localStorage);
        }
        """;

    // A snapshot starts with the name of the build that wrote it. 0.8.0 stored it among the chunks.
    private const string IsSnapshotOf = """
        async release => {
            const result = request => new Promise(done => request.onsuccess = () => done(request.result));
            const { pin } = await (await fetch("/client.json")).json();
            const database = await result(indexedDB.open(`bank-${pin}`));
            const chunks = database.transaction("chunks").objectStore("chunks");
            const first = await result(chunks.get("0:/data/clients/tara/snapshot"));
            database.close();
            const { loadSnapshot } = await import("/tab/snapshots.js");
            const bytes = first ?? await loadSnapshot(`bank-${pin}/data/clients/tara/snapshot`);
            return new TextDecoder("utf-16le").decode(bytes?.slice(4)).startsWith(`${release} `);
        }
        """;

    [TabFact]
    public async Task The_storage_of_0_6_0_opens_whole_and_pays_its_pending_payment_once()
    {
        Release release = new("0.6.0");
        await using WebBank bank = new([WebBank.RealBooks]);
        release.Unpack("tab.tar.gz", bank.Office.Path);
        await bank.StartAsync();
        string site = (await bank.RunAsync("invite", "--web")).Split('#')[0];
        await using Phone tara = new(browser);
        await tara.OpenAsync($"{site}client.json");
        await tara.Page.EvaluateAsync(Load, await File.ReadAllTextAsync(release.PathOf("tab-indexeddb.json")));

        await tara.Page.GotoAsync(site);

        await tara.SeeAsync("6.93");
        await tara.SeeAsync("Grüße");
        (await tara.Page.InnerTextAsync("main")).Should().NotContain("Your key is only", "it was backed up");
        await tara.Page.ReloadAsync();
        await tara.OnAsync("tara");

        // The stored draft shows its result, and does not offer to pay again.
        JsonNode pending = release.Expected("tab-indexeddb.json")["pending"]![0]!;
        await tara.Page.GotoAsync($"{site}#/review/{pending["paymentKey"]}");
        await tara.OnAsync("Paid");
        await tara.PayAliceAsync("afterward");
        (await bank.MemosAsync()).Should().EndWith(["pending-tara", "afterward"])
            .And.ContainSingle(memo => memo == "pending-tara");
        tara.ExpectNoErrors();
    }

    [TabFact]
    public async Task The_storage_of_0_10_0_pays_its_pending_payment_once_without_asking()
    {
        Release release = new("0.10.0");
        await using WebBank bank = new([WebBank.RealBooks]);
        release.Unpack("tab.tar.gz", bank.Office.Path);
        await bank.StartAsync();
        string site = (await bank.RunAsync("invite", "--web")).Split('#')[0];
        await using Phone tara = new(browser);
        await tara.OpenAsync($"{site}client.json");
        await tara.Page.EvaluateAsync(Load, await File.ReadAllTextAsync(release.PathOf("tab-indexeddb.json")));
        (await bank.MemosAsync()).Should().Equal("Grüße");

        await tara.Page.GotoAsync(site);

        await tara.SeeAsync($"{release.Expected("tab-indexeddb.json")["balance"]}");
        await tara.Page.ReloadAsync();
        await tara.SeeAsync("Up to date");
        await tara.PayAliceAsync("afterward");
        await tara.GoAsync("Overview", "tara");
        (await tara.Page.InnerTextAsync("main")).Should().NotContainAny("Held for review", "is missing");
        (await bank.MemosAsync()).Should().Equal("Grüße", "pending-tara", "afterward");
        tara.ExpectNoErrors();
    }

    [TabFact]
    public async Task The_storage_of_0_11_0_keeps_its_held_payment_its_collections_and_its_requests()
    {
        Release release = new("0.11.0");
        JsonNode expected = release.Expected("tab-indexeddb.json");
        await using WebBank bank = new([WebBank.RealBooks]);
        release.Unpack("tab.tar.gz", bank.Office.Path);
        await bank.StartAsync();
        string site = (await bank.RunAsync("invite", "--web")).Split('#')[0];
        await using Phone tara = new(browser);
        await tara.OpenAsync($"{site}client.json");
        await tara.Page.EvaluateAsync(Load, await File.ReadAllTextAsync(release.PathOf("tab-indexeddb.json")));

        await tara.Page.GotoAsync(site);

        await tara.SeeAsync("Up to date");
        await tara.SeeAsync($"{expected["balance"]}");
        await tara.PressAsync("You are owed");
        await tara.SeeAsync("31.00");
        (await tara.Page.InnerTextAsync("main")).Should().NotContain("32.00", "it was forgiven");
        await tara.Page.GotoAsync($"{site}{expected["paidRequest"]}");
        await tara.SeeAsync(RequestTests.AlreadyPaid);
        await tara.Page.GotoAsync($"{site}{expected["unpaidRequest"]}");
        await tara.SeeAsync("Tea 🌱");
        await tara.ConfirmAsync("Paid");
        (await bank.MemosAsync()).Should().NotContain("held-tara");

        await tara.GoAsync("Overview", "tara");
        await tara.Page.Locator("li", new() { HasText = "held-tara" }).GetByText("Send", new() { Exact = true })
            .ClickAsync();
        await tara.PressAsync("Send it");
        await tara.OnAsync("Paid");
        (await bank.MemosAsync()).Should().ContainSingle(memo => memo == "held-tara");
        (await bank.RunAsync("statement", "omar", bank.Address)).Should().Contain("12.25");
        tara.ExpectNoErrors();
    }

    [TabFact]
    public async Task The_storage_of_0_7_0_asks_about_its_unanswered_payment_even_without_local_storage()
    {
        Release release = new("0.7.0");
        await using WebBank bank = new([WebBank.RealBooks]);
        release.Unpack("class.tar.gz", bank.Office.Path);
        Directory.Move(bank.Office.Sub("ui", "bank"), bank.Office.Sub("bank"));
        await bank.StartAsync();
        string site = (await bank.RunAsync("invite", "--web")).Split('#')[0];
        JsonNode storage = JsonNode.Parse(await File.ReadAllTextAsync(release.PathOf("tab-indexeddb.json")))!;
        JsonNode unanswered = release.Expected("tab-indexeddb.json")["unanswered"]![0]!;

        foreach (JsonNode local in (JsonNode[])[storage["localStorage"]!.DeepClone(), new JsonObject()])
        {
            storage["localStorage"] = local;
            await using Phone tara = new(browser);
            await tara.OpenAsync($"{site}client.json");
            await tara.Page.EvaluateAsync(Load, storage.ToJsonString());

            await tara.Page.GotoAsync(site);

            await tara.SeeAsync("8.75");
            await tara.Page.Locator($"a[href$='{unanswered["paymentKey"]}']").ClickAsync();
            await tara.SeeAsync("Your earlier confirmation did not go through.");
            await tara.SeeAsync("2.22");
            (await bank.RunAsync("statement", "tara", bank.Address)).Should().Contain("8.75").And.NotContain("2.22");
        }
    }

    [TabFact]
    public Task The_storage_of_0_8_0_shows_its_last_known_balance_and_replaces_its_snapshot() =>
        ShouldReplaceSnapshotAsync(new("0.8.0"), "download-killed.tar.gz", memo: "<b id=zz>hi</b>");

    [TabFact]
    public Task The_storage_of_0_9_0_shows_its_last_known_balance_and_replaces_its_snapshot() =>
        ShouldReplaceSnapshotAsync(new("0.9.0"), "tab.tar.gz", memo: "Grüße");

    private async Task ShouldReplaceSnapshotAsync(Release release, string bankArchive, string memo)
    {
        JsonNode expected = release.Expected("tab-indexeddb.json");
        await using WebBank bank = new([WebBank.RealBooks]);
        release.Unpack(bankArchive, bank.Office.Path);
        await bank.StartAsync();
        string site = (await bank.RunAsync("invite", "--web")).Split('#')[0];
        await using Phone tara = new(browser);
        await tara.OpenAsync($"{site}client.json");
        await tara.Page.EvaluateAsync(Load, await File.ReadAllTextAsync(release.PathOf("tab-indexeddb.json")));
        (await tara.Page.EvaluateAsync<bool>(IsSnapshotOf, release.Version)).Should().BeTrue();
        TaskCompletionSource<IRoute> worker = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await tara.Page.RouteAsync("**/tab/worker.js", route => worker.TrySetResult(route));

        await tara.Page.GotoAsync(site, new() { WaitUntil = WaitUntilState.DOMContentLoaded });

        await tara.SeeAsync("not checked yet");
        (await tara.Page.InnerTextAsync("main")).Should().ContainAll($"{expected["lastKnownBalance"]}", memo);
        await (await worker.Task.WaitAsync(ProcessRunner.Patience)).ContinueAsync();
        await tara.SeeAsync("Up to date");
        await tara.SeeAsync($"{expected["balance"]}");
        await tara.SeeAsync(memo);
        await Conditions.UntilAsync(
            () => tara.Page.EvaluateAsync<bool>(IsSnapshotOf, ProgramVersion.Current.Release),
            "the snapshot is replaced", ProcessRunner.Patience);
        await tara.PayAliceAsync("afterward");
        (await bank.MemosAsync()).Should().EndWith("afterward");
        tara.ExpectNoErrors();
    }
}
