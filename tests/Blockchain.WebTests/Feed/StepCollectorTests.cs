using Blockchain.Infrastructure.Http;
using Blockchain.WebTests.Support;
using Blockchain.WebUi.Feed;

namespace Blockchain.WebTests.Feed;

public sealed class StepCollectorTests
{
    [Fact]
    public async Task A_balance_that_becomes_durable_after_its_order_was_seen_is_logged()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        StepLog log = new();
        using StepCollector collector = new(new ReadAccess(bank.Address), null, log, TimeProvider.System);
        await collector.StartAsync(default);
        await UntilLoggedAsync("7.50", times: 1);
        long now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        bank.Tell($$"""{"event":"step","t":{{now}},"p":0,"tell":[{"k":"ordered"}]}""");
        await UntilLoggedAsync("7.50", times: 2);

        bank.Balance = "22.00";

        await UntilLoggedAsync("22.00", times: 1);
        await collector.StopAsync(default);
        log.After(0).Lines.Where(line => line.Contains("balances")).Should().HaveCount(3, "only a change is logged");

        async Task UntilLoggedAsync(string balance, int times)
        {
            while (log.After(0) is var page && page.Lines.Count(line => line.Contains($"[\"{balance}\"]")) < times)
            {
                await page.More.WaitAsync(TimeSpan.FromSeconds(30));
            }
        }
    }
}
