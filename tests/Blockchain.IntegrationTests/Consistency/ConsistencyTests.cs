using System.Globalization;
using Blockchain.Core;
using Blockchain.Infrastructure.Http;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Consistency;

/// <summary>The section "Consistency" of docs/api.md, checked from the callers' side with two members and two
/// followers as real processes.</summary>
[Collection(ProcessFaults.Name)]
public sealed class ConsistencyTests(ITestOutputHelper output)
{
    [SigstopFact]
    public async Task Callers_see_one_order_in_real_time_under_kills_pauses_and_partitions()
    {
        FaultKind[] kinds = Enum.GetValues<FaultKind>();
        int rounds = LongRun.Amount(kinds.Length, 10 * kinds.Length, "BLOCKCHAIN_CONSISTENCY_ROUNDS");
        int seed = ProcessFaults.Seed + 9;
        Random random = new(seed);
        await using FaultNetwork network = new(seed, lease: TimeSpan.FromSeconds(2));
        await StartAsync(network);
        await using Workload workload = new(network, random);

        await workload.WaitForEveryKindAsync();
        FaultSchedule faults = new(network, random);
        foreach (FaultKind kind in faults.Plan(rounds, kinds))
        {
            await faults.RunAsync(kind, workload.WaitForEveryKindAsync);
        }

        Call[] calls = await workload.StopAsync();
        List<BlockDto> blocks = await ReadLedgerAsync(network.Bank);
        Dictionary<int, decimal> opening = blocks.Where(block => block.Kind == "OPEN")
            .ToDictionary(block => block.Account!.Value, AmountOf);
        Entry[] ledger = [.. blocks.Where(block => block.Kind == "TRANSFER").Select(ToEntry)];

        ConsistencyChecker.FindViolation(opening, ledger, calls).Should().BeNull(network.Because);
        Dictionary<string, int> counts = calls.Where(call => !call.IsLocalCopy).CountBy(call => call.GetType().Name)
            .ToDictionary();
        counts.Keys.Should().BeEquivalentTo(typeof(Call).GetNestedTypes().Select(kind => kind.Name));
        counts.Values.Should().OnlyContain(count => count > rounds * network.Members.Count);
        calls.OfType<Call.DryRun>().DistinctBy(call => call.IsReady).Should().HaveCount(2, network.Because);
        output.WriteLine(
            $"{rounds} rounds, seed {seed}: {string.Join(", ", counts.Select(pair => $"{pair.Key} {pair.Value}"))}; "
            + $"{calls.Count(call => call.IsLocalCopy)} from a local copy, "
            + $"{ledger.Count(entry => !entry.Receipt.IsPaid)} aborts");
    }

    private static async Task StartAsync(FaultNetwork network)
    {
        await network.StartBankAsync();
        foreach (bool follows in (bool[])[false, false, true, true])
        {
            Member member = network.Add(proxied: true);
            member.Follows = follows;
            member.Start();
        }

        await network.WaitForMembershipAsync();
    }

    private static async Task<List<BlockDto>> ReadLedgerAsync(IBankApi bank)
    {
        List<BlockDto> blocks = [];
        while (await bank.GetLedgerAsync(blocks.Count, Limits.FetchBlocks, default) is { Blocks: [_, ..] page })
        {
            blocks.AddRange(page);
        }

        return blocks;
    }

    private static decimal AmountOf(BlockDto block) => decimal.Parse(block.Amount!, CultureInfo.InvariantCulture);

    private static Entry ToEntry(BlockDto block) => new(
        new Receipt(block.Txid!, block.Index, block.Status == "SUCCESS"), block.PaymentKey!, block.From!.Value,
        block.To!.Value, AmountOf(block));
}
