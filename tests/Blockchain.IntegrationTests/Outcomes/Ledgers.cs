using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>The servers that the cells of the table share.</summary>
internal sealed class Ledgers : IAsyncDisposable
{
    /// <summary>A bank, with the running client alice.</summary>
    public Server Bank { get; } = new();

    public Server Node { get; } = new();

    /// <summary>A stopped bank with one account, to be copied.</summary>
    public Server Stopped { get; } = new();

    /// <summary>A bank that was stopped during an ALARM, to be copied.</summary>
    public Server Forked { get; } = new();

    public Task StartAsync() => Task.WhenAll(StartBankAsync(), MineAsync(), ForkAsync());

    public async ValueTask DisposeAsync()
    {
        foreach (Server server in new[] { Bank, Node, Stopped, Forked })
        {
            await server.DisposeAsync();
        }
    }

    private async Task StartBankAsync()
    {
        await Bank.StartAsync("bank --deposit 1000");
        await Bank.StartClientAsync();
    }

    private async Task MineAsync()
    {
        await Node.StartNodeAsync();
        await Conditions.UntilAsync(
            async () => (int)(await Node.GetAsync("/info"))["height"]! >= 8,
            "the miner has a coin for each row that pays", ProcessRunner.Patience);
    }

    private async Task ForkAsync()
    {
        await Stopped.StartAsync("bank");
        await Stopped.StopAsync();
        await Forked.StartCopyAsync(Stopped);
        await Stopped.StartAsync("bank");
        await Stopped.RunAsync($"client --name bob --bank {Stopped.Url} -c withdraw 1");
        await Forked.RunAsync($"client --name carol --bank {Forked.Url} -c withdraw 2; withdraw 3");
        await Stopped.StopAsync();
        RunResult met = await Stopped.Data.TryAsync($"client --name bob --bank {Forked.Url} -c withdraw 1");
        $"{(await Forked.RunAsync("admin status"))["state"]}".Should().Be("alarm", "{0}", met);
        await Forked.StopAsync();
    }
}
