using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.IntegrationTests.Support;
using Blockchain.IntegrationTests.Tabs;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Treasurer;

/// <summary>A co-op of twelve keeps two months of books in browsers, and a second one keeps them by commands.</summary>
[Collection(TabCollection.Name)]
[Trait("Stage", "tabs")]
public sealed class TwoMonthsTests(Chromium browser) : IAsyncLifetime
{
    private static readonly string[] Names =
        ["ann", "bob", "cy", "dora", "eli", "fay", "gus", "hana", "ivo", "jun", "kai", "lea"];

    private static readonly string[] Members =
    [
        "name,display name,balance,allowance", "club,Food Co-op,500.00,",
        .. Names.Select(name => $"{name},,20.00,club 300"),
    ];

    // The second download repeats the last three days of the first, and bob's second bank account is new in it.
    private static readonly Row[] May =
    [
        .. Names[..10].Select((name, at) => new Row($"{3 * (at + 1):00}.05.2026", name, "30,00")),
        new("14.05.2026", "landlord", "-400,00"),
    ];

    private static readonly Row[] June =
    [
        May[9], .. Names[2..].Append("mia").Select(name => new Row("03.06.2026", name, "25,00")),
        new("09.06.2026", "bob2", "45,00"), new("14.06.2026", "landlord", "-100,00"),
        new("20.06.2026", "ann-new", "-25,00"),
    ];

    private readonly Phone _treasurer = new(browser), _club = new(browser), _member = new(browser);
    private readonly List<IAsyncDisposable> _running = [];
    private WebBank _bank = null!;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable each in (IAsyncDisposable[])[_treasurer, _club, _member, .. _running])
        {
            await each.DisposeAsync();
        }
    }

    [TabFact("nginx")]
    public async Task Two_months_need_no_command_and_give_the_figures_of_the_commands()
    {
        await SetUpAsync();
        await ImportAsync();
        await KeepMayAsync();
        await KeepJuneAsync();

        await _club.GoAsync("Accounts", "Accounts");
        await _club.PressAsync("Reconcile");
        await _club.TypeAsync("Real money", "850");
        await _club.PressAsync("Compare");
        await _club.SeeAsync("Equal: the balances add up to 850.00.");
        await _treasurer.GoAsync("Status", "Status");
        await _treasurer.Page.GetByLabel("Last day").FillAsync("2026-06-30");
        await _treasurer.PressAsync("Finalize");
        await _treasurer.SeeAsync("are final");
        await _club.PressAsync("All accounts");
        await _club.PressAsync("Download the report");
        await _club.OnAsync("Download the report");
        string report = await File.ReadAllTextAsync(await _club.DownloadAsync("Download", _bank.Office));

        FiguresOf(report).Should().Be(FiguresOf(await KeepByCommandsAsync())).And.Contain(",850.00,");
        _treasurer.ExpectNoErrors();
        _club.ExpectNoErrors();
    }

    // Finalizing has moved one bank's time ahead.
    private static string FiguresOf(string report) => Regex.Replace(report, "latest bank time .*", "").TrimEnd();

    private static string DownloadOf(Row[] rows, Func<Row, string>? account = null) => string.Concat(rows
        .Select(row => $"{row.Day};DE-{row.Payer};{row.Amount};{account?.Invoke(row)}\n")
        .Prepend($"Buchungstag;IBAN;Betrag;{(account is null ? "Info" : "Account")}\n"));

    private static string DuesOf(string month, IEnumerable<string> names) =>
        string.Concat(names.Select(name => $"{name},25,{name}-{month}\n").Prepend("from,amount,key\n"));

    private static async Task ClaimAsync(Phone phone, string link)
    {
        await phone.OpenAsync(link);
        await phone.PressAsync("Accept and claim it");
        await phone.OnAsync("Your account is ready");
    }

    private static async Task WithdrawAsync(Phone phone, string amount)
    {
        await phone.GoAsync("Withdraw", "Withdraw");
        await phone.TypeAsync("Amount", amount);
        await phone.PressAsync("Review");
        await phone.ConfirmAsync("Withdrawn");
    }

    private static async Task<string> KeepByCommandsAsync()
    {
        await using Club club = await Club.StartAsync(Members);
        await club.RunAsync("admin", "deposit", "kai", "15", "--date", "2026-05-20");
        await DepositAsync("may", May, row => row.Payer);
        await CollectAsync("may", Names[..11]);
        await club.ActAsAsync("club", "withdraw 400");
        await File.WriteAllTextAsync(club.Office.Sub("mia.csv"), "name,allowance\nmia,club 300\n");
        await club.RunAsync("admin", "import", "mia.csv");
        await DepositAsync("june", June, row => row.Payer == "bob2" ? "ann" : row.Payer);
        string history = await club.ActAsAsync("ann", "history");
        await club.ActAsAsync("ann", $"refund {Regex.Matches(history, @"(\d+) .*DEPOSIT")[^1].Groups[1]}; withdraw 25");
        await DepositAsync("june", June, row => row.Payer == "bob2" ? "bob" : row.Payer);
        await club.RunAsync("admin", "close", "ann", "--strict");
        await CollectAsync("june", [.. Names[1..], "mia"]);
        await club.ActAsAsync("club", "withdraw 100");
        await club.RunAsync("reconcile", club.Address, "850");
        return await club.RunAsync("report", club.Address, "--format", "csv");

        async Task DepositAsync(string month, Row[] rows, Func<Row, string> account)
        {
            await File.WriteAllTextAsync(club.Office.Sub("bank.csv"), DownloadOf(rows, account));
            await club.RunAsync(
                "admin", "deposit", "bank.csv", "--column", "to=Account", "--column", "amount=Betrag", "--column",
                "date=Buchungstag", "--sign", "positive", "--key", month, "--first-day", "2026-05-01");
        }

        async Task CollectAsync(string month, string[] names)
        {
            await File.WriteAllTextAsync(club.Office.Sub("dues.csv"), DuesOf(month, names));
            await club.ActAsAsync("club", "collect dues.csv");
        }
    }

    /// <summary>The operator's part, with the manual's options and nginx blocks.</summary>
    private async Task SetUpAsync()
    {
        (int port, int pagePort) = (Ports.Free(), Ports.Free());
        _bank = WebBank.Prepare("--deposit", "0", "--web-url", $"https://bank.test:{port}", "--web-proxy", "127.0.0.1");
        await _bank.StartAsync();
        ProcessRunner page = ProcessRunner.Start(
            _bank.Office, "treasurer", "--web", $"127.0.0.1:{pagePort}", "--web-url", $"https://treasurer.test:{port}");
        _running.AddRange([page, await Nginx.StartAsync(_bank.Office, port, _bank.WebPort, pagePort), _bank]);
        await page.WaitForOutputAsync("page: ");
        await _treasurer.OpenAsync((await _bank.RunAsync("treasurer", "invite")).Trim() + ").");
        await _treasurer.PressAsync("Sign in here");
        await _treasurer.OnAsync("Money in");
        await RestoreSignInAsync();
    }

    private async Task RestoreSignInAsync()
    {
        await _treasurer.GoAsync("Status", "Status");
        await _treasurer.PressAsync("Show my sign-in key");
        string key = await _treasurer.Page.GetByLabel("Sign-in key").InputValueAsync();
        await _treasurer.Page.EvaluateAsync("localStorage.clear()");
        await _treasurer.GoAsync("Money in", "Not signed in");
        await _treasurer.TypeAsync("Sign-in key", key[1..]);
        await _treasurer.PressAsync("Sign in");
        await _treasurer.SeeAsync("This key is mistyped, or no longer works.");
        await _treasurer.CheckAsync("treasurer-signed-out");
        await _treasurer.TypeAsync("Sign-in key", $" {key} ");
        await _treasurer.PressAsync("Sign in");
        await _treasurer.OnAsync("Money in");

        // A successor opens their link in the same browser.
        await _treasurer.Page.GotoAsync((await _bank.RunAsync("treasurer", "invite", "--name", "bob")).Trim());
        await _treasurer.SeeAsync("This browser is already signed in.");
        await _treasurer.PressAsync("Sign in here");
        await _treasurer.OnAsync("Money in");
        await _bank.RunAsync("treasurer", "revoke", "--name", "treasurer");
    }

    private async Task ImportAsync()
    {
        await _treasurer.GoAsync("Members", "Members");
        await _treasurer.PressAsync("Import a sheet");
        await _treasurer.ChooseFileAsync(string.Join('\n', [.. Members, ""]));
        await _treasurer.PressAsync("Open 13 accounts");
        await _treasurer.SeeAsync("Opened 13 accounts.");
        await ClaimAsync(_club, await _treasurer.ReadLinkAsync("club"));

        string lost = await _treasurer.ReadLinkAsync("ann");
        await _treasurer.PressAsync("The link was lost");
        await _treasurer.PressAsync("Make a new link");
        await _treasurer.SeeAsync("This is the new link.");
        string link = await _treasurer.Page.GetByLabel("Link", new() { Exact = true }).InputValueAsync();
        link.Should().StartWith("https://bank.test").And.NotBe(lost);
        await ClaimAsync(_member, link);
        await _treasurer.GoAsync("Members", "Members");
        await _treasurer.SeeAsync("Only the 11 not claimed yet");
    }

    private async Task KeepMayAsync()
    {
        await _treasurer.ReviewDepositAsync("kai", "15", "2026-05-20", "cash");
        await _treasurer.SeeAsync("The opening balances may include");
        await _treasurer.PressAsync("Deposit it anyway");
        await _treasurer.OnAsync("Deposited");

        // Larger than nginx's default limit of a request.
        await _treasurer.CheckDownloadAsync(DownloadOf(May) + string.Concat(Enumerable.Repeat($"{' ',999}\n", 1_100)));
        await _treasurer.SelectAsync(("Buchungstag", "Date"), ("IBAN", "Payer"), ("Betrag", "Amount"));
        await _treasurer.PressAsync("Check the file");
        await _treasurer.PressAsync("are in the opening balances");
        await _treasurer.Page.GetByLabel("First day of the books").FillAsync("2026-05-01");
        await _treasurer.PressAsync("Use this day");
        await _treasurer.SelectAsync([.. Names[..10].Select(name => ($"DE-{name}", name))]);
        await _treasurer.PressAsync("Continue");
        await _treasurer.TypeAsync("Real money", "655");
        await _treasurer.SeeAsync("The books agree with the real money.");
        await _treasurer.PressAsync("Deposit 300.00");
        await _treasurer.SeeAsync("Deposited 300.00.");
        await CollectAsync("may", Names[..11]);

        // The link opens in the club's own browser, and the treasurer looks back once before confirming.
        ILocator withdraw = _treasurer.Page.GetByLabel("Withdraw line 12");
        string link = (await withdraw.GetAttributeAsync("href"))!;
        await withdraw.EvaluateAsync("link => link.addEventListener('click', event => event.preventDefault())");
        await withdraw.ClickAsync();
        await _treasurer.SeeAsync("1 to withdraw, 10 deposited before.");
        await ReturnAsync();
        await _club.Page.EvaluateAsync("hash => location.hash = hash", new Uri(link).Fragment);
        await _club.OnAsync("Withdraw a payout");
        await _club.CheckOnPhoneAsync("payout");
        await _club.PressAsync("Review");
        await _club.ConfirmAsync("Withdrawn");
        await ReturnAsync();
        await _treasurer.SeeAsync("10 deposited before, 1 withdrawn.");

        Task ReturnAsync() => _treasurer.Page.RunAndWaitForResponseAsync(
            () => _treasurer.Page.EvaluateAsync("dispatchEvent(new Event('focus'))"), "**/page/download");
    }

    private async Task KeepJuneAsync()
    {
        await _treasurer.GoAsync("Members", "Members");
        await _treasurer.PressAsync("Add a member");
        await _treasurer.TypeAsync("Account name", "mia");
        await _treasurer.SelectAsync(("Who may collect dues", "club"));
        await _treasurer.TypeAsync("How much in total", "300");
        await _treasurer.PressAsync("Review");
        await _treasurer.PressAsync("Open 1 account");
        await _treasurer.SeeAsync("Opened 1 account.");

        await _treasurer.CheckDownloadAsync(DownloadOf(June));
        await _treasurer.SelectAsync(("DE-kai", "kai"), ("DE-lea", "lea"), ("DE-mia", "mia"), ("DE-bob2", "ann"));
        await _treasurer.PressAsync("Continue");
        await _treasurer.SeeAsync("15 rows: 2 to withdraw, 12 ready, 1 deposited before.");
        await _treasurer.PressAsync("Deposit 320.00");
        await _treasurer.SeeAsync("Deposited 320.00.");
        await CorrectAsync();

        await WithdrawAsync(_member, "25");
        await _treasurer.OpenMemberAsync("ann");
        await _treasurer.PressAsync("Close the account");
        await _treasurer.PressAsync("Close it for good");
        await _treasurer.SeeAsync("access has ended");
        File.ReadAllText(await _treasurer.DownloadAsync("Download their statement", _bank.Office))
            .Should().Contain("-25.00,0.00");
        await CollectAsync("june", [.. Names[1..], "mia"]);
        await WithdrawAsync(_club, "100");
    }

    private async Task CorrectAsync()
    {
        await _treasurer.Page.GetByLabel("Change line 14").ClickAsync();
        await _treasurer.SelectAsync(("Member for line 14", "bob"));
        await _treasurer.Page.GetByLabel("Also for this payer").CheckAsync();
        await _treasurer.PressAsync("Save");
        await _treasurer.SeeAsync("ann must give back 45.00");
        await _member.GoAsync("Overview", "ann");
        await _member.PressAsync("+45.00");
        await _member.PressAsync("Review");
        await _member.ConfirmAsync("Given back");
        await _treasurer.PressAsync("Check the file");
        await _treasurer.PressAsync("Deposit 45.00");
        await _treasurer.SeeAsync("Deposited 45.00.");
    }

    private async Task CollectAsync(string month, string[] names)
    {
        await _club.GoAsync("Lists", "Lists");
        await File.WriteAllTextAsync(_bank.Office.Sub("dues.csv"), DuesOf(month, names));
        await _club.Page.GetByLabel("CSV file").SetInputFilesAsync(_bank.Office.Sub("dues.csv"));
        await _club.PressAsync("Check the list");
        await _club.PressAsync($"Collect {25 * names.Length}.00");
        await _club.SeeAsync($"{names.Length} rows: {names.Length} paid.");
    }

    private sealed record Row(string Day, string Payer, string Amount);
}
