using System.Text.Json;
using Blockchain.Browser;
using Blockchain.Client;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Client.AccountPage;

/// <summary>A member's device, used only through the routes of the account page.</summary>
internal sealed class PageDevice(string label) : IPagePlatform, IAsyncDisposable
{
    private readonly TemporaryFolder _data = new();
    private MemberClient? _client;
    private PageApi? _api;

    public string Data => _data.Path;

    public bool IsOpen => _client is not null;

    public async Task<RunningClient> StartAsync(ClientOptions options, CancellationToken cancel) =>
        (await ClientHost.StartAsync(options, null, cancel)).Running;

    /// <summary>Shows the page, with no account open.</summary>
    public void Launch()
    {
        _client = new MemberClient(new ClientOptions { DataDirectory = Data }, this, CancellationToken.None);
        _api = new PageApi(_client);
    }

    public async Task CloseAsync()
    {
        await (_client?.DisposeAsync() ?? ValueTask.CompletedTask);
        _client = null;
    }

    /// <param name="request">The method, the path and any query.</param>
    public Task<ApiResponse> SendAsync(string request, object? body = null)
    {
        string[] words = request.Split(' ', '?', '&', '=');
        byte[] json = body is null ? [] : JsonSerializer.SerializeToUtf8Bytes(body);
        TabRequest sent = new(words[2..], ["Content-Type", "application/json", "Prefer", "wait=0"], json);
        return _api!.AnswerAsync(words[0], words[1], sent).WaitAsync(SmallNetwork.Patience);
    }

    /// <summary>Sends a request that must succeed.</summary>
    public async Task<object?> CallAsync(string request, object? body = null)
    {
        ApiResponse response = await SendAsync(request, body);
        response.Status.Should().BeLessThan(300, $"{request} on the {label} answered {response.Body}");
        return response.Body;
    }

    public async Task<PageState> UntilAsync(Func<PageState, bool> holds)
    {
        DateTime deadline = DateTime.UtcNow + SmallNetwork.Patience;
        while (true)
        {
            PageState state = (PageState)(await CallAsync("GET /page/state"))!;
            if (holds(state))
            {
                return state;
            }

            DateTime.UtcNow.Should().BeBefore(deadline, $"the {label} stays at {state}");
            await Task.Delay(20);
        }
    }

    /// <summary>Waits until it has stopped, or has sent what it sends by itself and held the rest.</summary>
    public Task<PageState> RestAsync() => UntilAsync(state => state.Stopped is not null
        || (state.Running is { IsCurrent: true, Account: { PendingCount: 0 } account }
            && account.Held.All(each => each.Entry.CanCancel)));

    public override string ToString() => label;

    public async ValueTask DisposeAsync()
    {
        await CloseAsync();
        _data.Dispose();
    }
}
