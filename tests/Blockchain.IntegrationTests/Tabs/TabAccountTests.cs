using System.IO.Compression;
using System.Text;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>The parts of the account page that depend on the platform: keys, files, encodings and zones.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabAccountTests(Chromium browser)
{
    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task With_admission_closed_the_general_link_offers_no_new_account()
    {
        await using WebBank bank = await WebBank.CreateAsync("--tls");
        await bank.RunAsync("admin", "admission", "closed");
        await using Phone phone = new(browser);

        await phone.OpenAsync(bank.Link);

        await phone.SeeAsync("Recover my account");
        (await phone.Page.InnerTextAsync("main")).Should().Contain("The bank is not opening new accounts.")
            .And.Contain("I have a backup").And.NotContain("Open my account");
        await phone.CheckOnPhoneAsync("admission-closed");
    }

    [TabFact]
    public async Task A_member_claims_pays_replaces_the_key_and_moves_to_the_program_and_back()
    {
        await using WebBank bank = await WebBank.CreateAsync("--tls", WebBank.RealBooks);
        await using Phone maria = new(browser);
        await maria.OpenAsync(await ImportMariaAsync(bank));
        await maria.SeeAsync("42.50");
        maria.Page.Url.Should().NotContain("claim");
        await maria.CheckAsync("tab-terms");
        await maria.PressAsync("Accept and claim it");
        await maria.OnAsync("Your account is ready");
        await maria.CheckAsync("tab-start");
        await maria.PayAliceAsync("très bon");
        await DownloadAndUploadAsync(bank, maria);

        await maria.GoAsync("Settings", "Settings");
        await maria.CheckAsync("tab-settings");
        await maria.PressAsync("Replace my key");
        await maria.PressAsync("Confirm");
        await maria.OnAsync("Your key has been replaced");
        await maria.Page.ReloadAsync();
        using TempFolder laptop = new();
        await ZipFile.ExtractToDirectoryAsync(await maria.DownloadAsync("Save a backup", laptop), laptop.Sub("in"));
        maria.ExpectNoErrors();
        await maria.QuitAsync();

        string[] commands = ["restore|in", "client|-c|t alice 1 there", "client|new-key", "backup|out"];
        foreach (string command in commands)
        {
            RunResult result = await ProcessRunner.RunAsync(laptop, [.. command.Split('|'), "--name", "maria"]);
            result.ExitCode.Should().Be(0, result.ToString());
        }

        await ZipFile.CreateFromDirectoryAsync(laptop.Sub("out"), laptop.Sub("out.zip"));
        await using Phone next = new(browser);
        await next.OpenAsync(bank.Link.Split('#')[0]);
        await next.RestoreAsync(laptop.Sub("out.zip"));
        await next.PayAliceAsync("back");
        (await bank.MemosAsync()).Should().Equal("très bon", "café", "there", "back");
    }

    [TabFact]
    public async Task A_used_personal_link_does_not_keep_reopening_its_account()
    {
        await using WebBank bank = await WebBank.CreateAsync(WebBank.RealBooks);
        string link = await ImportMariaAsync(bank);
        await using Phone maria = new(browser);
        await maria.OpenAsync(link);
        await maria.PressAsync("Accept and claim it");
        await maria.OnAsync("Your account is ready");
        await maria.OpenAsync(link);

        await maria.GoAsync("Settings", "Settings");
        await maria.PressAsync("Use another account");

        await maria.OnAsync("Welcome");
    }

    [TabFact]
    public async Task A_member_claims_on_a_successor_ledger_and_keeps_the_old_chain()
    {
        await using WebBank bank = await WebBank.CreateAsync("--tls", WebBank.RealBooks);
        await using Phone maria = new(browser);
        await maria.JoinAsync(bank, "maria");
        await maria.PayAliceAsync("seeds");
        await maria.AwaitCheckpointAsync(bank);
        await bank.StartSuccessorAsync();

        // The old account is still open in the first tab.
        await maria.OpenAsync(
            (await File.ReadAllTextAsync(bank.Office.Sub("bank", "invitations", "browser", "maria.txt"))).Trim());
        await maria.SeeAsync("Every opening balance matches");
        (await maria.Page.InnerTextAsync("main"))
            .Should().Match("*Old closing balance*9.00*New opening balance*9.00*Idempotency keys*");
        await maria.CheckAsync("tab-successor");
        await maria.Page.GetByLabel("My treasurer has confirmed").CheckAsync();
        await maria.PressAsync("Accept and claim it");
        await maria.OnAsync("Your account is ready");
        await maria.PayAliceAsync("afterward");
        await maria.Page.ReloadAsync();

        (await SuccessorTests.ReadEarlierStatementAsync(maria)).Should().Contain("seeds").And.NotContain("afterward");
        (await bank.MemosAsync()).Should().Equal("afterward");
        maria.ExpectNoErrors();
    }

    [TabFact]
    public async Task A_tab_of_a_replaced_ledger_does_not_promise_its_pending_payment()
    {
        await using WebBank bank = await WebBank.CreateAsync("--tls", WebBank.RealBooks);
        await using Phone maria = new(browser);
        await maria.JoinAsync(bank, "maria");
        await using (ProcessRunner slow =
            ProcessRunner.Start(bank.Office, "client", "--name", "alice", "--delay", "60s"))
        {
            await slow.SendLineAsync("peers\nbalance");
            await slow.WaitForOutputAsync("10.00");
            await maria.ReviewPaymentAsync("alice", "1", "late");
            await maria.ConfirmAsync("Waiting");
            await maria.SeeAsync("Waiting for alice's device.");
            await bank.StartSuccessorAsync();
        }

        await maria.SeeAsync("serves another ledger");
        await maria.SeeAsync("The new ledger will not take a pending payment");
        (await maria.Page.InnerTextAsync("body")).Should()
            .NotContainAny("until the bank is back", "do not pay them another way", "goes through by itself");

        await maria.OpenAsync(
            (await File.ReadAllTextAsync(bank.Office.Sub("bank", "invitations", "browser", "maria.txt"))).Trim());
        await maria.Page.GetByLabel("My treasurer has confirmed").CheckAsync();
        await maria.PressAsync("Accept and claim it");
        await maria.OnAsync("Your account is ready");
        await maria.PayAliceAsync("late");
        (await bank.MemosAsync()).Should().Equal("late");
    }

    [TabFact]
    public async Task An_idle_tab_of_a_replaced_ledger_says_so_and_suggests_no_lost_key()
    {
        await using WebBank bank = await WebBank.CreateAsync("--tls", WebBank.RealBooks);
        await using Phone maria = new(browser);
        await maria.JoinAsync(bank, "maria");

        await bank.StartSuccessorAsync();

        await maria.OnAsync("Your bank is no longer here");
        await maria.SeeAsync("you need a new personal invitation");
    }

    [TabFact]
    public async Task A_claim_shows_its_progress_through_a_long_ledger()
    {
        await using WebBank bank = await WebBank.CreateAsync(WebBank.RealBooks);
        string link = await ImportMariaAsync(bank);
        await bank.AsAliceAsync(string.Join(';', Enumerable.Repeat("t maria 0.01 --wait", 250)));
        await using Phone maria = new(browser);
        await maria.OpenAsync(bank.Link.Split('#')[0]);
        await maria.TypeAsync("Invitation", link);
        await maria.Page.EvaluateAsync("""
            () => new MutationObserver(() => globalThis.shown += document.body.innerText)
                .observe(document.body, { childList: true, subtree: true })
            """);

        await maria.PressAsync("Continue");

        await maria.OnAsync("Is this your account?");
        (await maria.Page.EvaluateAsync<string>("shown")).Should().MatchRegex(@"checked: 256 of \d{3}");
    }

    [TabFact]
    public async Task A_claim_verifies_the_chain_once()
    {
        await using WebBank bank = await WebBank.CreateAsync(WebBank.RealBooks);
        string link = await ImportMariaAsync(bank);
        await bank.AsAliceAsync(string.Join(';', Enumerable.Repeat("t maria 0.01 --wait", 120)));
        await using Phone maria = new(browser);
        await maria.OpenAsync(bank.Link.Split('#')[0]);
        await maria.TypeAsync("Invitation", link);
        IWorker worker = maria.Page.Workers.Single();
        await worker.EvaluateAsync<object>("""
            () => {
                const [post, verify] = [postMessage, crypto.subtle.verify];
                globalThis.checked = 0;
                crypto.subtle.verify = (...parameters) => (checked++, verify.apply(crypto.subtle, parameters));
                globalThis.postMessage = message => (checked += message.signatures ?? 0, post(message));
            }
            """);

        await maria.PressAsync("Continue");
        await maria.PressAsync("Accept and claim it");
        await maria.PressAsync("Go to my account");
        await maria.SeeAsync("43.70");

        (await worker.EvaluateAsync<int>("checked")).Should().BeInRange(120, 139, "it has 120 payments");
    }

    [TabFact]
    public async Task A_claim_that_finishes_at_a_later_visit_asks_the_member_to_check_its_terms()
    {
        await using WebBank bank = await WebBank.CreateAsync(WebBank.RealBooks);
        await using Phone maria = new(browser);
        await InterruptClaimAsync(bank, maria);

        await maria.OpenAsync(maria.Origin);

        await maria.SeeAsync("Your claim was interrupted");
        await maria.CheckAsync("tab-interrupted");
        await maria.PressAsync("I have checked");
        await maria.Page.GetByText("interrupted").WaitForAsync(new() { State = WaitForSelectorState.Detached });
    }

    [TabFact]
    public async Task An_interrupted_claim_is_not_hidden_by_the_last_account_used()
    {
        await using WebBank bank = await WebBank.CreateAsync(WebBank.RealBooks);
        await using Phone phone = new(browser);
        await phone.JoinAsync(bank, "bob");
        await InterruptClaimAsync(bank, phone);

        await phone.OpenAsync(phone.Origin);

        await phone.PressAsync("Open maria");
        await phone.SeeAsync("Your claim was interrupted");
    }

    [TabFact]
    public async Task Of_two_accounts_in_one_browser_the_last_one_used_opens()
    {
        await using WebBank bank = await WebBank.CreateAsync(WebBank.RealBooks);
        await using Phone phone = new(browser);
        await phone.JoinAsync(bank, "bob");
        await phone.OpenAsync(await ImportMariaAsync(bank));
        await phone.PressAsync("Accept and claim it");
        await phone.OnAsync("Your account is ready");

        await phone.OpenAsync(phone.Origin);

        await phone.OnAsync("María García");
        (await phone.Page.InnerTextAsync("main")).Should().Contain("42.50").And.NotContain("interrupted");
    }

    [TabFact]
    public async Task Guardians_recover_an_account_whose_browser_was_lost()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await bank.RunAsync("client", "--bank", bank.Address, "--name", "bob", "-c", "guardians 1 alice");
        await using Phone bob = new(browser);
        await bob.OpenAsync(bank.Link);
        await bob.TypeAsync("Your account name", "bob");
        await bob.PressAsync("Recover my account");
        string request = await bob.Page.GetByLabel("Recovery request").InputValueAsync();
        await bob.Page.ReloadAsync();
        await bob.SeeAsync("0 of 1");

        await bank.AsAliceAsync(request);

        await bob.PayAliceAsync("recovered");
        (await bank.MemosAsync()).Should().Equal("recovered");
    }

    [TabFact]
    public async Task A_new_key_is_kept_when_the_bank_accepted_it_but_the_tab_gets_a_refusal()
    {
        await using WebBank bank = await WebBank.CreateAsync(WebBank.RealBooks);
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");
        await bob.GoAsync("Settings", "Settings");
        await bob.Page.Workers.Single().EvaluateAsync<object>("""
            () => {
                const send = fetch;
                globalThis.refused = new Promise(done => globalThis.fetch = async (url, options) => {
                    const response = await send(url, options);
                    if (!url.endsWith("/keys")) {
                        return response;
                    }
                    globalThis.fetch = send;
                    done(response.ok);
                    return new Response("{}", { status: 429 });
                });
            }
            """);

        await bob.PressAsync("Replace my key");
        await bob.PressAsync("Confirm");

        await bob.OnAsync("Your key has been replaced");
        (await bob.Page.Workers.Single().EvaluateAsync<bool>("Promise.race([refused, false])")).Should().BeTrue();
        await bob.PayAliceAsync("new key");
        (await bank.MemosAsync()).Should().Equal("new key");
    }

    private static async Task InterruptClaimAsync(WebBank bank, Phone maria)
    {
        await maria.OpenAsync(await ImportMariaAsync(bank));
        await maria.OnAsync("Is this your account?");
        await maria.Page.Workers.Single().EvaluateAsync<object>("""
            () => {
                const send = fetch;
                globalThis.fetch = (url, options) =>
                    url.endsWith("/keys") ? Promise.reject(new TypeError("offline")) : send(url, options);
            }
            """);
        await maria.PressAsync("Accept and claim it");
        await maria.SeeAsync("Try again on this device.");
    }

    /// <returns>Her personal link.</returns>
    private static async Task<string> ImportMariaAsync(WebBank bank)
    {
        await File.WriteAllTextAsync(
            bank.Office.Sub("m.csv"), "name,display name,balance\nmaria,María García,42.50\n");
        await bank.RunAsync("admin", "import", bank.Office.Sub("m.csv"));
        return (await File.ReadAllTextAsync(bank.Office.Sub("bank", "invitations", "browser", "maria.txt"))).Trim();
    }

    private static async Task DownloadAndUploadAsync(WebBank bank, Phone maria)
    {
        await maria.PressAsync("Details and receipt");
        (await bank.RunAsync("verify", await maria.DownloadAsync("Download receipt", bank.Office)))
            .Should().Contain("good");

        await maria.GoAsync("Overview", "María García");
        await maria.PressAsync("Download a statement");
        await maria.OnAsync("Download a statement");
        (await File.ReadAllTextAsync(await maria.DownloadAsync("Download", bank.Office)))
            .Should().Contain("très bon").And.MatchRegex(@"Europe/Berlin|\+0[12]:00");

        await File.WriteAllTextAsync(
            bank.Office.Sub("l.csv"), "to;amount;key;memo\nalice;2;k;café\n", Encoding.Latin1);
        await maria.GoAsync("Lists", "Lists");
        await maria.Page.Locator("input[type=file]").SetInputFilesAsync(bank.Office.Sub("l.csv"));
        await maria.Page.GetByLabel("What do you want to do?").SelectOptionAsync("pay");
        await maria.Page.GetByLabel("Encoding").SelectOptionAsync("windows-1252");
        await maria.PressAsync("Check the list");
        await maria.PressAsync("Pay 2.00");
        await maria.Page.Locator("h2:text-is('Result')").WaitForAsync();
    }
}
