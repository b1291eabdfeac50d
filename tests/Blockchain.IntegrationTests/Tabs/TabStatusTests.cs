using System.Globalization;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>"Up to date" needs fresh evidence, and a message goes away with its cause.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabStatusTests(Chromium browser) : IAsyncLifetime
{
    private const string Blocks = "**/ledger?*";

    private readonly Phone _bob = new(browser);
    private WebBank _bank = null!;

    private ILocator Status => _bob.Page.Locator("#status");

    public async ValueTask InitializeAsync()
    {
        _bank = await WebBank.CreateAsync();
        await _bob.JoinAsync(_bank, "bob");
        await _bob.GoAsync("Overview", "bob");
        await _bob.SeeAsync("Up to date.");
    }

    public async ValueTask DisposeAsync()
    {
        await _bob.DisposeAsync();
        await _bank.DisposeAsync();
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_return_visit_is_up_to_date_without_the_next_poll()
    {
        await _bob.Page.AddInitScriptAsync("""
            const schedule = setTimeout;
            globalThis.setTimeout = (work, ms, ...rest) =>
                ms === 1000 ? void (globalThis.awaitsPoll = true) : schedule(work, ms, ...rest);
            """);
        await _bob.Page.Context.RouteAsync("**/join", async route =>
        {
            await _bob.Page.WaitForFunctionAsync("() => globalThis.awaitsPoll");
            await route.ContinueAsync();
        });

        await _bob.Page.ReloadAsync();

        await _bob.SeeAsync("Up to date.");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public Task Failed_downloads_are_reported_until_one_succeeds() =>
        ExpectBehindAsync(route => route.FulfillAsync(new() { Status = 502 }), "New records cannot be downloaded");

    [TabFact]
    [Trait("Stage", "tabs")]
    public Task A_bank_that_keeps_sending_invalid_blocks_is_reported() => ExpectBehindAsync(
        async route =>
        {
            using HttpClient http = new();
            using HttpRequestMessage request =
                new(HttpMethod.Get, _bank.Address + new Uri(route.Request.Url).PathAndQuery);
            request.Headers.Add("Accept", route.Request.Headers["accept"]);
            using HttpResponseMessage answer = await http.SendAsync(request);
            byte[] bytes = await answer.Content.ReadAsByteArrayAsync();
            if (bytes.AsSpan().IndexOf("gift"u8) is >= 0 and var memo)
            {
                bytes[memo] = (byte)'l';
            }

            await route.FulfillAsync(new() { BodyBytes = bytes });
        },
        "The bank keeps sending invalid records");

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_worker_that_stops_answering_is_not_up_to_date()
    {
        await _bob.Page.Workers.Single().EvaluateAsync<object>("() => void setTimeout(() => close(), 100)");

        await _bob.SeeAsync("Catching up.");
        await _bob.SeeAsync("This page is not responding.");
        await _bob.CheckAsync("tab-silent");

        await _bob.PressAsync("Reload");
        await _bob.SeeAsync("Up to date.");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_pending_payment_names_the_member_that_it_waits_for()
    {
        await using ProcessRunner alice =
            ProcessRunner.Start(_bank.Office, "client", "--name", "alice", "--delay", "60s");
        await alice.SendLineAsync("peers\nbalance");
        await alice.WaitForOutputAsync("10.00");
        await _bob.ReviewPaymentAsync("alice", "1", "once");
        await _bob.ConfirmAsync("Waiting");

        await Status.GetByText("Waiting for alice's device.").WaitForAsync();

        await alice.SendLineAsync("delay off");
        await _bob.SeeAsync("Up to date.");
    }

    [TabFact]
    public async Task A_review_with_old_records_warns_of_a_possible_repeat_unless_it_knows_of_one()
    {
        await _bob.PayAliceAsync("first");
        _bank.Network.Refuse(true);
        _bank.Network.Cut();
        await _bob.SeeAsync("Offline.");

        await _bob.ReviewPaymentAsync("alice", "2", "another amount");
        await _bob.SeeAsync("cannot tell whether you have already paid this");

        await _bob.ReviewPaymentAsync("alice", "1", "the same amount");
        await _bob.SeeAsync("You already sent this amount");
        (await _bob.Page.InnerTextAsync("main")).Should().NotContain("cannot tell");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task The_error_of_an_outage_goes_away_with_it()
    {
        await _bob.GoAsync("Pay", "Pay");
        await _bob.ChooseAsync("alice");
        await _bob.TypeAsync("Amount", "1");
        _bank.Network.Refuse(true);
        _bank.Network.Cut();
        await _bob.SeeAsync("Offline.");
        await _bob.Page.EvaluateAsync($$"""
            async () => {
                const { Failure } = await {{Phone.Import("api.js")}};
                const { failure } = await {{Phone.Import("parts.js")}};
                document.querySelector("main [role=alert]").append(failure(new Failure("the bank is busy.", 503)));
            }
            """);
        await _bob.SeeAsync("The bank is busy.");

        _bank.Network.Refuse(false);

        await _bob.SeeAsync("The connection is back.");
        (await _bob.Page.InnerTextAsync("body")).Should().NotContainAny("busy", "cannot be reached");
    }

    /// <summary>order-model.js tries many more interleavings, with a model in place of the client and the bank.
    /// </summary>
    [TabFact]
    public async Task Seeded_faults_pay_nothing_twice_and_show_no_old_balance_as_current()
    {
        Random random = new(70);
        List<string> memos = [];
        decimal balance = 10;
        for (int round = 0; round < 6; round++)
        {
            Func<Task>[] faults =
                [LoseAnswersAsync, () => _bob.Page.ReloadAsync(), _bob.CloseDatabaseAsync, FallBehindAsync];
            random.Shuffle(faults);
            await _bob.ReviewPaymentAsync("alice", "1", $"payment {round}");
            await _bob.OnAsync("Review this");
            foreach (Func<Task> fault in faults.Prepend(() => _bob.PressAsync("Confirm")).Take(random.Next(3, 6)))
            {
                await fault();
                await Task.Delay(random.Next(300));
                await _bob.Page.Locator("#status:not(:empty)").WaitForAsync();
            }

            await _bob.Page.Context.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
            await _bob.Page.Locator("h1:text-is('Paid'), :text('did not go through')").First.WaitForAsync();
            if (await _bob.Page.GetByText("did not go through").IsVisibleAsync())
            {
                (await _bank.MemosAsync()).Should().NotContain($"payment {round}");
                await _bob.ConfirmAsync("Paid");
            }

            memos.Add($"payment {round}");
            balance--;
            await _bob.GoAsync("Overview", "bob");
            await ExpectCurrentAsync(balance.ToString("0.00", CultureInfo.InvariantCulture));
        }

        (await _bank.MemosAsync()).Where(memo => memo != "gift").Should().Equal(memos);

        Task LoseAnswersAsync()
        {
            _bank.Network.Cut();
            return Task.CompletedTask;
        }

        async Task FallBehindAsync()
        {
            await _bob.Page.Context.RouteAsync(Blocks, route => route.FulfillAsync(new() { Status = 502 }));
            await _bank.AsAliceAsync("t bob 0.25 gift");
            balance += 0.25m;
        }
    }

    private async Task ExpectBehindAsync(Func<IRoute, Task> spoil, string banner)
    {
        await _bob.Page.Context.RouteAsync(Blocks, spoil);
        await _bank.AsAliceAsync("t bob 3 gift");

        await _bob.SeeAsync(banner);
        (await Status.InnerTextAsync()).Should().StartWith("Catching up.");
        (await _bob.Page.Locator(".figure").First.InnerTextAsync()).Should().Be("10.00");
        await _bob.CheckAsync($"tab-behind-{banner.Length}");

        await _bob.Page.Context.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
        await ExpectCurrentAsync("13.00");
        (await _bob.Page.InnerTextAsync("#lost")).Should().BeEmpty();
    }

    /// <summary>The first time that the page says "Up to date", it must have this balance.</summary>
    private async Task ExpectCurrentAsync(string balance)
    {
        IJSHandle shown = await _bob.Page.WaitForFunctionAsync("""
            () => document.querySelector("#status").textContent.startsWith("Up to date")
                && document.querySelector(".figure")?.textContent
            """);
        (await shown.JsonValueAsync<string>()).Should().Be(balance);
    }
}
