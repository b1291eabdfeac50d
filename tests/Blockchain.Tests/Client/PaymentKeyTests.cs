using Blockchain.Client.Application;
using Blockchain.Client.Hosting;
using Blockchain.Client.Prompt;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Tests.Client;

public sealed class PaymentKeyTests
{
    [Fact]
    public async Task Whoever_falls_and_however_often_it_is_asked_for_a_payment_is_made_once_under_its_key()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost alice = await network.MemberAsync("alice");
        await network.MemberAsync("bob");
        await SmallNetwork.UntilAsync(
            alice, process => process.Phase == ClientPhase.Member && process.Ledger.Accounts.Count == 2);
        string[] keys = [.. Enumerable.Range(1, 20).Select(number => $"invoice-{number}")];

        foreach (bool bankFalls in new[] { false, true, false })
        {
            Task<Reply?>[] asked = [.. keys.Concat(keys).Select(key => PayAsync(alice, key))];
            if (bankFalls)
            {
                await network.StopBankAsync();
                await network.StartBankAsync();
            }
            else
            {
                await alice.DisposeAsync();
                alice = await network.MemberAsync("alice");
            }

            await Task.WhenAll(asked);
        }

        Reply?[] last = await Task.WhenAll(keys.Select(key => PayAsync(alice, key)));

        last.Should().OnlyContain(reply => reply!.Exit == ExitCode.Done);
        (await alice.Session.BalanceAsync(1, default)).Balance.Should().Be("8.00", "20 times 0.10 were paid");
    }

    // Null when the client fell before it could answer.
    private static async Task<Reply?> PayAsync(ClientHost client, string key)
    {
        PlaceOrder transfer = new(new MoneyOrder("bob", "0.10") { Memo = "an invoice", Key = key }, DryRun: false);
        CommandRunner runner = new(client.Session, TimeProvider.System);
        try
        {
            return await runner.WaitForMembershipAsync(transfer, default) ?? await runner.RunAsync(transfer, default);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }
}
