using System.Text.Json;
using Blockchain.Benchmarks.Distance;
using Blockchain.Browser;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Lectures;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Links;
using Blockchain.Tests.Listener;

namespace Blockchain.Benchmarks.Hall;

/// <summary>A tab's client in this process, called as the class screen calls it. It has its own proxy, so that it can
/// sleep alone.</summary>
internal sealed class HallPhone : IFolderStore, IAsyncDisposable
{
    private const int ClassPollMs = 300;
    private const int StatePollMs = 1_000;
    private const int StartingPollMs = 200;
    private const int DrawMs = 100;

    private readonly CancellationTokenSource _closing = new();
    private readonly DelayProxy _proxy;
    private readonly WebTransport _transport;
    private readonly MemberClient _client;
    private readonly PageApi _api;
    private volatile PageState? _page;
    private volatile ClassState? _class;
    private Task _polls = Task.CompletedTask;

    public HallPhone(string name, string data, ClientConfig config, DelayProxy proxy)
    {
        (Name, _proxy) = (name, proxy);
        Hash pin = Hash.TryParse(config.Pin, out Hash parsed) ? parsed : throw new FormatException("bad pin");
        _transport = new WebTransport(new Uri($"http://127.0.0.1:{proxy.Port}"), pin, () => proxy.Resumed);
        _client = new MemberClient(
            new ClientOptions { DataDirectory = data }, new TabPlatform(new Uri(config.Bank), this), _closing.Token);
        _api = new PageApi(_client);
    }

    public string Name { get; }

    public long Bytes => _proxy.Bytes;

    /// <summary>What its screen shows, in a few words.</summary>
    public string Status => (_page?.Running, _class) switch
    {
        (null, _) => "asking to join",
        ({ IsBankReachable: false }, _) => "without the bank",
        (_, null) => "catching up",
        (_, { Result: not null }) => "done",
        (_, { Lock.Pending: > 0 }) => "paying",
        _ => "ready",
    };

    /// <summary>Returns when the class screen would show.</summary>
    public async Task JoinAsync(Uri link, CancellationToken cancel)
    {
        await CallAsync("POST", "/page/join", new { invitation = link.AbsoluteUri, name = Name }).WaitAsync(cancel);
        _polls = Task.WhenAny(PollStateAsync(), PollClassAsync()).Unwrap();
        await WaitAsync("joined", () => _class is not null, cancel);
    }

    /// <summary>Returns when the phone shows that its answer is counted.</summary>
    public async Task AnswerAsync(int choice, CancellationToken cancel)
    {
        await WaitAsync("seen the question", () => _class!.Vote is not null, cancel);
        await CallAsync("POST", "/page/answer", new { vote = _class!.Vote!.Id, choice }).WaitAsync(cancel);
        await WaitAsync("answered", () => _class.Vote is { IsCounted: true } own && own.Choice == choice, cancel);
    }

    /// <returns>When it tapped, and when it showed that it had paid.</returns>
    public async Task<(long TappedMs, long PaidMs)> RaceAsync(long startMs, HallScript script, CancellationToken cancel)
    {
        if (script.Sleep is { AfterTapMs: < 0 } early)
        {
            await HallScript.UntilAsync(startMs + script.TapMs + early.AfterTapMs, cancel);
            await SleepAsync(early.DurationMs, cancel);
        }

        await WaitAsync("seen the race", () => _class!.Race is not null, cancel);
        long localStartMs = _class!.Race!.LocalStartMs;
        await HallScript.UntilAsync(localStartMs + script.TapMs, cancel);
        long tappedMs = HallScript.NowMs;
        await CallAsync("POST", "/page/class", new { race = startMs, tappedMs = tappedMs - localStartMs })
            .WaitAsync(cancel);
        if (script.Sleep is { AfterTapMs: >= 0 } late)
        {
            await HallScript.UntilAsync(tappedMs + late.AfterTapMs, cancel);
            await SleepAsync(late.DurationMs, cancel);
        }

        await WaitAsync("paid", () => _class is { Result: not null, Lock.Pending: 0 }, cancel);
        return _class.Result!.StartsWith("Paid", StringComparison.Ordinal)
            ? (tappedMs, HallScript.NowMs)
            : throw Failure($"shows '{_class.Result}'");
    }

    public Task CommitAsync() => Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        // Canceling first would count as a failure of the client.
        Task closed = _client.DisposeAsync().AsTask();
        await _closing.CancelAsync();
        await Task.WhenAll(closed, _polls).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _proxy.Dispose();
        _closing.Dispose();
    }

    private async Task SleepAsync(int durationMs, CancellationToken cancel)
    {
        _proxy.Resumed = Task.Delay(durationMs, CancellationToken.None);
        await _proxy.Resumed.WaitAsync(cancel);
    }

    private async Task PollStateAsync()
    {
        while (true)
        {
            await _proxy.Resumed;
            _page = (PageState)(await CallAsync("GET", "/page/state"))!;
            if (_page.Stopped is { } stopped)
            {
                throw Failure($"has stopped ({stopped.Cause}): {stopped.Detail}");
            }

            await Task.Delay(_page.Running?.Account is null ? StartingPollMs : StatePollMs, _closing.Token);
        }
    }

    private async Task PollClassAsync()
    {
        while (true)
        {
            await _proxy.Resumed;
            _class = _page?.Running?.Account is null ? _class : (ClassState?)await CallAsync("GET", "/page/class");
            await Task.Delay(_class is null ? DrawMs : ClassPollMs, _closing.Token);
        }
    }

    private async Task WaitAsync(string what, Func<bool> isDone, CancellationToken cancel)
    {
        while (!isDone())
        {
            if (cancel.IsCancellationRequested)
            {
                throw Failure($"has not {what}. It is {Status}.");
            }

            await await Task.WhenAny(_polls, Task.Delay(DrawMs, CancellationToken.None));
        }
    }

    private Task<object?> CallAsync(string method, string path, object? body = null) =>
        ScopedTransport.RunAsync(_transport, async () =>
        {
            byte[] json = body is null ? [] : JsonSerializer.SerializeToUtf8Bytes(body);
            TabRequest request = new([], ["Content-Type", "application/json"], json);
            ApiResponse? response;
            try
            {
                response = await _api.HandleAsync(method, path, request);
            }
            catch (Exception fault)
            {
                response = PageApi.Explain(fault);
            }

            return response is { Status: < 300 }
                ? response.Body
                : throw Failure($"got {response?.Status} for {method} {path}: {response?.Body}");
        });

    private CliException Failure(string what) => new(ExitCode.Failed, $"{Name} {what}");
}
