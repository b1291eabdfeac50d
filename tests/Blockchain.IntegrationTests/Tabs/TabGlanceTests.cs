using System.Text.RegularExpressions;
using Blockchain.Core;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>The last known balance, which a return visit shows before its client runs.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabGlanceTests(Chromium browser) : IAsyncLifetime
{
    private const string Memo = "<img src=x onerror=alert(1)>";
    private const string Stored = "localStorage.getItem('last-known')";

    private readonly Phone _bob = new(browser);
    private TaskCompletionSource _start = new();
    private WebBank _bank = null!;

    private ILocator Balance => _bob.Page.Locator("#last-known");

    public async ValueTask InitializeAsync()
    {
        _bank = await WebBank.CreateAsync(WebBank.RealBooks);
        await _bob.JoinAsync(_bank, "bob");
        await _bob.PayAliceAsync(Memo);
        await Conditions.UntilAsync(
            () => _bob.Page.EvaluateAsync<bool>($"JSON.parse({Stored})?.balance === '9.00'"), "the balance is stored",
            ProcessRunner.Patience);
    }

    public async ValueTask DisposeAsync()
    {
        _start.TrySetResult();
        await _bob.DisposeAsync();
        await _bank.DisposeAsync();
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task It_shows_without_the_client_as_unchecked_and_then_gives_way_to_the_current_balance()
    {
        string site = await LeaveAsync();
        await _bank.AsAliceAsync("t bob 3 meanwhile");

        await VisitWithoutClientAsync(site);

        await Assertions.Expect(Balance).ToContainTextAsync("9.00");
        (await _bob.Page.InnerTextAsync("body")).Should().Contain("not checked yet").And.Contain(Memo)
            .And.NotContain("Up to date");
        await _bob.CheckAsync("tab-last-known");
        _start.SetResult();
        await _bob.SeeAsync("meanwhile");
        await Assertions.Expect(Balance).ToHaveCountAsync(0);
        await _bob.SeeAsync("12.00");
        _bob.ExpectNoErrors();
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task The_balance_stays_marked_and_Review_waits_while_the_running_client_catches_up()
    {
        string site = await LeaveAsync();
        await _bank.AsAliceAsync(string.Join("; ", Enumerable.Repeat("t bob 0.01", 300)));
        TaskCompletionSource download = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await _bob.Page.Context.RouteAsync("**/ledger?*", async route =>
        {
            await download.Task;
            await route.ContinueAsync();
        });

        await _bob.Page.GotoAsync(site);

        await _bob.SeeAsync("Available to spend");
        await _bob.SeeAsync("Records downloaded: ");
        (await _bob.Page.InnerTextAsync("body")).Should().ContainAll("Your balance is not checked yet.", "9.00");
        await _bob.CheckAsync("tab-catching-up");
        await FillAsync("11", "needs the new records");
        await _bob.PressAsync("Review");
        await _bob.SeeAsync("The review opens when your account is up to date.");
        download.SetResult();
        await _bob.SeeAsync("Nothing happens until you confirm.");
        await _bob.GoAsync("Overview", "bob");
        await _bob.SeeAsync("Up to date");
        (await _bob.Page.InnerTextAsync("body")).Should().Contain("12.00").And.NotContain("not checked");
    }

    [TabFact]
    public async Task A_partial_copy_says_so_while_offline_and_is_not_remembered()
    {
        await _bob.AwaitCheckpointAsync(_bank);
        string site = await LeaveAsync(), list = _bank.Office.Sub("list.csv");
        await _bank.RunAsync("admin", "deposit", "alice", "50", "--key", "funds");
        await File.WriteAllLinesAsync(
            list, ["to,amount,key", .. Enumerable.Range(0, Limits.FetchBlocks + 100).Select(i => $"bob,0.01,k{i}")]);
        await _bank.AsAliceAsync($"t bob 3; pay '{list}' --yes");
        await _bob.Page.Context.RouteAsync(new Regex(@"/ledger\?from=\d{4}"), _ => { });

        await _bob.Page.GotoAsync(site);
        await _bob.SeeAsync("12.00");
        await _bank.StopAsync();

        await _bob.SeeAsync("The bank cannot be reached.");
        (await _bob.Page.InnerTextAsync("#lost")).Should().Contain("Your records are incomplete.");
        (await _bob.Page.EvaluateAsync<string>($"JSON.parse({Stored}).balance")).Should().Be("9.00");
        await _bob.CheckAsync("tab-incomplete");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_payment_that_is_filled_in_early_keeps_its_text_and_focus_and_sees_new_members()
    {
        string site = await LeaveAsync();
        await _bank.RunAsync("client", "--bank", _bank.Address, "--name", "alice2", "-c", "balance");
        await VisitWithoutClientAsync(site);
        await FillAsync("2", "ear");
        await _bob.CheckAsync("tab-early-payment");

        _start.SetResult();
        await _bob.SeeAsync("alice2");
        await _bob.Page.Keyboard.TypeAsync("ly");
        await _bob.Page.Keyboard.PressAsync("Enter");

        await _bob.ConfirmAsync("Paid");
        (await _bank.MemosAsync()).Should().Equal(Memo, "early");
        _bob.ExpectNoErrors();
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_request_shows_without_the_client_and_then_gives_way_to_its_review()
    {
        string site = await LeaveAsync();
        string request = await _bob.Page.EvaluateAsync<string>($$"""
            async () => (await import("/member/request-link.js"))
                .newRequest({ ledger: JSON.parse({{Stored}}).owner, owner: { name: "alice" } }, "2.00", "seeds")
            """);

        await VisitWithoutClientAsync($"{site}/{request}");

        await _bob.OnAsync("Request for a payment");
        (await _bob.Page.InnerTextAsync("main")).Should().ContainAll("alice", "2.00", "seeds");
        await _bob.CheckAsync("tab-early-request");
        _start.SetResult();
        await _bob.OnAsync("Review this");
        (await _bank.MemosAsync()).Should().Equal(Memo);
        await _bob.Page.GoBackAsync();
        await _bob.OnAsync("bob");
    }

    [TabFact]
    public async Task Review_waits_for_the_client_and_trusts_nothing_that_was_stored()
    {
        string site = await LeaveAsync();
        await _bob.Page.EvaluateAsync($$"""
            () => {
                const known = JSON.parse({{Stored}});
                Object.assign(known.parties[0], { reference: "bob", displayName: "Stale" });
                localStorage.setItem("last-known", JSON.stringify({ ...known, balance: "500.00" }));
            }
            """);
        await VisitWithoutClientAsync(site);
        await FillAsync("100", "too much");

        await _bob.PressAsync("Review");

        await _bob.Page.Locator("button[aria-disabled]").WaitForAsync();
        await _bob.OnAsync("Pay");
        _start.SetResult();
        await _bob.OnAsync("Review this");
        (await _bob.Page.InnerTextAsync("main")).Should().Contain("alice").And.NotContain("Stale");
        await _bob.SeeAsync("not enough money");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task It_is_erased_when_the_member_closes_the_account()
    {
        await _bob.GoAsync("Settings", "Settings");

        await _bob.PressAsync("Use another account");

        await _bob.SeeAsync("Continue as bob");
        (await _bob.Page.EvaluateAsync<string?>(Stored)).Should().BeNull();
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task It_is_erased_by_an_alarm_and_by_every_other_doubt_about_the_records()
    {
        await LeaveAsync();

        string[] kept = await _bob.Page.EvaluateAsync<string[]>($$"""
            async () => {
                const [{ remember }, known] = [await import("/member/last-known.js"), {{Stored}}];
                const states = {
                    opening: { running: {} },
                    alarm: { stopped: { cause: "alarm" } },
                    bankAlarm: { running: { isBankAlarmed: true } },
                    otherLedger: { running: { hasBankOtherLedger: true } },
                    invalid: { running: { hasInvalidBlocks: true } },
                    disputed: { running: { copy: { disputed: { by: "alice" } } } },
                };
                return Object.keys(states).filter(name => {
                    localStorage.setItem("last-known", known);
                    remember(states[name]);
                    return {{Stored}};
                });
            }
            """);

        kept.Should().Equal("opening");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task It_is_not_shown_for_a_personal_link_or_from_a_damaged_record()
    {
        string site = await LeaveAsync();
        string known = await _bob.Page.EvaluateAsync<string>(Stored);
        (string Url, string Record)[] visits =
        [
            ($"{site}/#claim:other", known), (site, known[..^9]), (site, known.Replace("\"entries\"", "\"other\"")),
        ];
        foreach ((string url, string record) in visits)
        {
            await LeaveAsync();
            await _bob.Page.EvaluateAsync(
                "record => { sessionStorage.clear(); localStorage.setItem('last-known', record); }", record);

            await _bob.Page.RunAndWaitForRequestFinishedAsync(
                () => VisitWithoutClientAsync(url),
                new() { Predicate = request => request.Url.EndsWith("/member/index.html", StringComparison.Ordinal) });

            await _bob.Page.EvaluateAsync("fetch('/client.json')");
            await _bob.OnAsync("Starting…");
        }

        _start.SetResult();
        await _bob.OnAsync("bob");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task It_is_erased_unseen_if_another_bank_answers_at_the_address()
    {
        string site = await LeaveAsync();
        await _bank.StartSuccessorAsync();
        await _bob.Page.AddInitScriptAsync("""
            new MutationObserver(() => window.wasShown ||= Boolean(document.querySelector("#last-known")))
                .observe(document, { childList: true, subtree: true });
            """);

        await VisitWithoutClientAsync(site);

        await Conditions.UntilAsync(
            () => _bob.Page.EvaluateAsync<bool>($"window.wasShown || !{Stored}"), "the page has decided",
            ProcessRunner.Patience);
        (await _bob.Page.EvaluateAsync<bool>("window.wasShown")).Should().BeFalse();
        await _bob.OnAsync("Starting…");
        (await _bob.Page.EvaluateAsync<string?>(Stored)).Should().BeNull();
    }

    /// <summary>Stops the client, but stays at its origin.</summary>
    private async Task<string> LeaveAsync()
    {
        await _bob.Page.GotoAsync($"{_bob.Origin}/client.json");
        return _bob.Origin;
    }

    /// <summary>The worker's script is held back until <see cref="_start"/> completes.</summary>
    private async Task VisitWithoutClientAsync(string url)
    {
        TaskCompletionSource start = _start = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await _bob.Page.RouteAsync("**/tab/worker.js", async route =>
        {
            await start.Task;
            await route.ContinueAsync();
        }, new() { Times = 1 });
        await _bob.Page.GotoAsync(url, new() { WaitUntil = WaitUntilState.DOMContentLoaded });
    }

    private async Task FillAsync(string amount, string memo)
    {
        await _bob.PressAsync("Pay someone");
        await _bob.OnAsync("Pay");
        await _bob.ChooseAsync("alice");
        await _bob.TypeAsync("Amount", amount);
        await _bob.TypeAsync("Memo", memo);
    }
}
