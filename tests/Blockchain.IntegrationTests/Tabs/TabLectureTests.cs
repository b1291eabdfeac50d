using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>The lecture of docs/teaching.md, with its command, behind its nginx configuration.</summary>
[Collection(TabCollection.Name)]
public sealed class TabLectureTests(Chromium browser) : IAsyncLifetime
{
    // A page that hides this name must still understand the status of a transfer.
    private const string Rude = "SUCCESS";
    private const string RudeMemo = "nasty";

    private readonly TempFolder _data = new();
    private readonly Phone _ann = new(browser), _ben = new(browser), _rude = new(browser), _late = new(browser);
    private readonly Phone _projector = new(browser);
    private readonly List<ProcessRunner> _processes = [];
    private string _site = null!;

    private IPage Screen => _projector.Page;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (IAsyncDisposable each in (IAsyncDisposable[])[_ann, _ben, _rude, _late, _projector, .. _processes])
        {
            await each.DisposeAsync();
        }

        _data.Dispose();
    }

    [TabFact("nginx")]
    public async Task The_guides_lecture_works_through_nginx()
    {
        await StartAsync();
        await JoinAsync();
        await PressAsync("All pay at once");
        await _projector.SeeAsync("holds the lock");
        await ChooseStageAsync();
        await RaceStageAsync();
        await SleepAsync();
        await RaceEveryoneAsync();
        await RemoveAndLockAsync();
        await StartNewClassAsync();

        _ann.Hosts.Distinct().Should().Equal(new Uri(_site).Authority);
        _projector.ExpectNoErrors();
    }

    private static ILocator Button(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { NameRegex = new Regex($"^{name}") }).First;

    private static async Task EnterAsync(Phone phone, string name)
    {
        await phone.TypeAsync("Your name", name);
        await phone.Page.Keyboard.PressAsync("Enter");
    }

    private static async Task ExpectNoScrollingAsync(IPage page, int width, int height)
    {
        await page.SetViewportSizeAsync(width, height);
        (await page.Locator("html").EvaluateAsync<int[]>("all => [all.scrollWidth, all.scrollHeight]"))
            .Should().Equal(width, height);
    }

    private async Task StartAsync()
    {
        (int port, int webPort) = (Ports.Free(), Ports.Free());
        _site = $"https://bank.test:{port}";
        string guide = await File.ReadAllTextAsync(Repository.PathOf("docs", "teaching.md"));
        string[] command = Regex.Match(guide, "scripts/blockchain (ui --join .*)").Groups[1].Value
            .Replace("https://class.example.org", _site).Replace("~/", "").Split(' ');
        _processes.Add(await Nginx.StartAsync(_data, port, webPort));
        ProcessRunner ui = ProcessRunner.Start(
            _data, [.. command, "--web", $"127.0.0.1:{webPort}", "--listen", "127.0.0.1:0", "--web-class", "3"]);
        _processes.Add(ui);
        await _projector.OpenAsync((await ui.WaitForOutputAsync("Web UI: ")).Split(' ')[^1]);
        await Screen.SetViewportSizeAsync(1280, 720);
    }

    private async Task JoinAsync()
    {
        string link = await Screen.Locator(".invitation a").InnerTextAsync();
        (await Screen.InnerTextAsync(".invitation")).Should().Contain(_site).And.NotContain("127.0.0.1");
        await _ann.OpenAsync(_site);
        await TypeCodeAsync(_ann, "AAA AAA");
        await _ann.SeeAsync("not the code on the projector");
        await TypeCodeAsync(_ann, (await Screen.InnerTextAsync("#join-code")).ToLowerInvariant());
        await Assertions.Expect(_ann.Page.GetByLabel("Your name")).ToHaveValueAsync(new Regex(@"^[a-z]+\d{3}$"));
        await _ann.CheckAsync("class-join");
        await EnterAsync(_ann, "ann");
        await _ann.SeeAsync("Pay 0.10 to carol");
        foreach ((Phone phone, string name) in new[] { (_ben, "ben"), (_rude, Rude), (_late, "late") })
        {
            await phone.OpenAsync(link);
            await EnterAsync(phone, name);
            await phone.OnAsync(phone == _late ? "The class is full" : name);
        }

        await _ann.SeeAsync("This is play money");
        await _ann.CheckAsync("class");
        await _projector.SeeAsync("3 connected");
        await Screen.Keyboard.PressAsync("j");
    }

    private async Task ChooseStageAsync()
    {
        await _ben.GoAsync("Algorithm", "Algorithm");
        await _ben.TypeAsync("Command", "delay 1s");
        await _ben.Page.Keyboard.PressAsync("Enter");
        await _ben.SeeAsync("Only students on the stage can set delays");
        await _ben.SeeAsync("not a member");
        await _ben.GoAsync("Class", "ben");
        await _rude.GoAsync("Algorithm", "Algorithm");
        await _rude.RunAsync($"t ben 1 {RudeMemo}");
        await _rude.Page.EvaluateAsync($$"""
            import("/member/api.js").then(api => api.post("/display-name", { text: "{{RudeMemo}}", key: "name" }))
            """);
        await _rude.GoAsync("Class", Rude);
        await _rude.SeeAsync("9.00");

        await ControlAsync("Choose at random");
        await Task.WhenAll(_ann.SeeAsync("On stage"), _ben.SeeAsync("On stage"), _rude.SeeAsync("On stage"));
        await _projector.SeeAsync("3 clients, bank up");
        await Assertions.Expect(Screen.Locator(".heads .name")).ToHaveTextAsync(["ann", "ben", Rude, "bank"]);
        await PressAsync("Kill");
        await PressAsync("Start");
        await _projector.SeeAsync("3 clients, bank up");
        await Button(_ben.Page, "Pay 0.10 to ann").ClickAsync();
        await _ben.SeeAsync("Paid 0.10 to ann");
    }

    private async Task RaceStageAsync()
    {
        Phone[] stage = [_rude, _ben, _ann];
        await Task.WhenAll(stage.Select(phone => phone.Page.GetByLabel("Delay").SelectOptionAsync("Delay 2 s")));
        await PressAsync("Race the stage");
        await Task.WhenAll(stage.Select(phone => Button(phone.Page, "Pay now!").ClickAsync()));
        await Assertions.Expect(_ann.Page.Locator(".requests li")).Not.ToHaveCountAsync(0, new() { Timeout = 30_000 });
        await ExpectNoScrollingAsync(_ann.Page, 390, 660);
        await _projector.SeeAsync("3 of 3 have paid");
        await Task.WhenAll(stage.Select(phone => phone.SeeAsync("of 3.")));

        await Screen.ReloadAsync();
        await Screen.Locator(".race .message.release").Nth(5)
            .WaitForAsync(new() { State = WaitForSelectorState.Attached });
        (await Screen.Locator(".race .message.reply").CountAsync()).Should().Be(6, "each entry takes 3(N-1) messages");
        (await Screen.Locator(".order .token").AllInnerTextsAsync()).Select(text => text.Split(',').Select(int.Parse))
            .Select(token => (token.First(), token.Last())).Should().HaveCount(3).And.BeInAscendingOrder();
        await _projector.SeeAsync("A phone with a delay receives it later.");
        await ExpectNoScrollingAsync(Screen, 1280, 720);
        await PressAsync("Dismiss");
        await ControlAsync("Clear delays");
        await Assertions.Expect(_ann.Page.GetByLabel("Delay")).ToHaveValueAsync("0", new() { Timeout = 30_000 });
    }

    private async Task SleepAsync()
    {
        await SetHiddenAsync(true);
        await Button(_ann.Page, "Pay 0.10").ClickAsync();
        await Screen.Locator(".heads .name").GetByText("ben")
            .WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await _ann.SeeAsync("Paid 0.10 to carol");
        await SetHiddenAsync(false);
        await _ben.SeeAsync("Audience");

        Task SetHiddenAsync(bool isHidden) => _ben.Page.EvaluateAsync(
            "value => Object.defineProperty(document, 'hidden', { value, configurable: true }) && null", isHidden);
    }

    private async Task RaceEveryoneAsync()
    {
        await PressAsync("Race everyone");
        await Task.WhenAll(new[] { _ann, _rude }.Select(phone => Button(phone.Page, "Pay now!").ClickAsync()));
        await _projector.SeeAsync("2 students paid");
        await _ann.Page.ReloadAsync();
        await _ann.SeeAsync("of 2.");
        await Button(_ben.Page, "Pay now!").ClickAsync();
        await _ben.SeeAsync("You finished 3rd of 3");
        await Screen.Locator(".race .heads .name").GetByText(Rude).WaitForAsync();
    }

    private async Task RemoveAndLockAsync()
    {
        Screen.Dialog += (_, dialog) => dialog.AcceptAsync();
        await ControlAsync($"Remove {Rude}");
        await ControlAsync("Lock joining");
        await _rude.OnAsync("You have been removed");
        await Screen.Locator(".race .heads .name").GetByText("removed#6").WaitForAsync();
        (await Screen.InnerTextAsync("main")).Should().NotContain(Rude);
        await PressAsync("Dismiss");
        await _ben.GoAsync("Account", "ben");
        await _ben.SeeAsync("removed#6");
        (await _ben.Page.InnerTextAsync("body")).Should().NotContainAny(Rude, RudeMemo);
        await _ben.GoAsync("Algorithm", "Algorithm");
        await _ben.RunAsync("balance all");
        await _ben.SeeAsync("removed#6  ");
        (await _ben.Page.InnerTextAsync("body")).Should().NotContainAny($"{Rude} pays", RudeMemo);
        await Screen.Locator("nav").GetByText("Accounts").ClickAsync();
        await _projector.SeeAsync("removed#6");
        (await Screen.InnerTextAsync("body")).Should().NotContain(Rude);

        await _late.PressAsync("Try again");
        await _late.OnAsync("Joining is locked");
        await ControlAsync("Unlock joining");
        await _late.PressAsync("Try again");
        await _late.SeeAsync("Pay 0.10 to ben");
    }

    private async Task StartNewClassAsync()
    {
        await Screen.Locator("nav").GetByText("Live").ClickAsync();
        await PressAsync("Class");
        await PressAsync("New class");
        await _projector.SeeAsync("The old ledger is in");
        await Task.WhenAll(_ann.OnAsync("This class has ended"), _rude.OnAsync("This class has ended"));
        await _ann.Page.GotoAsync(await Screen.Locator(".invitation a:visible").InnerTextAsync());
        await EnterAsync(_ann, "ann");
        await _ann.SeeAsync("Pay 0.10 to carol");
        await Screen.Keyboard.PressAsync("j");
        await PressAsync("Close");
        await PressAsync("All pay at once");

        string old = Path.Combine(Directory.GetDirectories(_data.Sub("course", "before")).Single(), "ui", "bank");
        (await ProcessRunner.RunAsync(_data, "statement", "ben", old)).Output.Should().Contain("race, tapped at");
    }

    private static async Task TypeCodeAsync(Phone phone, string code)
    {
        await phone.TypeAsync("Join code", code);
        await phone.Page.Keyboard.PressAsync("Enter");
    }

    private Task PressAsync(string button) => Button(Screen, button).ClickAsync();

    private async Task ControlAsync(string button)
    {
        await PressAsync("Class");
        await Screen.RunAndWaitForResponseAsync(() => PressAsync(button), answer => answer.Request.Method == "POST");
        await PressAsync("Close");
    }
}
