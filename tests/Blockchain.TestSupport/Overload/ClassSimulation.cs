using Blockchain.Core.Ledger;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Overload;

/// <summary>The outcome of a simulated class. Times are virtual.</summary>
/// <param name="Agreeing">Clients whose chain ends with the bank's last block.</param>
/// <param name="Evictions">Members that the bank removed, although none had failed.</param>
public sealed record ClassOutcome(int Paid, int Agreeing, int Views, int Evictions, long JoinMs, long PayMs);

/// <summary>Simulates overload: many clients start together on one machine, and then all pay at once. Nothing fails,
/// but all work competes for a few processors.</summary>
public static class ClassSimulation
{
    private const int PhaseTimeoutMs = 600_000;
    private const int PollMs = 100;

    /// <summary>Runs the scenario, deterministically for a seed.</summary>
    /// <param name="slowdown">Multiplies the processor time of all work.</param>
    public static ClassOutcome Run(ulong seed, int clients, int cores, int slowdown = 1) =>
        Run(seed, clients, cores, slowdown, follows: false, payers: clients, atOnce: clients);

    /// <summary>Runs the scenario with followers, of which some pay, a few at a time.</summary>
    public static ClassOutcome RunFollowers(ulong seed, int clients, int cores, int slowdown, int payers, int atOnce) =>
        Run(seed, clients, cores, slowdown, follows: true, payers, atOnce);

    private static ClassOutcome Run(
        ulong seed, int clients, int cores, int slowdown, bool follows, int payers, int atOnce)
    {
        Prng random = new(seed);
        Machine machine = new(cores, slowdown);
        ClassBank bank = new(machine);
        Dictionary<string, ClassClient> directory = [];
        for (int i = 1; i <= clients; i++)
        {
            string name = FormattableString.Invariant($"client-{i}");
            directory[name] = new ClassClient(name, machine, bank, directory, follows);
            directory[name].Start(random.Between(Costs.Startup / 2, Costs.Startup));
        }

        ClassClient[] all = [.. directory.Values];
        long joinMs = RunUntilAll(client => client.Process.IsReady && Agrees(client));
        long payMs = 0;
        foreach (ClassClient[] group in all.Take(payers).Chunk(atOnce))
        {
            foreach (ClassClient payer in group)
            {
                payer.Pay(new TransferId((UInt128)payer.Process.Id), (payer.Process.Id % clients) + 1);
            }

            payMs += RunUntilAll(client => client.HasPaid || !group.Contains(client));
        }

        payMs += RunUntilAll(Agrees);
        return new ClassOutcome(
            all.Count(client => client.HasPaid), all.Count(Agrees), bank.Process.Ledger.Epoch, bank.Evictions, joinMs,
            payMs);

        bool Agrees(ClassClient client) => client.Process.Ledger.Head == bank.Process.Ledger.Head;

        long RunUntilAll(Func<ClassClient, bool> isDone)
        {
            long startMs = machine.NowMs;
            while (!all.All(isDone) && machine.NowMs - startMs < PhaseTimeoutMs)
            {
                machine.RunFor(PollMs);
            }

            return machine.NowMs - startMs;
        }
    }
}
