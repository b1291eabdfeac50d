using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Simulator.Worlds;

/// <summary>A client that is far behind downloads the ledger over a slow link, while a member pays continuously. The
/// member must not have to wait for the download, and the latecomer must get to pay.</summary>
internal sealed class Latecomer(World world, Prng random)
{
    private const int TimeoutMs = 60_000;
    private const int MinDownloadSeconds = 4;
    private const int PageBlocks = 200;

    // A few view changes among clients that hold each other's messages, and well below any download.
    private const int MaxPaymentMs = 2_500;

    private enum Arrival
    {
        New,
        Returning,

        /// <summary>It restarts without its chain before the bank has missed it.</summary>
        StillInView,
    }

    public void Run()
    {
        // A bank that doubts its clock would refuse the deposits that make the ledger long.
        world.Bank.WallClockErrorMs = 0;
        Arrival arrival = random.Pick(Enum.GetValues<Arrival>());
        Payer member = new(world, world.AddClient(follows: false), gapMs: random.Between(20, 200));
        Payer late = new(world, world.AddClient(follows: random.PerMille(500)), gapMs: 0);
        Introduce(member);
        if (arrival != Arrival.New)
        {
            Introduce(late);
            late.Client.Kill("is switched off");
        }

        int blocksPerSecond = random.Between(150, 300);
        if (arrival == Arrival.StillInView)
        {
            late.Client.Start();
        }

        for (int seconds = random.Between(MinDownloadSeconds, 2 * MinDownloadSeconds); seconds > 0; seconds--)
        {
            Grow(blocksPerSecond);
        }

        if (arrival == Arrival.StillInView)
        {
            Introduce(late);
            late.Client.Kill("loses its chain");
            late.Client.DropChain(holdsAll: false);
        }

        world.Network.Throttle(late.Client.Place, random.Between(0, 50), blocksPerSecond);
        late.Client.Downloads.PageBlocks = random.Pick([PageBlocks, Limits.FetchBlocks]);
        late.Client.Start();
        member.Pay(int.MaxValue);
        if (late.Client.Downloads.PageBlocks == PageBlocks && random.PerMille(500))
        {
            Interrupt(late.Client);
        }

        late.Pay(1);
        world.RunFor(TimeoutMs, () => late.IsDone || member.LongestWaitMs > MaxPaymentMs);
        Check(member, late);
    }

    private void Introduce(Payer payer)
    {
        payer.Client.Start();
        payer.Pay(1);
        world.RunFor(TimeoutMs, () => payer.IsDone);
        Demand(payer.IsDone, "progress", $"{payer.Client.Name} cannot pay in a quiet group");
    }

    /// <summary>Kills the client once it has stored a page, and starts it again.</summary>
    private void Interrupt(SimulatedClient client)
    {
        long stored = client.Disk.Checkpoint?.Index ?? -1;
        long lacked = world.Bank.Process!.Ledger.Count - 1;
        world.RunFor(TimeoutMs, () => client.Disk.Checkpoint?.Index > stored);
        Demand(client.Disk.Checkpoint?.Index < lacked, "download", $"{client.Name} stores nothing until its last page");
        client.Kill("between two pages");
        world.Coverage.Count(Happening.CrashBetweenPages);
        client.Start();
    }

    private void Grow(int blocks)
    {
        BankProcess bank = world.Bank.Process!;
        long target = bank.Ledger.Count + blocks;
        int payee = bank.Ledger.Accounts.Last(account => !account.IsClosed).Id;
        world.RunFor(TimeoutMs, () => bank.IsComplete);
        world.Bank.BookDeposits([.. Enumerable.Range(1, blocks).Select(number => new OperatorOrder.Deposit(
            payee, new Money(1), new TransferId(new UInt128(3, (ulong)(target - number))), "", ""))]);
        world.RunFor(2 * world.LeaseMs, () => bank.DurableCount >= target && bank.Ledger.Members.All(
            id => world.FindClient(id)?.Process?.View?.Epoch == bank.Ledger.Epoch));
        Demand(bank.DurableCount >= target, "progress", "the bank does not book a list of deposits");
    }

    private void Check(Payer member, Payer late)
    {
        Demand(
            member.LongestWaitMs <= MaxPaymentMs, "catch up first",
            $"a payment waited over {MaxPaymentMs} ms while {late.Client.Name} downloaded the ledger");
        Demand(late.IsDone, "progress", $"{late.Client.Name} never gets in while another client pays");
        world.Coverage.Count(Happening.LongDownload);
    }

    private static void Demand(bool holds, string invariant, string problem)
    {
        if (!holds)
        {
            throw new ViolationException(invariant, problem);
        }
    }
}
