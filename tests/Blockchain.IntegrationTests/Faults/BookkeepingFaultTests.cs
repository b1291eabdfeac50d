using Blockchain.IntegrationTests.Support;
using Blockchain.Payments;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>Keyed operations are retried until they are acknowledged, while real processes are killed.</summary>
[Collection(ProcessFaults.Name)]
[Trait("Stage", "faults")]
public sealed class BookkeepingFaultTests
{
    private const int Kills = 6;

    [LongFact]
    public Task Keyed_operations_count_once_under_kills() => RunAsync(null);

    [LongFact]
    public async Task Keyed_operations_count_once_under_failover()
    {
        using TempFolder folder = new();
        await using SharedLedger shared = new(folder);
        await shared.StartAsync();
        await RunAsync(shared);
    }

    private static async Task RunAsync(SharedLedger? shared)
    {
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3), shared: shared);
        await network.StartAsync(clients: 2);
        (Member payer, Member payee) = (network.Members[0], network.Members[1]);
        using IAccountApi paying = PaymentApi.ConnectAccount(payer.Address.ToString(), payer.Folder);
        using IAccountApi receiving = PaymentApi.ConnectAccount(payee.Address.ToString(), payee.Folder);
        int rounds = 0;
        Task killing = KillAsync(network, shared is not null, () => Volatile.Read(ref rounds));
        for (; !killing.IsCompleted; rounds++)
        {
            await RunRoundAsync(rounds);
        }

        await killing;
        for (int again = 0; again < rounds; again++)
        {
            await RunRoundAsync(again);
        }

        (await paying.GetBalanceAsync()).Balance.Should().Be($"{10 + (rounds * 64)}.00", network.Because);
        (await receiving.GetBalanceAsync()).Balance.Should().Be($"{10 + (rounds * 29)}.00", network.Because);
        RunResult audit = await network.RunAsync("verify", $"{network.BankAddress}", $"{payer.Address}");
        audit.ExitCode.Should().Be(0, audit.ToString());

        async Task RunRoundAsync(int round)
        {
            await Conditions.UntilAsync(
                async () => (await InProcess.RunAsync(
                    null, "admin", "deposit", payer.Name, "100", "--key", $"d{round}", "--data",
                    network.Active == 0 ? network.Data.Path : network.Data.Sub("other"))).ExitCode == 0,
                "the deposit is acknowledged", FaultNetwork.Patience);
            BatchRequest batch =
                new([new(payee.Name, "10") { Key = $"a{round}" }, new(payee.Name, "20") { Key = $"b{round}" }]);
            Payment paid = await RetryAsync(async () => (await paying.PayAtomicAsync(batch)).Transfers[0]);
            await Task.WhenAll(
                RetryAsync(() => paying.WithdrawAsync(new("7"), $"w{round}")),
                RetryAsync(() => receiving.RefundAsync(new(paid.Id, "1"), $"r{round}")));
        }
    }

    private static async Task KillAsync(FaultNetwork network, bool hasStandby, Func<int> rounds)
    {
        Random random = new(network.Seed);
        for (int kill = 0; kill < Kills; kill++)
        {
            await (hasStandby ? network.StandByAsync() : Task.CompletedTask);
            int before = rounds();
            await Conditions.UntilAsync(() => rounds() > before + 1, "operations resume", FaultNetwork.Patience);
            await Task.Delay(random.Next(100));
            if (kill % 2 == 0)
            {
                await network.KillBankAsync();
                await (hasStandby ? network.FindBankAsync() : network.StartBankAsync());
            }
            else
            {
                Member member = network.Members[kill / 2 % 2];
                await member.KillAsync();
                member.Start();
            }
        }
    }

    private static async Task<Payment> RetryAsync(Func<Task<Payment>> call)
    {
        Payment? result = null;
        await Conditions.UntilAsync(
            async () =>
            {
                try
                {
                    return (result = await call()).Status == "SUCCESS";
                }
                catch (Exception error) when (error is Refit.ApiException or Refit.ApiRequestException)
                {
                    return false;
                }
            },
            "the operation is acknowledged", FaultNetwork.Patience);
        return result!;
    }
}
