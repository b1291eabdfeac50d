using Blockchain.Client.Files;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>Follows "Start a successor ledger" in docs/restore.md with real processes.</summary>
[Collection(BrowserTests.Name)]
public sealed class SuccessorTests(Chromium browser)
{
    [Fact]
    [Slow]
    public async Task The_manual_leads_from_a_leaked_key_to_a_payment_with_equal_balances()
    {
        await using Club club = await Club.StartAsync();
        using TempFolder home = new();
        await club.ActAsAsync("club", "collect maria 10 --key may");
        await RunAsync(1, club.Office, "client", "--name", "club", "-c", "collect maria 200 --key june");
        await RunAsync(0, home, "client", "--claim", club.InvitationOf("maria"), "--yes", "-c", "t bob 50 seeds");
        await RunAsync(1, club.Office, "client", "--name", "club", "-c", "collect bob 80 --key june-bob");
        await club.RunAsync("admin", "deposit", "bob", "100");
        await club.ActAsAsync("bob", "t club 80");
        await club.ActAsAsync("club", "balance");
        string[] closing = await BalancesAsync(home);
        await club.StopBankAsync();
        using (ClientFolder folder = ClientFolder.Open(home.Path, "maria", null))
        {
            folder.Intents.Accept(new(new(1), folder.Identity.Id, 3, new(7_00), "late", 1));
            folder.Intents.Flush(durably: true);
        }

        await StartSuccessorAsync(club);
        RunResult collector = await RunAsync(
            0, club.Office, "client", "--manage", InvitationOf(club, "club"), "--successor", "-c", "balance");
        string[] claim =
            Documented("client --claim \"INVITATION\" --follow", "\"INVITATION\"", InvitationOf(club, "maria"));
        RunResult refused = await RunAsync(1, home, [.. claim, "--yes"]);
        Directory.Exists(home.Sub("earlier")).Should().BeFalse();
        await RunAsync(0, home, [.. claim, "--successor", "--yes"]);

        refused.Errors.Should().ContainAll(
            "old closing balance  -17.50", "new opening balance  -17.50", "Every opening balance matches",
            "Idempotency keys", "memo 'late'", "Unpaid: 200.00 from maria to club", "up to 290.00", "--successor");
        (await BalancesAsync(home)).Should().HaveCountGreaterThanOrEqualTo(30).And.Equal(closing);
        await RunAsync(0, home, "client", "--name", "maria", "-c", "t bob 1 afterward");
        (await club.MemosOfAsync("bob")).Should().Equal("afterward");
        (await RunAsync(0, home, Documented("statement maria DATA/earlier/1/clients/maria", "DATA", home.Path)))
            .Output.Should().Contain("seeds");
        (await RunAsync(0, home, Documented("statement maria DATA/old-bank", "DATA", club.Office.Path)))
            .Output.Should().Contain("seeds");

        collector.Errors.Should().Contain("collected again, unless they were paid by hand");
        collector.Errors.Split('\n').Where(line => line.Contains("Unpaid: ") && !line.Contains("by hand"))
            .Should().ContainSingle().Which.Should().Contain("200.00 from maria");
        await club.RunAsync("admin", "deposit", "maria", "300");
        (await club.RunAsync("client", "--name", "club", "-c", "collect maria 200 --key june; balance all"))
            .Should().Match("*club*790.00*maria* 81.50*bob* 91.00*");
    }

    [BrowserFact]
    public async Task A_member_moves_from_an_alarm_to_the_successor_on_the_account_page()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await club.RunAsync("backup", club.Office.Sub("backup"));
        await maria.ReviewPaymentAsync("bob", "3", "seeds");
        await maria.ConfirmAsync("Paid");
        await maria.SendAsync("POST /page/close");
        await club.StopBankAsync();
        Directory.Delete(club.Office.Sub("bank"), recursive: true);
        await club.RunAsync("restore", club.Office.Sub("backup"));
        await club.StartBankAsync();
        await club.RunAsync("admin", "release", "--yes");
        await club.ActAsAsync("club", "t cy 1");
        await maria.PressAsync("Open maria");
        await maria.OnAsync("ALARM: the records disagree");
        await club.StopBankAsync();
        await StartSuccessorAsync(club, closingExitCode: 4);

        await maria.PressAsync("Use another account");
        await maria.TypeAsync("Invitation", InvitationOf(club, "maria"));
        await maria.PressAsync("Continue");
        await maria.SeeAsync("Your opening balance is 3.00 higher");
        await maria.CheckAsync("successor");
        await maria.Page.GetByLabel("My treasurer has confirmed").CheckAsync();
        await maria.PressAsync("Accept and claim it");

        await maria.OnAsync("Your account is ready");
        await maria.ReviewPaymentAsync("bob", "1", "afterward");
        await maria.ConfirmAsync("Paid");
        (await ReadEarlierStatementAsync(maria)).Should().Contain("seeds").And.NotContain("afterward");
        maria.ExpectNoErrors();
    }

    internal static async Task<string> ReadEarlierStatementAsync(PageDriver member)
    {
        using TempFolder downloads = new();
        await member.Page.EvaluateAsync("location.hash = '#/statement'");
        await member.OnAsync("Download a statement");
        await member.Page.GetByLabel("Ledger").SelectOptionAsync(new SelectOptionValue { Index = 1 });
        return await File.ReadAllTextAsync(await member.DownloadAsync("Download", downloads));
    }

    private static async Task StartSuccessorAsync(Club club, int closingExitCode = 0)
    {
        string list = club.Office.Sub("closing.csv");
        string[] command = Documented("closing-list bank --output closing.csv", "closing.csv", list);
        (await RunAsync(closingExitCode, club.Office, command))
            .Errors.Should().ContainAll("idempotency keys", "pending transfers", "unpaid dues");
        Directory.Move(club.Office.Sub("bank"), club.Office.Sub("old-bank"));
        await club.StartBankAsync();
        await club.RunAsync(Documented("admin import closing.csv", "closing.csv", list));
    }

    private static string InvitationOf(Club club, string name) =>
        File.ReadAllText(club.Office.Sub("bank", "invitations", $"{name}.txt")).Split('"')[1];

    private static string[] Documented(string command, string placeholder, string value)
    {
        File.ReadLines(Repository.PathOf("docs", "restore.md")).Select(line => line.Trim())
            .Should().Contain($"blockchain {command}");
        return [.. command.Split(' ').Select(word => word.Replace(placeholder, value))];
    }

    private static async Task<string[]> BalancesAsync(TempFolder home) =>
        (await RunAsync(0, home, "client", "--name", "maria", "-c", "balance all")).Lines;

    private static async Task<RunResult> RunAsync(int exitCode, TempFolder data, params string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(data, arguments);
        result.ExitCode.Should().Be(exitCode, result.ToString());
        return result;
    }
}
