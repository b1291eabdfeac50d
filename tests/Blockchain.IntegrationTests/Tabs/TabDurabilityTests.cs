using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Nothing is lost or paid twice, whatever happens to the tab, its network or its storage.</summary>
[Collection(TabCollection.Name)]
public sealed class TabDurabilityTests(Chromium browser) : IAsyncLifetime
{
    private readonly Phone _bob = new(browser);
    private WebBank _bank = null!;

    public async ValueTask InitializeAsync() => _bank = await WebBank.CreateAsync();

    public async ValueTask DisposeAsync()
    {
        await _bob.DisposeAsync();
        await _bank.DisposeAsync();
    }

    [TabFact]
    public async Task A_pending_payment_survives_a_reload_a_second_tab_and_a_closed_browser()
    {
        await _bob.JoinAsync(_bank, "bob");
        await using ProcessRunner alice = await PayAndStayPendingAsync();

        await _bob.Page.ReloadAsync();
        await _bob.OnAsync("Waiting");
        IPage first = _bob.Page;
        await _bob.OpenAsync(first.Url);
        await _bob.OnAsync("Waiting");
        await first.GetByText("Open in another tab").WaitForAsync();
        await first.GetByText("Use it here").ClickAsync();
        await _bob.SeeAsync("Open in another tab");
        await _bob.CheckAsync("tab-elsewhere");
        await _bob.QuitAsync();
        await alice.SendLineAsync("delay off");
        (await _bank.MemosAsync()).Should().BeEmpty();

        await _bob.OpenAsync(_bank.Link);
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task After_a_reload_the_prompt_shows_what_became_of_its_transfer()
    {
        await _bob.JoinAsync(_bank, "bob");
        await using ProcessRunner alice = await StartSlowMemberAsync();
        await _bob.GoAsync("Algorithm", "Algorithm");
        await _bob.RunAsync("t alice 1 once");

        await _bob.Page.ReloadAsync();
        await _bob.Page.GetByLabel("Results").GetByText(": queued").First.WaitForAsync();
        await alice.SendLineAsync("delay off");
        await _bob.SeeAsync("balance 10.00 -> 9.00");
        await _bob.Page.ReloadAsync();

        await _bob.Page.GetByLabel("Results").GetByText(": SUCCESS").First.WaitForAsync();
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task A_tab_in_the_lock_group_stops_when_its_account_opens_on_another_device()
    {
        await _bob.JoinAsync(_bank, "bob");
        string backup = await _bob.DownloadAsync("Save a backup", _bank.Office);
        await _bob.GoAsync("Algorithm", "Algorithm");
        await _bob.SeeAsync("bob (view");

        await using Phone other = new(browser);
        await other.OpenAsync(_bob.Origin);
        await other.RestoreAsync(backup);
        await other.GoAsync("Algorithm", "Algorithm");

        await _bob.OnAsync("Your account was opened somewhere else");
        await _bob.CheckAsync("tab-superseded");
        await other.PayAliceAsync("once");
        (await _bank.MemosAsync()).Should().Equal("once");
    }

    [TabFact]
    public async Task A_payment_whose_result_is_lost_with_the_connection_is_paid_once()
    {
        await _bob.JoinAsync(_bank, "bob");
        await _bob.ReviewPaymentAsync("alice", "1", "once");
        await _bob.OnAsync("Review this");

        // The network fails just after the request to the bank, which is the first frame with the memo.
        await _bob.Page.Workers.Single().EvaluateAsync<object>("""
            () => {
                const send = WebSocket.prototype.send;
                WebSocket.prototype.send = function (bytes) {
                    send.call(this, bytes);
                    if (new TextDecoder().decode(bytes).includes("once")) {
                        this.close();
                        WebSocket.prototype.send = function () { this.close(); };
                    }
                };
                globalThis.reconnect = () => { WebSocket.prototype.send = send; };
            }
            """);
        await _bob.ConfirmAsync("Waiting");
        _bank.Network.Refuse(true);
        _bank.Network.Cut();
        (await _bank.MemosAsync()).Should().Equal("once");
        await _bob.SeeAsync("cannot be reached");
        await _bob.CheckAsync("tab-offline");

        await _bob.Page.Workers.Single().EvaluateAsync<object>("reconnect()");
        _bank.Network.Refuse(false);
        await _bob.OnAsync("Paid");
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task A_frozen_tab_blocks_nobody_and_pays_when_it_wakes()
    {
        await _bob.JoinAsync(_bank, "bob");
        await using ProcessRunner alice = await PayAndStayPendingAsync();
        int[] frozen = await FreezeAsync();

        await alice.SendLineAsync("delay off\nt bob 2 meanwhile");
        await alice.WaitForOutputAsync("SUCCESS");
        (await _bank.MemosAsync()).Should().Equal("meanwhile");
        Array.ForEach(frozen, id => UnixSignals.Send(id, UnixSignal.Continue));

        await _bob.OnAsync("Paid");
        (await _bank.MemosAsync()).Should().Equal("meanwhile", "once");
    }

    [TabFact]
    public async Task Full_storage_stops_the_client_and_the_payment_is_still_made_once()
    {
        await _bob.JoinAsync(_bank, "bob");
        await _bob.ReviewPaymentAsync("alice", "1", "once");
        await _bob.OnAsync("Review this");

        // Chromium caches the free space, so a lower quota would take effect at an unknown time.
        await _bob.Page.Workers.Single().EvaluateAsync<object>("""
            () => {
                const put = IDBObjectStore.prototype.put;
                IDBObjectStore.prototype.put = function (value, key) {
                    if (key.endsWith("intents.log")) {
                        throw new DOMException("full", "QuotaExceededError");
                    }
                    return put.call(this, value, key);
                };
            }
            """);
        await _bob.PressAsync("Confirm");
        await _bob.OnAsync("This browser's storage is full");
        await _bob.SeeAsync("Back up the key of bob");
        await _bob.CheckAsync("tab-full");

        // The request may have reached the bank before the write failed.
        await _bob.PressAsync("Try again");
        await ((await _bank.MemosAsync()) is [] ? _bob.ConfirmAsync("Paid") : _bob.SeeAsync("already paid"));
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task A_client_that_fails_with_a_pending_payment_warns_that_it_may_still_be_made()
    {
        await _bob.JoinAsync(_bank, "bob");
        await using ProcessRunner alice = await PayAndStayPendingAsync();

        await _bob.Page.Workers.Single().EvaluateAsync<object>("() => reportError(new Error('out of memory'))");
        await _bob.OnAsync("The client could not run");
        await _bob.SeeAsync("may still go through");

        await alice.SendLineAsync("delay off");
        await _bob.PressAsync("Try again");
        await _bob.OnAsync("Paid");
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task When_storage_is_cleared_the_key_can_still_be_saved_and_restored()
    {
        await _bob.JoinAsync(_bank, "bob");
        await _bob.PayAliceAsync("once");

        await (await _bob.DevToolsAsync()).SendAsync(
            "Storage.clearDataForOrigin", new() { ["origin"] = _bob.Origin, ["storageTypes"] = "all" });
        await _bob.OnAsync("This browser's storage was cleared");
        const string MayLeave = "dispatchEvent(new Event('beforeunload', { cancelable: true }))";
        (await _bob.Page.EvaluateAsync<bool>(MayLeave)).Should().BeFalse();
        string backup = await _bob.DownloadAsync("Save a backup", _bank.Office);
        (await _bob.ReadRecoveryTextAsync()).Should().StartWith("BANKKEY-");
        await _bob.CheckAsync("tab-cleared");
        (await _bob.Page.EvaluateAsync<bool>(MayLeave)).Should().BeFalse("the browser may have blocked the download");
        await _bob.PressAsync("I have it in a safe place");
        (await _bob.Page.EvaluateAsync<bool>(MayLeave)).Should().BeTrue();

        await _bob.OpenAsync(_bob.Origin);
        await _bob.RestoreAsync(backup);
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task A_closed_database_connection_is_reopened()
    {
        await _bob.JoinAsync(_bank, "bob");
        await _bob.CloseDatabaseAsync();

        await _bob.PayAliceAsync("once");

        await _bob.Page.ReloadAsync();
        await _bob.OnAsync("Paid");
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task A_killed_browser_still_shows_the_result_of_a_confirmed_payment()
    {
        await _bob.JoinAsync(_bank, "bob");
        await using ProcessRunner alice = await PayAndStayPendingAsync();
        string review = _bob.Page.Url;

        await _bob.KillAsync();
        await alice.SendLineAsync("delay off");

        // What a killed browser has written of its local storage depends on timing, so the confirmation is removed.
        await _bob.OpenAsync("about:blank");
        await _bob.Page.AddInitScriptAsync("""
            Object.keys(localStorage).filter(key => key.startsWith("draft:")).forEach(key => {
                const { sentMs, status, revision, ...reviewed } = JSON.parse(localStorage[key]);
                localStorage[key] = JSON.stringify(reviewed);
            })
            """);
        await _bob.Page.GotoAsync(review.Split('#')[0]);
        await _bob.PressAsync("See the result");
        await _bob.OnAsync("Paid");
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task A_join_whose_answer_is_lost_does_not_take_the_name()
    {
        await _bob.OpenAsync(_bank.Link);
        await _bob.TypeAsync("Choose an account name", "bob");
        await _bob.Page.Workers.Single().EvaluateAsync<object>("""
            () => {
                const real = fetch;
                globalThis.fetch = (url, options) => real(url, options)
                    .then(answer => `${url}`.endsWith("/join") ? new Response("", { status: 504 }) : answer);
            }
            """);
        await _bob.PressAsync("Open my account");
        await _bob.SeeAsync("504");
        await _bob.PressAsync("Start over");
        await _bob.OnAsync("Welcome");

        await _bob.Page.ReloadAsync();
        await _bob.TypeAsync("Choose an account name", "bob");
        await _bob.PressAsync("Open my account");

        await _bob.PayAliceAsync("once");
        await ExpectPaidOnceAsync();
    }

    [TabFact]
    public async Task A_browser_that_cannot_store_the_key_opens_no_account()
    {
        await _bob.OpenAsync(new Uri(new Uri(_bank.Link), "/icon.svg").ToString());
        await (await _bob.DevToolsAsync()).SendAsync(
            "Storage.overrideQuotaForOrigin", new() { ["origin"] = _bob.Origin, ["quotaSize"] = 1 });
        await _bob.Page.GotoAsync(_bank.Link);
        await _bob.OnAsync("This browser's storage is full");

        await using Phone blocking = new(browser);
        await File.WriteAllTextAsync(
            Path.Combine(Directory.CreateDirectory(blocking.Profile.Sub("Default")).FullName, "Preferences"),
            """{"profile":{"default_content_setting_values":{"cookies":2}}}""");
        await blocking.OpenAsync(_bank.Link);
        await blocking.OnAsync("This browser cannot store your key");
        await blocking.CheckAsync("tab-blocked");

        await using Phone failing = new(browser);
        await failing.OpenAsync(_bank.Link);
        await failing.TypeAsync("Choose an account name", "bob");
        await failing.CheckAsync("tab-name");

        // The write fails late enough for a client that did not wait for it to have joined.
        await failing.Page.Workers.Single().EvaluateAsync<object>("""
            () => {
                IDBTransaction.prototype.commit = function () {
                    const end = Date.now() + 4000;
                    const stall = () => Date.now() < end
                        ? this.objectStore("meta").count().addEventListener("success", stall) : this.abort();
                    stall();
                };
            }
            """);
        await failing.PressAsync("Open my account");
        await failing.OnAsync("has failed");
        (await _bank.AsAliceAsync("balance all")).Should().NotContain("bob");
    }

    /// <summary>Stops the browser's renderer processes, as a phone does with a background tab.</summary>
    private async Task<int[]> FreezeAsync()
    {
        int[] renderers = await _bob.ProcessesAsync("renderer");
        Array.ForEach(renderers, id => UnixSignals.Send(id, UnixSignal.Stop));
        return renderers;
    }

    private async Task<ProcessRunner> StartSlowMemberAsync()
    {
        ProcessRunner alice = ProcessRunner.Start(_bank.Office, "client", "--name", "alice", "--delay", "60s");
        await alice.SendLineAsync("peers\nbalance");
        await alice.WaitForOutputAsync("10.00");
        return alice;
    }

    /// <returns>The member whose reply the payment waits for.</returns>
    private async Task<ProcessRunner> PayAndStayPendingAsync()
    {
        ProcessRunner alice = await StartSlowMemberAsync();
        await _bob.ReviewPaymentAsync("alice", "1", "once");
        await _bob.ConfirmAsync("Waiting");
        return alice;
    }

    private async Task ExpectPaidOnceAsync()
    {
        await _bob.GoAsync("Overview", "bob");
        await _bob.Page.Locator(".figure:text-is('9.00')").First.WaitForAsync();

        // Transfers are sent in order, so a duplicate would come before this one.
        await _bob.PayAliceAsync("next");
        (await _bank.MemosAsync()).Should().Equal("once", "next");
    }
}
