using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>A transfer is left pending on one disk, and its owner pays it from a second disk with the same key. The
/// first must then not send it unless the owner says so, however often it crashes while it catches up.</summary>
/// <param name="payee">An open account: a payment that aborts rightly holds nothing.</param>
internal sealed class SecondDevice(World world, Prng random, int payee)
{
    private const int TimeoutMs = 60_000;

    private LedgerState Ledger => world.Bank.Process!.Ledger;

    public void Run()
    {
        // A bank that doubts its clock would refuse the deposit.
        world.Bank.WallClockErrorMs = 0;
        SimulatedClient client = world.AddClient(follows: random.PerMille(500));
        client.Start();
        Pay(client);
        Fund(client);

        TransferId stranded = Strand(client);
        ClientDisk first = client.Disk;
        client.Disk = new ClientDisk();
        client.Start();
        Await(() => client.Process is { IsReady: true, IsBehind: false }, "the second device never catches up");
        Pay(client);
        client.Kill("the second device is switched off");

        client.Disk = first;
        for (int crashes = random.Between(0, 3); crashes > 0; crashes--)
        {
            client.Start();
            world.RunFor(random.Between(1, 400), () => false);
            client.Kill("while it catches up");
        }

        client.Start();
        Await(
            () => client.Process is { IsReady: true, Pending.Count: 0, Held.Count: 0 },
            $"{stranded} is neither paid nor canceled");
        Check(stranded);
    }

    private void Pay(SimulatedClient client)
    {
        Payer payer = new(world, client, gapMs: 0) { Payee = payee };
        payer.Pay(1);
        Await(() => payer.IsDone, $"{client.Name} cannot pay in a quiet group");
    }

    private void Fund(SimulatedClient client)
    {
        TransferId id = new(new UInt128(4, 0));
        Await(() => world.Bank.Process!.IsComplete, "the bank takes no orders");
        world.Bank.BookDeposits([new OperatorOrder.Deposit(client.Id, new Money(2), id, "", "")]);
        Await(() => client.Process!.Ledger.TryFind(id, out _, out _), "the bank does not book a deposit");
    }

    private TransferId Strand(SimulatedClient client)
    {
        world.Bank.Kill("it is switched off");
        world.Users.Pay(client, payee, new Money(1));
        TransferId id = client.Process!.Pending.Single().Id;
        Await(() => world.Users.Transfers[id].Accepted, $"{id} is not stored");
        client.Kill("the first device is switched off");
        world.Bank.Start();
        return id;
    }

    private void Check(TransferId stranded)
    {
        TransferOperation operation = world.Users.Transfers[stranded];
        bool isPaid = Ledger.TryFind(stranded, out _, out _);
        if (isPaid && !operation.Released)
        {
            throw new ViolationException("paid once", $"{stranded} was sent after its owner had paid it elsewhere");
        }

        if (!isPaid && !operation.Client.Disk.Erased.Contains(stranded))
        {
            throw new ViolationException("nothing lost", $"{stranded} is gone, although nobody canceled it");
        }

        world.Coverage.Count(Happening.PaidElsewhere);
    }

    private void Await(Func<bool> done, string problem)
    {
        world.RunFor(TimeoutMs, done);
        if (!done())
        {
            throw new ViolationException("progress", problem);
        }
    }
}
