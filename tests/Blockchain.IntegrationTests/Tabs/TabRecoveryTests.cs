using System.Collections.Concurrent;
using System.IO.Compression;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>A key outlives its browser and the bank's address, and no stopped account is a dead end.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabRecoveryTests(Chromium browser) : IAsyncLifetime
{
    private readonly Phone _bob = new(browser);
    private WebBank _bank = null!;

    public async ValueTask InitializeAsync()
    {
        _bank = await WebBank.CreateAsync("--tls");
        await _bob.JoinAsync(_bank, "bob");
    }

    public async ValueTask DisposeAsync()
    {
        await _bob.DisposeAsync();
        await _bank.DisposeAsync();
    }

    [TabFact]
    public async Task A_recovery_text_moves_the_account_to_another_browser_and_to_the_program_and_back()
    {
        string text = await _bob.ReadRecoveryTextAsync();
        await _bob.PressAsync("Copy");
        await _bob.SeeAsync("Copied.");
        await _bob.CheckAsync("tab-recovery-text");
        await _bob.QuitAsync();

        await using Phone other = new(browser);
        await other.OpenAsync(_bank.Link.Split('#')[0]);
        ConcurrentQueue<string> sent = [];
        other.Page.Context.Request += (_, request) => sent.Enqueue(request.Url + request.PostData);
        await other.RestoreFromTextAsync(text.Remove(20, 1));
        await other.SeeAsync("has a typo");
        await other.CheckAsync("tab-recovery-typo");
        await other.RestoreFromTextAsync(text.ToLowerInvariant().Replace("-", " \n"));
        await other.PayAliceAsync("browser");
        string.Concat(sent).Should().Contain("/ledger").And.NotContainEquivalentOf("BANKKEY");
        await other.QuitAsync();

        await using Visit program = await Visit.StartAsync(browser);
        await program.RestoreFromTextAsync(text);
        await program.SeeAsync("general invitation too");
        await program.TypeAsync("Your group's address", _bank.Address);
        await program.PressAsync("Use this text");
        await program.ReviewPaymentAsync("alice", "1", "program");
        await program.ConfirmAsync("Paid");
        await program.GoAsync("Settings", "Settings");
        (await program.ReadRecoveryTextAsync()).Should().Be(text);
        await program.PressAsync("Replace my key");
        await program.PressAsync("Confirm");
        await program.OnAsync("Your key has been replaced");
        string newer = await program.ReadRecoveryTextAsync();
        await program.SendAsync("POST /page/close");

        await _bob.OpenAsync(_bank.Link.Split('#')[0]);
        await _bob.OnAsync("no longer works");
        await _bob.PressAsync("Start over");
        await _bob.RestoreFromTextAsync(text);
        await _bob.SeeAsync("has been replaced since");
        await _bob.RestoreFromTextAsync(newer);
        await _bob.PayAliceAsync("back");
        (await _bank.MemosAsync()).Should().Equal("browser", "program", "back");
    }

    [TabFact]
    public async Task A_recovery_text_opens_no_account_at_another_bank()
    {
        string text = await _bob.ReadRecoveryTextAsync();
        await using WebBank stranger = await WebBank.CreateAsync();

        await _bob.OpenAsync(stranger.Link);
        await _bob.RestoreFromTextAsync(text);

        await _bob.SeeAsync("another ledger");
        (await stranger.AsAliceAsync("balance all")).Should().NotContain("bob");
    }

    /// <summary>The steps under "Hand over the bank" in docs/restore.md.</summary>
    [TabFact]
    public async Task Members_follow_the_bank_to_a_new_address()
    {
        await using Phone late = new(browser);
        await late.JoinAsync(_bank, "cy");
        await late.AwaitCheckpointAsync(_bank);
        await late.QuitAsync();
        string text = await _bob.ReadRecoveryTextAsync();
        await _bob.PayAliceAsync("before");

        await using WebBank next = WebBank.Prepare("--tls");
        await _bank.StopAsync();
        await _bob.GoAsync("Settings", "Settings");
        await _bob.PressAsync("Use another account");
        await _bob.SeeAsync("Keep the page open.");
        await _bank.RunAsync("backup", next.Office.Sub("handover", "bank"));
        await _bank.RunAsync("backup", next.Office.Sub("handover", "alice"), "--name", "alice");
        await next.RunAsync("restore", next.Office.Sub("handover", "bank"));
        await next.RunAsync("restore", next.Office.Sub("handover", "alice"), "--name", "alice");
        await next.StartAsync();
        await next.RunAsync("admin", "release", "--yes");
        await next.RunAsync("invite", "--new");
        string invitation = (await next.RunAsync("invite")).Split('"')[1];
        await next.RunAsync("client", "--name", "alice", "--bank", invitation, "-c", "balance");
        string link = (await next.RunAsync("invite", "--web")).Trim();

        await _bob.OpenAsync(link);
        await _bob.RestoreFromTextAsync(text);
        await _bob.PayAliceAsync("after");

        // A member without a text needs only the page at the old address, even if no bank answers there.
        await using StaticSite old = await StaticSite.ServeExportAsync(next, _bank.WebPort);
        await late.OpenAsync(_bank.Link.Split('#')[0]);
        await late.GoAsync("Settings", "Settings");
        string rescued = await late.ReadRecoveryTextAsync();
        await late.OpenAsync(link);
        await late.RestoreFromTextAsync(rescued);
        await late.PayAliceAsync("late");
        (await next.AsAliceAsync("history")).Should().ContainAll("before", "after", "late");
    }

    [TabFact]
    public async Task A_suspended_account_can_save_its_key_and_its_records()
    {
        string text = await _bob.ReadRecoveryTextAsync();
        await _bob.AwaitCheckpointAsync(_bank);
        await _bank.RunAsync("admin", "suspend", "bob");
        await _bob.OnAsync("Your account is suspended");
        await _bob.PressAsync("Show my history");
        await _bob.SeeAsync("Opening balance");

        (await _bob.ReadRecoveryTextAsync()).Should().Be(text);
        await _bob.CheckAsync("tab-suspended");
        (await SaveRecordsAsync()).Should().BeEquivalentTo("chain.log", "checkpoint");
        await _bank.RunAsync("verify", _bank.Office.Sub("records"));
    }

    [TabFact]
    public async Task A_damaged_chain_is_fetched_again_and_kept_as_evidence()
    {
        string text = await _bob.ReadRecoveryTextAsync();
        await _bob.PayAliceAsync("before");
        await DamageAsync();
        (await _bob.Page.TextContentAsync("main")).Should().NotContain("Move");
        await _bob.CheckAsync("tab-damaged");
        await _bob.PressAsync("Fetch the records again");
        await _bob.PayAliceAsync("repaired");
        await _bob.GoAsync("Settings", "Settings");
        (await SaveRecordsAsync()).Should().ContainMatch("evidence/damaged-*/chain.log").And.HaveCount(4);

        await DamageAsync();
        await _bob.PressAsync("Start over");
        await _bob.RestoreFromTextAsync(text);
        await _bob.PayAliceAsync("restored");
        (await _bank.MemosAsync()).Should().Equal("before", "repaired", "restored");
    }

    [TabFact]
    public async Task Damage_does_not_let_the_bank_drop_a_payment_unnoticed()
    {
        await _bank.RunAsync("backup", _bank.Office.Sub("backup"));
        await _bob.PayAliceAsync("lost");
        await DamageAsync();
        await _bank.RestoreAsync();
        await _bob.PressAsync("Fetch the records again");
        await _bob.SeeAsync("is being restored");
        await _bank.RunAsync("admin", "release", "--yes");

        await _bob.PressAsync("Fetch the records again");

        await _bob.SeeAsync("payments that you had verified may be missing");
        await _bob.CheckAsync("tab-repair-loss");
        await _bob.Page.GetByLabel("I have checked with my treasurer").CheckAsync();
        await _bob.PressAsync("Continue anyway");
        await _bob.PayAliceAsync("again");
        (await _bank.MemosAsync()).Should().Equal("again");
    }

    private async Task<string[]> SaveRecordsAsync()
    {
        string zip = await _bob.DownloadAsync("Save the records", _bank.Office);
        await using ZipArchive archive = await ZipFile.OpenReadAsync(zip);
        await archive.ExtractToDirectoryAsync(_bank.Office.Sub("records"));
        return [.. archive.Entries.Select(entry => entry.FullName)];
    }

    private async Task DamageAsync()
    {
        await _bob.AwaitCheckpointAsync(_bank);
        string origin = _bob.Origin;
        await _bob.Page.GotoAsync($"{origin}/icon.svg");
        await _bob.Page.EvaluateAsync("""
            async () => {
                const result = request => new Promise(done => request.onsuccess = () => done(request.result));
                const { pin } = await (await fetch("/client.json")).json();
                const database = await result(indexedDB.open(`bank-${pin}`));
                const chunks = database.transaction("chunks", "readwrite").objectStore("chunks");
                const bytes = await result(chunks.get("0:/data/clients/bob/chain.log"));
                bytes[400] ^= 1;
                chunks.put(bytes, "0:/data/clients/bob/chain.log");
                await new Promise(done => chunks.transaction.oncomplete = done);
            }
            """);
        await _bob.Page.GotoAsync(origin);
        await _bob.OnAsync("are damaged");
    }
}
