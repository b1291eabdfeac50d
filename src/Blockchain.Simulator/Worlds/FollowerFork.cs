using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Simulator.Worlds;

/// <summary>An epilogue in which the bank continues the ledger in two ways, and shows the second only to an idle
/// follower. Comparing checkpoints must expose it.</summary>
internal static class FollowerFork
{
    /// <summary>Two rounds of comparing an unchanged checkpoint.</summary>
    public const int DetectionMs = 130_000;

    /// <returns>False if there is no follower, or no other client that could expose the fork.</returns>
    public static bool TryBegin(World world)
    {
        SimulatedClient[] running = [.. world.Clients.Where(client => client.Process is not null)];
        SimulatedClient? victim = Array.Find(running, client => client.Process!.Phase == ClientPhase.Following
            && running.Any(other => other != client
                && (other.IsDialable || (IsWitness(other) && IsWitness(client)))));
        if (victim?.Process!.Ledger.Accounts.FirstOrDefault(account => !account.IsClosed) is not { } payee)
        {
            return false;
        }

        world.Checks.ExpectFork();
        world.Bank.WallClockErrorMs = 0;
        world.Bank.GrowFace(world.Bank.Disk.Copy());
        world.Bank.LieTo(victim.Id);

        // Both processes learn every address. A bank that withholds them, and the challenges, can isolate any client.
        Array.ForEach(running, client => client.Links.Break(Limits.Bank, 50));
        OperatorOrder.Deposit secret = new(payee.Id, new Money(1), new TransferId(new UInt128(3, 0)), "", "");
        Extend();
        return true;

        // First the follower alone is shown a deposit, and then the ledger goes on without it.
        void Extend() => world.Schedule.After(2_000, () =>
        {
            // A dishonest payer's time may have put the bank's clock in doubt, which suspends the operator's orders.
            BankInput.ConfirmClock date = new(world.UnixMs);
            world.Bank.Submit(date);
            world.Bank.FaceOf(victim.Id).Submit(date);
            if (victim.Process.Ledger.TryFind(secret.Id, out long at, out _) && victim.Process.Checkpoint?.Index >= at)
            {
                world.Bank.RecordTime();
            }
            else
            {
                world.Bank.FaceOf(victim.Id).Book(secret);
            }

            Extend();
        });
    }

    public static void Check(World world)
    {
        if (world.Checks.IsBankExposed)
        {
            world.Coverage.Count(Happening.FollowerFork);
        }
        else if (world.Clients.Any(client => HasForked(world.Bank.FaceOf(client.Id), world.Bank)))
        {
            throw new ViolationException("detection", "the bank showed a follower a fork, and there was no alarm");
        }
    }

    // If the follower gets the next real block from a peer first, the second process lacks it and never writes.
    private static bool HasForked(SimulatedBank face, SimulatedBank bank) =>
        face.Process!.Ledger is var shown && !bank.Process!.Ledger.Holds(new BlockRef(shown.Count - 1, shown.Head));

    // Whoever runs an unclaimed account has the bank's key, and is nobody's witness.
    private static bool IsWitness(SimulatedClient client) =>
        client.Process!.Ledger.Find(client.Id) is { IsManaged: false };
}
