using System.Diagnostics;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>
/// Rounds of faults under load, all drawn from one seed. BLOCKCHAIN_FAULT_SEED names another, BLOCKCHAIN_FAULT_ROUNDS
/// asks for more of them, and BLOCKCHAIN_FAULT_KINDS says which.
/// </summary>
[Collection(ProcessFaults.Name)]
public sealed class RoundsTests(ITestOutputHelper output)
{
    private const int Clients = 4;
    private const int Ahead = 4;
    private const int SettledPerRound = 8;
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    private static readonly FaultKind[] Kinds =
    [
        FaultKind.KillBank, FaultKind.KillClient, FaultKind.StopClient, FaultKind.CutBankLink, FaultKind.CutPeerLinks,
        FaultKind.Delay,
    ];

    [SigstopFact]
    public async Task Rounds_of_kills_stops_and_cuts_under_load_lose_nothing()
    {
        int rounds = LongRun.Amount(6, 30, "BLOCKCHAIN_FAULT_ROUNDS");
        int seed = ProcessFaults.Seed + 4;
        Random random = new(seed);
        Stopwatch watch = Stopwatch.StartNew();
        await using FaultNetwork network = new(seed, Lease);
        await network.StartAsync(Clients, proxied: true);
        using CancellationTokenSource enough = new();
        Task[] loads = [.. network.Members.Select(member => LoadAsync(member, enough.Token))];

        FaultSchedule faults = new(network, random);
        Dictionary<FaultKind, int> happened = [];
        foreach (FaultKind kind in faults.Plan(rounds, Kinds))
        {
            await network.WaitForAcknowledgedAsync(network.AcknowledgedCount + random.Next(SettledPerRound));
            await faults.RunAsync(kind, () => WaitForEveryoneAsync(network));
            happened[kind] = happened.GetValueOrDefault(kind) + 1;
        }

        await enough.CancelAsync();
        await Task.WhenAll(loads);
        ExportedLedger ledger = await network.CheckAsync();
        await network.LeaveAndCheckAsync(ledger);

        network.Members.Should().OnlyContain(member => member.Problems.Count == 0, network.Because);
        network.AcknowledgedCount.Should().BeGreaterThanOrEqualTo(rounds * SettledPerRound, network.Because);
        output.WriteLine(
            $"{rounds} rounds in {watch.Elapsed.TotalSeconds:0} s, seed {seed}: "
            + $"{string.Join(", ", happened.OrderBy(pair => pair.Key).Select(pair => $"{pair.Key} {pair.Value}"))}; "
            + $"{network.AcknowledgedCount} outcomes told, {ledger.Transfers} transfers in {ledger.Count} blocks, "
            + "nothing lost");
    }

    /// <summary>Waits until the load goes on for everyone.</summary>
    private static async Task WaitForEveryoneAsync(FaultNetwork network)
    {
        int[] told = [.. network.Members.Select(other => other.AcknowledgedCount)];
        for (int i = 0; i < told.Length; i++)
        {
            await network.Members[i].WaitForAcknowledgedAsync(told[i] + (SettledPerRound / Clients));
        }
    }

    /// <summary>Load from life to life.</summary>
    private static async Task LoadAsync(Member member, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            ProcessRunner life = member.Process;
            await member.LoadAsync(Ahead, stop);
            while (!stop.IsCancellationRequested && member.Process == life && !member.HasFailed)
            {
                await Conditions.BreatheAsync();
            }
        }
    }
}
