using System.Text.Json;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>Payments under a key, asked for again and again between kills of the bank and of the payer: what a program
/// does that does not know whether its payment was made. BLOCKCHAIN_KEYS says how many.</summary>
[Collection(ProcessFaults.Name)]
public sealed class KeysTests(ITestOutputHelper output)
{
    private const int PerKill = 20;

    [UnixFact]
    public async Task Every_key_is_paid_exactly_once_however_often_it_is_asked_for_between_kills()
    {
        int keys = LongRun.Amount(usual: 2 * PerKill, full: 1_000, "BLOCKCHAIN_KEYS");
        int seed = ProcessFaults.Seed + 6;
        Random random = new(seed);
        await using FaultNetwork network = new(seed, TimeSpan.FromSeconds(2));
        await network.StartBankAsync();
        string bank = network.BankAddress.ToString();
        (await InProcess.RunAsync(network.Data, "client", "--name", "shop", "--bank", bank, "-c", "b"))
            .ExitCode.Should().Be(0);
        Member payer = network.Add();
        payer.Start();

        bool killsBank = false;
        foreach (int[] chunk in Enumerable.Range(0, keys).Chunk(PerKill))
        {
            int told = payer.AcknowledgedCount;
            await AskAsync(payer, chunk);
            await payer.WaitForAcknowledgedAsync(told + random.Next(PerKill / 2));
            if (killsBank)
            {
                await network.KillBankAsync();
                await network.StartBankAsync();
            }
            else
            {
                await payer.KillAsync();
                payer.Start();
            }

            killsBank = !killsBank;
            random.Shuffle(chunk);
            await AskAsync(payer, [.. chunk, .. chunk.Where(_ => random.Next(2) == 0)]);
            (await payer.CountPendingAsync()).Should().Be(0, network.Because);
        }

        RunResult end = await payer.LeaveAsync();
        end.ExitCode.Should().Be(0, $"{network.Because}\n{end.Errors}\n{string.Join('\n', payer.Problems)}");
        string[] paid = await PaidAsync(network);
        paid.Should().BeEquivalentTo(Enumerable.Range(0, keys).Select(key => $"k{key}"), network.Because);
        output.WriteLine($"{keys} keys, {payer.AcknowledgedCount} answers, {keys / PerKill} kills, seed {seed}");
    }

    private static async Task AskAsync(Member payer, int[] keys)
    {
        foreach (int key in keys)
        {
            await payer.Process.SendLineAsync($"t shop 0.01 --key k{key}");
        }
    }

    /// <summary>The key of each payment that was made, as often as it was.</summary>
    private static async Task<string[]> PaidAsync(FaultNetwork network)
    {
        RunResult export = await ProcessRunner.RunAsync(network.Data, "export", network.BankAddress.ToString());
        export.ExitCode.Should().Be(0, export.ToString());
        return
        [
            .. export.Lines.Select(line => JsonDocument.Parse(line).RootElement)
                .Where(block => block.TryGetProperty("status", out JsonElement status)
                    && status.GetString() == "SUCCESS")
                .Select(block => block.GetProperty("paymentKey").GetString()!),
        ];
    }
}
