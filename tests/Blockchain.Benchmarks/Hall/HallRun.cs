using System.Diagnostics;
using Blockchain.Benchmarks.Distance;
using Blockchain.Benchmarks.Tabs;
using Blockchain.Infrastructure.Http;
using Blockchain.IntegrationTests.Support;
using Blockchain.Simulator.Lessons;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Hall;

/// <summary>One lecture: everyone joins at once, idles, votes and races.</summary>
/// <param name="screenshots">The folder for pictures of the projector; null for none.</param>
internal sealed class HallRun(IPlaywright playwright, int students, string data, string? screenshots) : IAsyncDisposable
{
    public const int TabCount = 3;

    private static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Progress = TimeSpan.FromSeconds(15);

    // Phones that joined together poll together, every 2 s. In a short window, one poll more or less would outweigh
    // the cost of a question.
    private static readonly TimeSpan Idling = TimeSpan.FromSeconds(60);

    // A tab's folder is in memory too. On the disk, the phones' flushes would delay the bank's.
    private readonly DirectoryInfo _phoneData =
        Directory.CreateDirectory($"/dev/shm/blockchain-bench-{Environment.ProcessId}-{students}");

    private readonly DelayLine _line = new(RoundTrip);
    private readonly List<HallPhone> _phones = [];
    private readonly List<TabBrowser> _browsers = [];
    private readonly List<IPage> _tabs = [];
    private HallLecture _lecture = null!;
    private DelayProxy _tabProxy = null!;
    private IPage _projector = null!;

    public async Task<HallResult> RunAsync(CancellationToken stopping)
    {
        using CancellationTokenSource deadline = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        deadline.CancelAfter(Deadline);
        CancellationToken cancel = deadline.Token;
        await OpenAsync(cancel);
        (long memoryBefore, long download) = (Refreshed().WorkingSet64, _tabProxy.Bytes / TabCount);

        HallUsage joining = await MeasureAsync("joining", () => JoinAsync(cancel));
        await Task.Delay(Settling, cancel);
        HallUsage idle = await MeasureAsync("idle", () => Task.Delay(Idling, cancel));
        await _projector.Keyboard.PressAsync("c");
        await PhotographAsync("lobby");
        await _projector.Keyboard.PressAsync("Escape");
        HallUsage asking = await VoteAsync(cancel);

        long startMs = await _lecture.StartRaceAsync(cancel);
        HallScript[] scripts = HallScript.For(students);
        Task<(long TappedMs, long PaidMs)[]> racing = Task.WhenAll(scripts.Select((script, i) => i < _phones.Count
            ? _phones[i].RaceAsync(startMs, script, cancel)
            : RaceAsync(_tabs[i - _phones.Count], startMs + script.TapMs, cancel)));
        await HallScript.UntilAsync(startMs, cancel);
        HallUsage race = await MeasureAsync("racing", () => racing);
        HallPayment[] payments = [.. (await racing).Select((times, i) => new HallPayment(
            (times.TappedMs - startMs) / 1e3, (times.PaidMs - startMs) / 1e3, scripts[i].Sleep is not null,
            IsTab: i >= _phones.Count))];

        // A duplicate would follow soon after a sleeper's return.
        await Task.Delay(Settling, cancel);
        int views = await _lecture.CheckAsync(startMs, [.. Enumerable.Range(0, students).Select(NameOf)], cancel);
        await PhotographAsync("race");
        return new HallResult(
            students, joining, idle, asking, race, payments, views, download, memoryBefore,
            Refreshed().PeakWorkingSet64);
    }

    public async ValueTask DisposeAsync()
    {
        // Ctrl-C has already closed them.
        await Task.WhenAll(_browsers.Select(browser => browser.DisposeAsync().AsTask()))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(_phones.Select(phone => phone.DisposeAsync().AsTask()));
        await (_lecture?.DisposeAsync() ?? ValueTask.CompletedTask);
        _tabProxy?.Dispose();
        _line.Dispose();
        _phoneData.Delete(recursive: true);
    }

    private static string NameOf(int student) => $"student{student + 1}";

    private static ILocator Button(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static async Task<(long TappedMs, long PaidMs)> RaceAsync(IPage tab, long tapMs, CancellationToken cancel)
    {
        await HallScript.UntilAsync(tapMs, cancel);
        await Button(tab, "Pay now!").ClickAsync().WaitAsync(cancel);
        long tappedMs = HallScript.NowMs;
        await tab.WaitForFunctionAsync(
            "() => document.querySelector('#news').textContent.includes('Paid')", null,
            new() { PollingInterval = 100 }).WaitAsync(cancel);
        return (tappedMs, HallScript.NowMs);
    }

    /// <summary>Returns when the tabs have downloaded the client, and only need to press Join.</summary>
    private async Task OpenAsync(CancellationToken cancel)
    {
        int port = Ports.Free();
        _tabProxy = new DelayProxy(_line, port);
        _lecture = new HallLecture(data, port, _tabProxy.Port);
        await _lecture.WaitUntilOpenAsync(cancel);
        _projector = await VisitAsync("projector", _lecture.Projector, 1280, 720);
        await _projector.GetByText("Scan to join").WaitForAsync().WaitAsync(cancel);
        await _projector.Keyboard.PressAsync("j");
        foreach (string name in Enumerable.Range(0, students).Select(NameOf))
        {
            if (_phones.Count < students - TabCount)
            {
                string folder = _phoneData.CreateSubdirectory(name).FullName;
                _phones.Add(new HallPhone(name, folder, _lecture.Config, new DelayProxy(_line, port)));
            }
            else
            {
                _tabs.Add(await VisitAsync(name, _lecture.Link, 390, 660));
                await _tabs[^1].GetByLabel("Your name").FillAsync(name).WaitAsync(cancel);
            }
        }
    }

    private async Task<IPage> VisitAsync(string profile, Uri address, int width, int height)
    {
        _browsers.Add(await TabBrowser.LaunchAsync(playwright, data, profile));
        IPage page = _browsers[^1].Page;
        await page.SetViewportSizeAsync(width, height);
        await page.GotoAsync(address.AbsoluteUri);
        return page;
    }

    private async Task JoinAsync(CancellationToken cancel)
    {
        await Task.WhenAll([
            .. _tabs.Select(tab => Button(tab, "Join").ClickAsync().WaitAsync(cancel)),
            .. _phones.Select(phone => Task.Run(() => phone.JoinAsync(_lecture.Link, cancel), cancel)),
        ]);
        await _lecture.WaitForLobbyAsync(students, cancel);
    }

    /// <summary>Everyone answers the first lesson's question, and most then change their answer.</summary>
    /// <returns>The cost of idling afterward, with the question still open and a stage.</returns>
    private async Task<HallUsage> VoteAsync(CancellationToken cancel)
    {
        Question question = new(Lesson.All[0].Script.Question, [.. Lesson.All[0].Script.Guesses]);
        int[] choices = [.. Enumerable.Range(0, students).Select(i => Math.Min(i % 6, question.Choices.Length - 1))];
        await _lecture.ControlAsync("stage/random", null, cancel);
        await _lecture.ControlAsync("vote/show", question, cancel);
        await Task.WhenAll(choices.Select((_, student) => AnswerAsync(student, 0)));
        await Task.WhenAll(choices.Select((choice, student) => AnswerAsync(student, choice)));
        await Task.Delay(Settling, cancel);
        HallUsage usage = await MeasureAsync("idle with a question", () => Task.Delay(Idling, cancel));
        await _lecture.CheckVoteAsync(choices, cancel);
        return usage;

        async Task AnswerAsync(int student, int choice)
        {
            if (student < _phones.Count)
            {
                await _phones[student].AnswerAsync(choice, cancel);
                return;
            }

            await _tabs[student - _phones.Count].Locator(".ballot button").Nth(choice).ClickAsync().WaitAsync(cancel);
        }
    }

    private async Task<HallUsage> MeasureAsync(string phase, Func<Task> run)
    {
        Console.Error.WriteLine($"bench: {students} students are {phase}");
        HallUsage before = Read();
        Task running = run();
        while (await Task.WhenAny(running, Task.Delay(Progress)) != running)
        {
            IEnumerable<string> counts = _phones.CountBy(phone => phone.Status).Select(one => $"{one.Value} {one.Key}");
            Console.Error.WriteLine($"bench: after {(Read() - before).Seconds:0} s, {string.Join(", ", counts)}");
        }

        await running;
        return Read() - before;

        HallUsage Read() => new(
            _line.Now.TotalSeconds, Refreshed().TotalProcessorTime.TotalSeconds,
            Environment.CpuUsage.TotalTime.TotalSeconds, _tabProxy.Bytes + _phones.Sum(phone => phone.Bytes));
    }

    private Process Refreshed()
    {
        _lecture.Bank.Refresh();
        return _lecture.Bank;
    }

    private Task PhotographAsync(string name) => screenshots is null
        ? Task.CompletedTask
        : _projector.ScreenshotAsync(new() { Path = Path.Combine(screenshots, $"{name}-{students}.png") });
}
