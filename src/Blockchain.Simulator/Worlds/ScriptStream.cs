namespace Blockchain.Simulator.Worlds;

/// <summary>One-shot members join, pay or only read, and leave in an endless stream, and new accounts are opened.
/// Meanwhile a client on a slow link and a follower beside the bank pay, under a <see cref="WaitingCheck"/>.</summary>
internal sealed class ScriptStream(World world, Prng random)
{
    private const int TimeoutMs = 90_000;
    private const int PollMs = 10;

    // After this long, a real command gives up.
    private const int JoinTimeoutMs = 30_000;

    private readonly List<SimulatedClient> _scripts = [];
    private readonly int _payingPerMille = random.Pick([0, 700, 1_000, 1_000]);
    private readonly int _maxGapMs = random.Pick([10, 100, 300]);

    public void Run()
    {
        Payer[] payers =
        [
            new(world, world.AddClient(follows: random.PerMille(600)), gapMs: random.Between(0, 500)),
            new(world, world.AddClient(follows: true), gapMs: random.Between(0, 1_500)),
        ];
        world.Network.Throttle(payers[0].Client.Place, Math.Min(random.Between(100, 400), world.LeaseMs / 5));
        Array.ForEach(payers, payer => payer.Client.Start());
        world.RunFor(TimeoutMs, () => payers.All(payer => payer.Client.Process!.IsReady));
        for (int scripts = random.Between(2, 4); scripts > 0; scripts--)
        {
            _scripts.Add(world.AddClient(follows: false));
            StartLater(_scripts[^1]);
        }

        OpenAccounts(random.Pick([0, 0, 5]));
        world.RunFor(random.Between(200, 1_000), () => false);
        world.Checks.Waiting = new WaitingCheck(world, payers);
        Array.ForEach(payers, payer => payer.Pay(2));
        world.RunFor(TimeoutMs, () => payers.All(payer => payer.IsDone));
        if (Array.Find(payers, payer => !payer.IsDone) is { } starved)
        {
            throw new ViolationException("progress", $"{starved.Client.Name} cannot pay while scripts come and go");
        }

        // The scripts that were held for the payers must get in too.
        SimulatedClient[] held = [.. _scripts.Where(script => script.Process is { View: null })];
        world.RunFor(TimeoutMs, () => held.All(script => script.Process is not { View: null }));
    }

    private void OpenAccounts(int count)
    {
        if (count > 0)
        {
            world.AddClient(follows: true).Start();
            world.Schedule.After(random.Between(100, 1_500), () => OpenAccounts(count - 1));
        }
    }

    private void StartLater(SimulatedClient script) => world.Schedule.After(random.Between(1, _maxGapMs), () =>
    {
        script.Start();
        script.AfterInThisLife(JoinTimeoutMs, () =>
        {
            if (script.Process!.View is null)
            {
                throw new ViolationException("progress", $"the script {script.Name} is never admitted");
            }
        });
        Payer payer = new(world, script, gapMs: 0);
        if (random.PerMille(_payingPerMille))
        {
            payer.Pay(1);
        }

        When(() => payer.IsDone && script.Process!.IsReady, () => Leave(script));
    });

    private void Leave(SimulatedClient script)
    {
        script.Leave();
        When(() => script.Process?.View?.Members.Any(member => member.Id == script.Id) != true, () =>
        {
            script.Kill("left");
            world.Coverage.Count(Happening.OneShotMember);
            StartLater(script);
        });
    }

    private void When(Func<bool> condition, Action action) =>
        world.Schedule.After(PollMs, () => (condition() ? action : () => When(condition, action))());
}
