using System.Text.RegularExpressions;
using Blockchain.Benchmarks.Distance;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>The lecture of docs/teaching.md, with its command, behind its nginx configuration. The phones are
/// 100 ms away, and their clocks are minutes apart.</summary>
[Collection(LectureCollection.Name)]
[Trait("Stage", "tabs")]
public sealed class TabLectureTests(Chromium browser) : IAsyncLifetime
{
    // A page that hides this name must still understand the status of a transfer.
    private const string Rude = "SUCCESS";
    private const string RudeMemo = "nasty";

    private readonly TempFolder _data = new();
    private readonly Phone _ann = new(browser), _ben = new(browser), _rude = new(browser), _late = new(browser);
    private readonly Phone _projector = new(browser);
    private readonly List<ProcessRunner> _processes = [];
    private readonly DelayLine _line = new(TimeSpan.FromMilliseconds(100));
    private DelayProxy? _network;
    private string _site = null!;

    private IPage Screen => _projector.Page;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable each in (IAsyncDisposable[])[_ann, _ben, _rude, _late, _projector, .. _processes])
        {
            await each.DisposeAsync();
        }

        _network?.Dispose();
        _line.Dispose();
        _data.Dispose();
    }

    [TabFact("nginx")]
    public async Task The_guides_lecture_works_through_nginx()
    {
        await StartAsync();
        await JoinAsync();
        await PressAsync("All pay at once");
        await _projector.SeeAsync("holds the lock");

        // A replay that is left halfway must not hide the stage.
        await ClickOnAsync("Go live");
        await ChooseStageAsync();
        await RaceStageAsync();
        await SleepAsync();
        await ClockCondition.CheckAsync(Screen, await SaveTraceAsync(), "the lecture so far");
        await AskLessonAsync();
        await RaceEveryoneAsync();
        await RemoveAndLockAsync();
        await ReplaceLinkAsync();
        await StartNewClassAsync();

        _ann.Hosts.Distinct().Should().Equal(new Uri(_site).Authority);
        _projector.ExpectNoErrors();
    }

    private static ILocator Button(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { NameRegex = new Regex($"^{name}") }).First;

    private static async Task EnterAsync(Phone phone, string name, int minutesAhead = 0)
    {
        const string SetClock = "minutes => { const { now } = Date; Date.now = () => now() + minutes * 60_000; }";
        await phone.TypeAsync("Your name", name);
        await phone.Page.EvaluateAsync(SetClock, minutesAhead);
        await phone.Page.Workers[^1].EvaluateAsync<object>(SetClock, minutesAhead);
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
        _network = new DelayProxy(_line, port);
        _site = $"https://bank.test:{_network.Port}";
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
            if (phone == _late)
            {
                await EnterAsync(phone, "ann");
                await phone.SeeAsync("That name is taken. Choose another.");
            }

            await EnterAsync(phone, name, minutesAhead: phone == _ben ? 4 : -7);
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
            {{Phone.Import("api.js")}}.then(api => api.post("/display-name", { text: "{{RudeMemo}}", key: "name" }))
            """);
        await _rude.GoAsync("Class", Rude);
        await _rude.SeeAsync("9.00");

        await PressAsync("Class");
        await Screen.Locator(".lobby").GetByText("ben").ClickAsync();
        await Screen.Locator("[aria-label=Stage] button:focus").WaitForAsync();
        await Screen.Keyboard.PressAsync("Escape");
        await _ann.Page.EvaluateAsync(
            "() => { navigator.wakeLock.request = async kind => void (window.kept = kind); }");
        await ControlAsync("Choose at random");
        await Task.WhenAll(_ann.SeeAsync("On stage"), _ben.SeeAsync("On stage"), _rude.SeeAsync("On stage"));
        (await _ann.Page.EvaluateAsync<string>("window.kept")).Should().Be("screen");
        await _projector.SeeAsync("3 clients, bank up");
        await Assertions.Expect(Screen.Locator(".heads .name")).ToHaveTextAsync(["ann", "ben", Rude, "bank"]);
        await PressAsync("Kill");
        await PressAsync("Start");
        await _projector.SeeAsync("3 clients, bank up");
        await Button(_ben.Page, "Pay 0.10 to ann").ClickAsync();
        await _ben.SeeAsync("Paid 0.10 to ann");
        await Assertions.Expect(_ben.Page.Locator("button.main")).ToBeFocusedAsync();
    }

    private async Task RaceStageAsync()
    {
        Phone[] stage = [_rude, _ben, _ann];
        await Task.WhenAll(stage.Select(phone => phone.Page.GetByLabel("Delay").SelectOptionAsync("Delay 2 s")));

        // The bank has just restarted. A phone enters a race only once the projector has heard from it again.
        await PressAsync("Class");
        await Assertions.Expect(Screen.Locator(".lobby li").GetByText("delay 2 s")).ToHaveCountAsync(3);
        await PressAsync("Close");
        await PressAsync("Race the stage");
        await Task.WhenAll(stage.Select(phone => Button(phone.Page, "Pay now!").ClickAsync()));
        await Assertions.Expect(_ann.Page.Locator(".requests li")).Not.ToHaveCountAsync(0);
        await ExpectNoScrollingAsync(_ann.Page, 390, 660);
        await Task.WhenAll(stage.Select(phone => phone.SeeAsync("Who got the lock first?")));

        await AnswerAsync(0, 1, 1);
        await Screen.ReloadAsync();
        await _projector.SeeAsync("3 answers");
        (await Screen.InnerTextAsync("main")).Should().NotContainAny("wins", "%");
        await ClickOnAsync("2 (67%)");
        (await _ann.Page.InnerTextAsync("#news")).Should().NotContainAny("finished", "block");
        await ClickOnAsync("wins with timestamp");
        await Task.WhenAll(stage.Select(phone => phone.SeeAsync("of 3.")));
        Regex.Matches(await Screen.InnerTextAsync("#story > p"), @"\((\d+),(\d+)\)")
            .Select(token => (int.Parse(token.Groups[1].Value), int.Parse(token.Groups[2].Value)))
            .Should().HaveCount(3).And.BeInAscendingOrder();
        await ClickOnAsync("receives REQUEST");
        string trace = await SaveTraceAsync();
        (await ClockCondition.CheckAsync(Screen, trace, "the race")).Should()
            .Be(24, "each entry takes 3(N-1) messages and a bank call, in {0}", trace);
        await ExpectNoScrollingAsync(Screen, 1280, 720);
        await PressAsync("Dismiss");
        await ControlAsync("Clear delays");
        await Assertions.Expect(_ann.Page.GetByLabel("Delay")).ToHaveValueAsync("0");
    }

    private async Task SleepAsync()
    {
        // The delay keeps ben from replying before his phone is locked, however busy the machine is.
        await _ben.Page.GetByLabel("Delay").SelectOptionAsync("Delay 2 s");
        await PressAsync("Class");
        await Screen.Locator(".lobby li", new() { HasText = "ben" }).GetByText("delay 2 s").WaitForAsync();
        await PressAsync("Close");
        int[] renderers = await _ben.ProcessesAsync("renderer");
        await Button(_ann.Page, "Pay 0.10").ClickAsync();
        Array.ForEach(renderers, id => UnixSignals.Send(id, UnixSignal.Stop));
        try
        {
            await _projector.SeeAsync("The bank has timed out ben.");
            await _projector.SeeAsync("had to be made again");
            await Screen.Locator(".heads [data-process='5']").GetByText("asleep").WaitForAsync();
            await Screen.Locator(".diagram .lost.request").WaitForAsync();
            await _ann.SeeAsync("Paid 0.10 to carol");
        }
        finally
        {
            Array.ForEach(renderers, id => UnixSignals.Send(id, UnixSignal.Continue));
        }

        await _projector.SeeAsync("3 clients, bank up");
        await _ben.SeeAsync("On stage");
    }

    private async Task AskLessonAsync()
    {
        await _ann.GoAsync("Algorithm", "Algorithm");
        await Screen.Locator("nav").GetByText("Lessons").ClickAsync();
        await _ann.Page.GetByText("Answer the lecturer's question").ClickAsync();
        await _ann.Page.Locator(".ballot button").Nth(1).ClickAsync();
        await AnswerAsync(0, 0, 2);
        await _ann.CheckAsync("class-vote");
        await ClickOnAsync("2 (67%)");
        await Screen.Keyboard.PressAsync("a");
        await Task.WhenAll(new[] { _ann, _ben, _rude }.Select(phone => phone.SeeAsync("shows only totals")));
        await AnswerAsync(1, 1, 1);
        await ClickOnAsync("3 (100%)");
        await _projector.SeeAsync("2 (67%)");
        await Screen.Locator("nav").GetByText("Live").ClickAsync();
        await PressAsync("Class");
        string csv = await SaveAsync(() => PressAsync("Save answers"));
        string.Concat(csv.Trim().Split('\n')[1..].Select(row => row[^1])).Should().Be("120" + "201" + "030");
        await PressAsync("Close");
    }

    private async Task AnswerAsync(params int[] choices)
    {
        await Task.WhenAll(new[] { _ann, _ben, _rude }.Zip(choices, async (phone, choice) =>
        {
            ILocator button = phone.Page.Locator(".ballot button").Nth(choice);
            await button.ClickAsync();
            await button.And(phone.Page.Locator("[aria-pressed=true]")).WaitForAsync();
            await phone.SeeAsync("Counted.");
        }));
        await _projector.SeeAsync("3 answers");
    }

    private async Task ClickOnAsync(string expected)
    {
        await Screen.Keyboard.PressAsync("PageDown");
        await _projector.SeeAsync(expected);
    }

    private Task<string> SaveTraceAsync() => SaveAsync(() => Screen.Locator(".save").SelectOptionAsync("jsonl"));

    private async Task<string> SaveAsync(Func<Task> save) =>
        await File.ReadAllTextAsync(await (await Screen.RunAndWaitForDownloadAsync(save)).PathAsync());

    private async Task RaceEveryoneAsync()
    {
        await PressAsync("Race everyone");
        await Task.WhenAll(new[] { _ann, _rude }.Select(phone => Button(phone.Page, "Pay now!").ClickAsync()));
        await _projector.SeeAsync("2 students paid");
        await _ann.Page.ReloadAsync();
        await _ann.SeeAsync("of 2.");
        await Button(_ben.Page, "Pay now!").ClickAsync();
        await _ben.SeeAsync("You finished 3rd of 3");
        await Screen.Locator(".rounds").GetByText(Rude).WaitForAsync();
        await _projector.SeeAsync("without holding the lock");
        (await Screen.Locator(".diagram").CountAsync()).Should().Be(0);
    }

    private async Task RemoveAndLockAsync()
    {
        Screen.Dialog += (_, dialog) => dialog.AcceptAsync();
        await ControlAsync($"Remove {Rude}");
        await ControlAsync("Lock joining");
        await _rude.OnAsync("You have been removed");
        await Screen.Locator(".rounds").GetByText("removed#6").WaitForAsync();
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
        await _rude.SeeAsync("Join with another name");
    }

    private async Task ReplaceLinkAsync()
    {
        RunResult replaced =
            await ProcessRunner.RunAsync(_data, "invite", "--new", "--web", "--data", _data.Sub("course", "ui"));
        await _late.PressAsync("Try again");
        await _late.OnAsync("The link is no longer valid");

        await Screen.Locator("nav").GetByText("Live").ClickAsync();
        await PressAsync("Join");
        await Assertions.Expect(Screen.Locator(".invitation a:visible")).ToHaveTextAsync(replaced.Output.Trim());
        await Screen.Keyboard.PressAsync("j");
        await _late.Page.GotoAsync("about:blank");
        await _late.Page.GotoAsync(replaced.Output.Trim());

        // The page first tries the stored account, which still has the old link.
        await _late.OnAsync("The link is no longer valid");
        await _late.PressAsync("Start over");
        await EnterAsync(_late, "late");
        await _late.SeeAsync("Pay 0.10 to ben");
        await _late.SeeAsync("10.00");
    }

    private async Task StartNewClassAsync()
    {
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
