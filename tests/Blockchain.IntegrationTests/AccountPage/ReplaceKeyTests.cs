using System.IO.Compression;
using System.Net;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>"Replace my key" on the account page.</summary>
[Collection(BrowserTests.Name)]
public sealed class ReplaceKeyTests(Chromium browser)
{
    [BrowserFact]
    public async Task After_a_member_replaces_the_key_a_copy_of_the_old_one_cannot_pay()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        using TempFolder other = new();
        string oldKey = $"{(await maria.RunningAsync())["publicKey"]}";
        await maria.GoAsync("Settings", "Settings");
        await RestoreAsync(await maria.DownloadAsync("Save a backup", other), other);
        await maria.PressAsync("I have it in a safe place");
        await maria.SeeAsync("Your key is backed up.");

        // The copy works until the key is replaced. It supersedes the page's client only while it is running.
        await using (ProcessRunner copy = ProcessRunner.Start(other, "client", "--name", "maria"))
        {
            await copy.SendLineAsync("t bob 1 \"copy before\"");
            await copy.WaitForOutputAsync("SUCCESS");
            await maria.OnAsync("Your account was opened somewhere else");
            copy.CloseInput();
            (await copy.WaitForExitAsync()).ExitCode.Should().Be(0);
        }

        (await maria.Page.InnerTextAsync(".figures")).Should().MatchRegex(@"Last known balance\s+4[12]\.50");
        await maria.CheckOnPhoneAsync("superseded");
        await maria.PressAsync("Use it here");

        await maria.PressAsync("Replace my key");
        await maria.SeeAsync("Your earlier backups stop working.");
        await maria.CheckAsync("replace-key");
        await maria.PressAsync("Confirm");
        await maria.OnAsync("Your key has been replaced");
        await maria.Page.ReloadAsync();
        await maria.SeeAsync("Your earlier backups no longer work. Save a new one now.");
        await maria.CheckAsync("key-replaced");

        RunResult stolen = await PayAsync(other, "copy after");
        stolen.ExitCode.Should().Be(1, stolen.ToString());
        foreach (string route in (string[])["new-key", "backed-up"])
        {
            (await maria.SendAsync($"POST /page/{route}?publicKey={oldKey}")).Body.Should().Contain("replaced since");
        }

        (await maria.RunningAsync())["lacksBackup"]!.GetValue<bool>().Should().BeTrue();
        using TempFolder newer = new();
        await RestoreAsync(await maria.DownloadAsync("Save a backup", newer), newer);
        await maria.ReviewPaymentAsync("bob", "2", "new key");
        await maria.ConfirmAsync("Paid");
        (await PayAsync(newer, "new backup")).ExitCode.Should().Be(0);
        (await club.MemosOfAsync("maria")).Should().Equal("copy before", "new key", "new backup");
        maria.ExpectNoErrors();
    }

    [SigstopFact(typeof(BrowserFactAttribute))]
    public async Task A_page_that_misses_the_whole_run_of_a_copy_goes_on()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        using TempFolder other = new();
        await maria.GoAsync("Settings", "Settings");
        await RestoreAsync(await maria.DownloadAsync("Save a backup", other), other);

        maria.Process.Signal(UnixSignal.Stop);
        RunResult copy = await PayAsync(other, "copy");
        maria.Process.Signal(UnixSignal.Continue);

        copy.ExitCode.Should().Be(0, copy.ToString());
        (await maria.SendAsync("POST /transfers?key=k", """{"to": "bob", "amount": "1", "memo": "page"}"""))
            .Body.Should().Contain("SUCCESS");
        (await club.MemosOfAsync("maria")).Should().Equal("copy", "page");
    }

    [BrowserFact]
    public async Task The_page_of_a_renamed_folder_replaces_and_reopens_that_folder()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await maria.SendAsync("POST /page/close");
        Directory.Move(maria.Home.Sub("clients", "maria"), maria.Home.Sub("clients", "garden"));
        await maria.SendAsync("POST /page/open", """{"name":"garden"}""");
        await maria.Page.ReloadAsync();
        await maria.GoAsync("Settings", "Settings");

        await maria.PressAsync("Replace my key");
        await maria.PressAsync("Confirm");
        await maria.OnAsync("Your key has been replaced");
        using TempFolder other = new();
        await maria.DownloadAsync("Save a backup", other);
        await maria.PressAsync("I have it in a safe place");
        await maria.SeeAsync("Your key is backed up.");
        await club.RunAsync("admin", "suspend", "maria");
        await maria.SeeAsync("Try again");
        await club.RunAsync("admin", "resume", "maria");
        await maria.PressAsync("Try again");

        await maria.SeeAsync("Up to date.");
        (await maria.RunningAsync())["lacksBackup"]!.GetValue<bool>().Should().BeFalse();
        Directory.GetDirectories(maria.Home.Sub("clients")).Select(Path.GetFileName).Should().Equal("garden");
    }

    [BrowserFact]
    public async Task The_treasurer_cannot_claim_a_managed_account_by_replacing_its_key()
    {
        await using Club club = await Club.StartAsync();
        await using Visit treasurer = await Visit.StartAsync(browser, "--manage", club.InvitationOf("bob"));
        await treasurer.SeeAsync("Up to date.");

        (_, string body) =
            await treasurer.SendAsync($"POST /page/new-key?publicKey={(await treasurer.RunningAsync())["publicKey"]}");

        body.Should().Contain("admin reinvite");
        (await club.RunAsync("admin", "reinvite", "bob")).Should().Contain("is void");
    }

    [BrowserFact]
    public async Task An_unreachable_bank_leaves_the_account_running_with_its_key()
    {
        await using Club club = await Club.StartAsync();
        await using CutProxy proxy = ProxyTo(new Uri(club.Address).Port);
        await using Visit maria = await Visit.StartAsync(
            browser, "--claim", club.InvitationOf("maria"), "--yes", "--bank", $"https://{proxy.EndPoint}");
        await maria.SeeAsync("Up to date.");
        string[] before = KeysOf(maria);
        await maria.GoAsync("Settings", "Settings");
        await maria.PressAsync("Replace my key");

        // The client's link stays up, so the failure comes after the client has stopped.
        proxy.Refuse(true);
        await maria.PressAsync("Confirm");
        await maria.SeeAsync("The bank is busy or cannot be reached.");
        await maria.SeeAsync("This page may be out of date.");
        await maria.PressAsync("Confirm");
        await maria.SeeAsync("so your key was not replaced");
        await maria.CheckAsync("key-not-replaced");

        KeysOf(maria).Should().Equal(before);
        proxy.Refuse(false);
        await maria.SeeAsync("Up to date.");
        await maria.ReviewPaymentAsync("bob", "1", "same key");
        await maria.ConfirmAsync("Paid");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_replacement_without_an_answer_keeps_both_keys_and_finishes_by_itself_even_after_a_crash()
    {
        using TempFolder office = new();
        int port = Ports.Free();
        await using ProcessRunner bank = ProcessRunner.Start(office, "bank", "--json", "--listen", $"127.0.0.1:{port}");
        await bank.WaitForOutputAsync("\"address\"");
        await using CutProxy proxy = ProxyTo(port);
        await using Visit maria = await Visit.StartAsync(
            browser, "--name", "maria", "--bank", $"http://{proxy.EndPoint}");
        await maria.SeeAsync("Up to date.");
        string[] before = KeysOf(maria);
        await maria.GoAsync("Settings", "Settings");
        await maria.PressAsync("Replace my key");

        // Without TLS, a dropped connection does not show whether the bank got the request.
        proxy.Refuse(true);
        await maria.PressAsync("Confirm");
        await maria.OnAsync("The bank has not confirmed your new key yet");
        await maria.ReadRecoveryTextAsync();
        (await maria.Page.Locator("textarea").AllTextContentsAsync()).Should().HaveCount(2).And.OnlyHaveUniqueItems();
        await maria.CheckAsync("key-unconfirmed");
        await maria.KillClientAsync();
        await maria.SeeAsync("The program is not running.");
        await maria.StartClientAsync();
        await (await maria.Page.Context.NewPageAsync()).GotoAsync(maria.Url.ToString());
        await maria.Page.Locator("body:not(.lost)").WaitForAsync();
        await maria.OnAsync("The bank has not confirmed your new key yet");
        string[] both = KeysOf(maria);
        proxy.Refuse(false);

        await maria.OnAsync("Your key has been replaced");
        both.Should().HaveCount(2).And.Contain(before);
        KeysOf(maria).Should().Equal(both.Except(before));
        (await maria.SendAsync("POST /withdrawals?key=k", """{"amount": "1"}""")).Body.Should().Contain("SUCCESS");
        maria.ExpectNoErrors();
    }

    private static CutProxy ProxyTo(int port) => new(new(IPAddress.Loopback, 0), new(IPAddress.Loopback, port), 0);

    private static string[] KeysOf(Visit maria) =>
        [.. Directory.GetFiles(maria.Home.Sub("clients", "maria"), "*.pem").Select(File.ReadAllText)];

    private static async Task RestoreAsync(string zip, TempFolder home)
    {
        await ZipFile.ExtractToDirectoryAsync(zip, home.Sub("backup"));
        (await ProcessRunner.RunAsync(home, "restore", home.Sub("backup"), "--name", "maria")).ExitCode.Should().Be(0);
    }

    private static Task<RunResult> PayAsync(TempFolder home, string memo) =>
        ProcessRunner.RunAsync(home, "client", "--name", "maria", "-c", $"t bob 1 \"{memo}\"");
}
