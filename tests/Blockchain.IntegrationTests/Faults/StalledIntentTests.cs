using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>alice is killed while her disk holds up the intent of an order, and the order is repeated.</summary>
[Collection(ProcessFaults.Name)]
public sealed class StalledIntentTests : IAsyncLifetime
{
    private const string Memo = "rent";
    private readonly ServiceGroup _group = new();

    private string Log => _group.Data.Sub("strace.log");

    private string[] Stalled => Strace.StalledWrites(_group.Data.Sub("clients", "alice", "intents.log"), Log);

    public async ValueTask InitializeAsync()
    {
        _group.Start(ServiceGroup.Bank, []);
        await _group.WaitUntilReadyAsync(ServiceGroup.Bank);
        _group.Start("bob", [], "--stay");
        await _group.WaitUntilReadyAsync("bob");
    }

    public ValueTask DisposeAsync() => _group.DisposeAsync();

    [StraceFact]
    public async Task A_script_order_without_a_key_is_not_sent_before_it_is_stored_so_its_retry_pays_once()
    {
        const string Order = $"t bob 1 {Memo}";
        _group.Start("alice", Stalled, "-c", Order);
        await KillWhenStalledAsync(Task.CompletedTask);

        await _group.RunAsync("client", "--name", "alice", "-c", Order);

        (await _group.CountAsync(Memo)).Should().Be(1);
    }

    [StraceFact]
    public async Task An_HTTP_order_with_a_key_settles_before_it_is_stored_and_its_retry_pays_nothing()
    {
        _group.Start("alice", Stalled, "--stay");
        await _group.WaitUntilReadyAsync("alice");
        await KillWhenStalledAsync(_group.PayAsync("alice", "bob", Memo));

        _group.Start("alice", [], "--stay");
        await _group.WaitUntilReadyAsync("alice");
        await _group.PayAsync("alice", "bob", Memo);

        (await _group.CountAsync(Memo)).Should().Be(1);
    }

    private async Task KillWhenStalledAsync(Task paying)
    {
        try
        {
            await paying;
            await Conditions.UntilAsync(
                async () => (await File.ReadAllTextAsync(Log)).Contains("write", StringComparison.Ordinal),
                "alice writes her intent", FaultNetwork.Patience);

            // The first shows bob any request that alice has made, and the second queues behind it.
            await _group.PayAsync("bob", "alice", "first");
            await _group.PayAsync("bob", "alice", "second");
        }
        finally
        {
            await Strace.KillStalledAsync(_group.ProcessOf("alice"));
        }
    }
}
