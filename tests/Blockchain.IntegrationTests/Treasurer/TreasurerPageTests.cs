using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.IntegrationTests.Support;
using Blockchain.IntegrationTests.Tabs;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Treasurer;

[Collection(BrowserTests.Name)]
public sealed class TreasurerPageTests(Chromium browser) : IAsyncLifetime
{
    private const string Markup = "<img src=x onerror=alert(1)>";
    private const string Download = $"""
        Day;Payer;Sum;Text
        03.05.2026;__proto__;30,00;{Markup}
        14.05.2026;{Markup};-400,00;Rent
        28.05.2026;{Markup} & Son;1.200,50;Dues

        """;

    private readonly Phone _page = new(browser);
    private readonly int _port = Ports.Free();
    private Club _club = null!;
    private ProcessRunner _server = null!;

    public async ValueTask InitializeAsync() =>
        _club = await Club.StartAsync(["name,display name", "club,Garden Club", $"ann,{Markup}", "bob,דנה"]);

    public async ValueTask DisposeAsync()
    {
        await _page.DisposeAsync();
        await (_server?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _club.DisposeAsync();
    }

    [BrowserFact]
    public async Task Money_comes_in_once_despite_double_clicks_lost_replies_reloads_and_restarts()
    {
        await StartAsync();
        await _page.ReviewDepositAsync("ann", "20,00", "2026-05-20", Markup);
        await LoseReplyAsync("deposit", Button("Confirm"));
        (await Button("Change").CountAsync()).Should().Be(0, "a changed deposit would be booked beside this one");
        await RestartAsync();
        await _page.PressAsync("Enter one deposit");
        await _page.OnAsync("Deposited");
        await _page.ReviewDepositAsync("ann", "20", "2026-05-20", "again");
        await _page.SeeAsync("ann already has a deposit of 20.00");

        await ReviewDownloadAsync();
        IPage firstTab = _page.Page;
        await _page.OpenAsync(_page.Origin);
        await _page.CheckDownloadAsync(Download);
        await LoseReplyAsync("download", Button("Deposit 1"));
        await firstTab.GetByRole(AriaRole.Button, new() { Name = "Deposit 1" }).ClickAsync();
        await firstTab.GetByText("the booking has stopped").WaitForAsync();
        await _page.Page.ReloadAsync();
        await _page.ChooseFileAsync(Download);
        await _page.SeeAsync("3 rows: 1 to withdraw, 2 deposited before.");

        await _page.CheckDownloadAsync($"{Download}29.05.2026;__proto__;1,00;\n");
        await _page.SeeAsync("4 rows: 1 to withdraw, 1 ready, 2 deposited before.");
        await _page.Page.GetByLabel("Change line 2").ClickAsync();
        await _page.PressAsync("It is a further payment");
        await _page.SeeAsync("4 rows: 1 to withdraw, 2 ready, 1 deposited before.");
        await _page.TypeAsync("Real money", "900");
        await _page.PressAsync("Deposit 31.00");
        await _page.SeeAsync("would not agree with the real money");
        await _page.TypeAsync("Real money", "881,50");
        await _page.PressAsync("Deposit 31.00");
        await _page.SeeAsync("Deposited 31.00.");

        JsonNode report = JsonNode.Parse(await _club.RunAsync("report", _club.Address, "--format", "json"))!;
        report["accounts"]!.AsArray().Select(each => $"{each!["closingBalance"]}")
            .Should().Equal("0.00", "81.00", "1200.50");
        (await _page.Page.Locator("main img").CountAsync()).Should().Be(0);
        _page.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task An_import_cannot_be_changed_while_a_proxys_error_leaves_it_in_doubt()
    {
        await StartAsync();
        await _page.GoAsync("Members", "Members");
        await _page.PressAsync("Add a member");
        await _page.TypeAsync("Account name", "cy");
        await _page.PressAsync("Review");
        await _page.Page.GetByLabel("I have checked the warning").CheckAsync();
        await _page.Page.RouteAsync(
            "**/page/import",
            async request =>
            {
                await request.FetchAsync();
                await request.FulfillAsync(new() { Status = 408 });
            },
            new() { Times = 1 });

        await _page.PressAsync("Open 1 account");

        await _page.SeeAsync("may or may not be done");
        (await _page.Page.Locator("form[inert]").CountAsync()).Should().Be(1);
        await _page.PressAsync("Open 1 account");
        await _page.SeeAsync("Every account here is open already.");
    }

    [BrowserFact]
    public async Task A_sheet_of_full_names_and_debts_is_imported_as_its_columns_were_chosen()
    {
        await StartAsync();
        await _page.GoAsync("Members", "Members");
        await _page.PressAsync("Import a sheet");
        await _page.ChooseFileAsync("Name,Owes,allowance\nMaría García,12.50,club 30\n");
        await _page.SeeAsync("To name the account maria-garcia, choose \"Full name\"");
        await _page.SelectAsync(("Name", "Full name"), ("Owes", "Debt"));
        await _page.PressAsync("Check the file");
        await _page.PressAsync("Open 1 account");
        await _page.SeeAsync("Opened 1 account.");

        JsonNode report = JsonNode.Parse(await _club.RunAsync("report", _club.Address, "--format", "json"))!;
        JsonNode added = report["accounts"]!.AsArray()[^1]!;
        $"{added["name"]} {added["displayName"]} {added["closingBalance"]}"
            .Should().Be("maria-garcia María García -12.50");
    }

    [BrowserFact]
    public async Task A_file_that_is_not_UTF_8_is_converted_and_a_download_keeps_the_keys_of_its_own_bytes()
    {
        const string Rows = "Date,To,Amount,Memo\n2026-05-03,Jörg,30.00,März\n";
        byte[] download = Encoding.Latin1.GetBytes(Rows);
        await StartAsync();
        await _page.PressAsync("Book a download");
        await _page.SetFileAsync(download);
        await _page.PressAsync("Check the file");
        await _page.SeeAsync("Choose the file's encoding above");
        await _page.SelectAsync(("Encoding", "Western European (Windows)"));
        await _page.SeeAsync("2026-05-03,Jörg,30.00,März");
        await _page.PressAsync("Check the file");
        await _page.SelectAsync(("Jörg", "ann"));
        await _page.CheckAsync("treasurer-encoding");
        await _page.PressAsync("Continue");
        await _page.TypeAsync("Real money", "30");
        await _page.PressAsync("Deposit 30.00");
        await _page.SeeAsync("Deposited 30.00.");
        (await _club.RunAsync("export", _club.Address))
            .Should().Contain($"download-{Convert.ToHexStringLower(SHA256.HashData(download))[..14]}");

        await _page.SetFileAsync(Encoding.Latin1.GetBytes(Rows.PadRight(9 << 20)));
        await _page.PressAsync("Check the file");
        await _page.SeeAsync("too large to convert");
        await _page.SetFileAsync(download);
        await _page.PressAsync("Check the file");
        await _page.SeeAsync("1 row: 1 deposited before.");

        await _page.GoAsync("Members", "Members");
        await _page.PressAsync("Import a sheet");
        await _page.SetFileAsync(Encoding.Unicode.GetBytes("name,display name\ncy,Cy Young\n"));
        await _page.SeeAsync("The file is not in this encoding.");
        await _page.SelectAsync(("Encoding", "Unicode (UTF-16)"));
        await _page.PressAsync("Check the file");
        await _page.SeeAsync("Cy Young");
        _page.ExpectNoErrors();
    }

    [BrowserFact]
    [Trait("Stage", "tabs")]
    public async Task Every_screen_suits_a_laptop_and_a_phone_and_shows_markup_as_text()
    {
        await StartAsync();
        await CheckAsync("money-in");
        await _page.ReviewDepositAsync("ann", "20", "2026-05-02", Markup, "A transfer");
        await CheckAsync("deposit-review");
        await _page.PressAsync("Change");
        await CheckAsync("deposit");
        await _page.TypeAsync("Amount", "26");
        await _page.PressAsync("Review");
        await _page.ConfirmAsync("Deposited");
        await ChooseColumnsAsync(CheckAsync);
        await _page.Page.GetByLabel("26.00 for ann").SelectOptionAsync(new SelectOptionValue { Index = 3 });
        await CheckAsync("by-hand");
        await _page.PressAsync("Continue");
        await _page.SelectAsync(($"{Markup} & Son", "Ask every time"));
        await CheckAsync("payers");
        await _page.PressAsync("Continue");
        await _page.SelectAsync(($"{Markup} & Son (line 4)", "Several members: split it"));
        await _page.PressAsync("Continue");
        await _page.SeeAsync("The books have 26.00 for this row of 30.00.");
        await CheckAsync("question");
        await _page.PressAsync("The whole 30.00 is for ann");
        await _page.SeeAsync("Decide on 1 row above");
        await _page.SelectAsync(("Member 1 of line 4", "bob"), ("Member 2 of line 4", "club"));
        await _page.TypeAsync("Amount 1 of line 4", "0,50");
        await _page.TypeAsync("Amount 2 of line 4", "1200");
        await CheckAsync("split");
        await _page.PressAsync("Save");
        await _page.TypeAsync("Real money", "830.50");
        await _page.SeeAsync("The books agree");
        await _page.Page.GetByLabel("Change line 4").ClickAsync();
        await _page.PressAsync("Split it");
        await _page.SelectAsync(("Member 1 of line 4", "ann"), ("Member 2 of line 4", "club"));
        await _page.TypeAsync("Amount 1 of line 4", "200,50");
        await _page.TypeAsync("Amount 2 of line 4", "1000");
        await CheckAsync("download");
        await _page.PressAsync("Save");
        await _page.SeeAsync("ann: 200.50");
        await _page.PressAsync("204.50");
        await _page.SeeAsync("3 rows: 1 to withdraw, 2 deposited.");
        await _page.GoAsync("Money in", "Money in");
        await _page.PressAsync("Remembered payers");
        await _page.SelectAsync(($"{Markup} & Son", "Forget this payer"));
        await CheckAsync("remembered");
        await _page.PressAsync("Save");
        await _page.SeeAsync("No such payer is remembered.");
        await CheckOtherScreensAsync();
    }

    private async Task CheckOtherScreensAsync()
    {
        await _page.GoAsync("Members", "Members");
        await CheckAsync("members");
        await _page.PressAsync("Add a member");
        await _page.TypeAsync("Account name", "cy");
        await _page.TypeAsync("Display name", "\"Cy\", =1+1");
        await _page.PressAsync("Review");
        await _page.SeeAsync("\"Cy\", =1+1");
        await CheckAsync("add");
        await _page.GoAsync("Members", "Members");
        await _page.PressAsync("Import a sheet");
        await _page.ChooseFileAsync($"name,saldo\ndi,5\nann,1\n{Markup},2\n");
        await _page.SeeAsync("cannot be an account name");
        await CheckAsync("import");
        await _page.ReadLinkAsync("bob");
        await _page.PressAsync("Close the account");
        await _page.SeeAsync("can never be opened again");
        await CheckAsync("member");
        (await _page.Page.Locator("a[href*=claim]").CountAsync()).Should().Be(0);
        await _page.GoAsync("Status", "Status");
        await _page.SeeAsync("The bank has no current backup");
        await CheckAsync("status");
        await _club.StopBankAsync();
        await _page.GoAsync("Members", "Status");
        await _page.SeeAsync("The bank does not answer.");
        _page.ExpectNoErrors();
    }

    private ILocator Button(string name) => _page.Page.GetByRole(AriaRole.Button, new() { Name = name });

    private async Task CheckAsync(string screen)
    {
        (await _page.Page.Locator("main img:not(.qr)").CountAsync()).Should().Be(0, screen);
        await _page.CheckOnPhoneAsync($"treasurer-{screen}");
        await _page.CheckAsync($"treasurer-{screen}");
    }

    private async Task StartAsync()
    {
        _server = ProcessRunner.Start(_club.Office, "treasurer", "--web", $"127.0.0.1:{_port}", "--no-browser");
        await _page.OpenAsync((await _server.WaitForOutputAsync("page: ")).Split(' ')[^1]);
        await _page.OnAsync("Money in");
    }

    private async Task RestartAsync()
    {
        await _server.DisposeAsync();
        await _club.StopBankAsync();
        await _club.StartBankAsync();
        await StartAsync();
    }

    private async Task ChooseColumnsAsync(Func<string, Task>? look = null)
    {
        await _page.CheckDownloadAsync(Download);
        await _page.SeeAsync("What do the columns mean?");
        await (look?.Invoke("columns") ?? Task.CompletedTask);
        await _page.SelectAsync(("Day", "Date"), ("Payer", "Payer"), ("Sum", "Amount"), ("Text", "Memo"));
        await _page.PressAsync("Check the file");
    }

    private async Task ReviewDownloadAsync()
    {
        await ChooseColumnsAsync();
        await _page.SelectAsync(("__proto__", "ann"), ($"{Markup} & Son", "bob"));
        await _page.PressAsync("Continue");
        await Button("Deposit 1").WaitForAsync();
    }

    private async Task LoseReplyAsync(string route, ILocator button)
    {
        // The review uses the same route.
        await button.WaitForAsync();
        await _page.Page.RouteAsync(
            $"**/page/{route}",
            async request =>
            {
                await request.FetchAsync();
                await request.AbortAsync();
            },
            new() { Times = 1 });
        await button.DblClickAsync();
        await _page.SeeAsync("may or may not be done");
    }
}
