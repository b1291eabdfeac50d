using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>A disk that fails a flush or fills up, under load, and is mended.</summary>
[Collection(ProcessFaults.Name)]
public sealed class DiskTests
{
    private const int Clients = 2;
    private const int Ahead = 20;
    private const int ToldBefore = 30;
    private const int DiskBytes = 4 << 20;
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    [StraceFact]
    public async Task Who_has_a_disk_that_fails_a_flush_stops_with_the_cause_and_goes_on_when_it_is_mended()
    {
        int seed = ProcessFaults.Seed + 5;
        await using FaultNetwork network = new(seed, Lease);
        string trace = network.Data.Sub("strace.log");
        await network.StartBankAsync(Strace.FailingFlushes(new Random(seed).Next(40, 80), trace));
        await AddAsync(network);
        RunResult bank = await FailAsync(
            network, () => network.BankProcess.WaitForExitAsync(FaultNetwork.Patience), () => network.StartBankAsync());

        // An intent that settles at once is never written, so this client is slow. Flushes are counted per thread, and
        // the client's writer changes threads: a few per thread are soon used up.
        Member victim = network.Add();
        victim.Delay = TimeSpan.FromMilliseconds(10);
        string intents = Path.Combine(network.Data.Path, "clients", victim.Name, "intents.log");
        victim.Start(Strace.FailingFlushes(new Random(seed).Next(3, 5), trace, intents));
        await network.WaitForMembershipAsync();
        RunResult client = await FailAsync(network, victim.WaitForEndAsync, () => Start(victim));

        bank.Errors.Should().Contain("ledger.db").And.Contain("flush").And.Contain("start again");
        client.Errors.Should().Contain(victim.Folder).And.Contain("flushing failed").And.Contain("start again");
        await CheckAsync(network);
    }

    [StraceFact]
    public async Task A_killed_bank_flushes_what_it_finds_before_it_vouches_for_it()
    {
        await using FaultNetwork network = new(ProcessFaults.Seed + 6, Lease);
        await network.StartAsync(1);
        await network.KillBankAsync();

        Func<Task> start = () => network.StartBankAsync(Strace.FailingFlushes(1, network.Data.Sub("strace.log")));

        (await start.Should().ThrowAsync<InvalidOperationException>()).WithMessage("*ledger.db*flush*");
    }

    [Fact]
    public async Task A_killed_bank_whose_last_commits_were_torn_gets_them_back_from_its_clients()
    {
        await using FaultNetwork network = new(ProcessFaults.Seed + 10, Lease);
        await network.StartAsync(Clients);
        string log = Path.Combine(network.BankFolder, "ledger.db-wal");
        long before = new FileInfo(log).Length;
        using (Load load = new(network, Ahead))
        {
            await network.WaitForAcknowledgedAsync(ToldBefore);
            await load.StopAsync();
        }

        ExportedLedger whole = await network.CheckAsync();
        int epoch = await network.GetEpochAsync();
        await network.KillBankAsync();
        await using (FileStream file = new(log, FileMode.Open))
        {
            // The middle of what the transfers wrote: everything from there on is lost.
            file.SetLength((before + file.Length) / 2);
        }

        RunResult torn = await network.RunAsync("export", network.BankFolder);
        await network.StartBankAsync();

        torn.Output.Length.Should().BeLessThan(whole.Text.Length, "blocks are lost");

        // All chains are equal once one client has supplied the blocks, but the bank still waits for the other client
        // before it appends the view in which it serves again.
        await network.WaitForViewAfterAsync(epoch);
        ExportedLedger ledger = await network.CheckAsync();
        ledger.Text.Should().StartWith(whole.Text);
        await network.LeaveAndCheckAsync(ledger);
    }

    [SmallDiskFact]
    public async Task Who_has_a_full_disk_stops_with_the_cause_and_goes_on_when_there_is_room()
    {
        using SmallDisk bankDisk = new(DiskBytes);
        using SmallDisk clientDisk = new(DiskBytes);
        await using FaultNetwork network = new(ProcessFaults.Seed + 8, Lease, bankDisk.Path);
        await network.StartBankAsync();
        Member victim = network.Add();
        victim.StartOn(clientDisk.Path);
        await AddAsync(network);

        RunResult client = await FailAsync(
            network,
            async () =>
            {
                await victim.WaitForAcknowledgedAsync(ToldBefore / Clients);
                clientDisk.Fill();
                return await victim.WaitForEndAsync();
            },
            () =>
            {
                clientDisk.Empty();
                victim.StartOn(clientDisk.Path);
                return Task.CompletedTask;
            });
        await network.WaitForMembershipAsync();
        RunResult bank = await FailAsync(
            network,
            async () =>
            {
                await network.WaitForAcknowledgedAsync(network.AcknowledgedCount + ToldBefore);
                bankDisk.Fill();
                return await network.BankProcess.WaitForExitAsync(FaultNetwork.Patience);
            },
            () =>
            {
                bankDisk.Empty();
                return network.StartBankAsync();
            });

        client.Errors.Should().Contain("the disk is full").And.Contain("Free some space");
        bank.Errors.Should().Contain("the disk is full").And.Contain("Free some space");
        await CheckAsync(network);
    }

    /// <summary>Lets a process fail in the middle of the load, and mends it; the others finish what they were
    /// asked.</summary>
    /// <param name="fail">Waits until it has ended.</param>
    /// <param name="mend">Starts it again.</param>
    private static async Task<RunResult> FailAsync(
        FaultNetwork network, Func<Task<RunResult>> fail, Func<Task> mend)
    {
        using Load load = new(network, Ahead);
        RunResult ended = await fail();
        (int told, int asked) = (network.AcknowledgedCount, network.AskedCount);
        await mend();
        await load.StopAsync();
        ended.ExitCode.Should().Be(1, ended.ToString());
        told.Should().BeLessThan(asked, "it stopped in the middle");
        return ended;
    }

    private static Task Start(Member victim)
    {
        victim.Start();
        return Task.CompletedTask;
    }

    /// <summary>Brings the network to its number of clients.</summary>
    private static async Task AddAsync(FaultNetwork network)
    {
        while (network.Members.Count < Clients)
        {
            network.Add().Start();
        }

        await network.WaitForMembershipAsync();
    }

    private static async Task CheckAsync(FaultNetwork network)
    {
        ExportedLedger ledger = await network.CheckAsync();
        await network.LeaveAndCheckAsync(ledger);
    }
}
