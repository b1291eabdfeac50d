using Blockchain.Core;
using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>What a simulated world is made of, besides its seed.</summary>
/// <param name="Script">What happens in it; null for a world that follows from its seed alone.</param>
public sealed record WorldOptions(int Clients, Fault Allowed, ProtocolRules Rules, Script? Script = null);

/// <summary>
/// One world: everything in it follows from its seed. First a time of work and faults, then the faults end, everything
/// heals, and within a bounded time every accepted transfer must be settled and every chain be the bank's.
/// </summary>
public sealed class World
{
    private const int HealingMs = 60_000;
    private const int MaxSteps = 2_000_000;
    private readonly FaultInjector _injector;
    private readonly List<SimulatedClient> _clients = [];
    private readonly HashSet<int> _fullDisks = [];
    private readonly Prng _admission;
    private int _bankLives;

    /// <summary>Makes the world of a seed.</summary>
    public World(ulong seed, WorldOptions options, ITrace? trace)
    {
        Options = options;
        Trace = trace;
        HasMixedReplies = seed % 4 == 0;
        FirstFormat = seed % 4 == 3 ? Block.FormatVersion : Block.NewestFormat;
        Random = new Prng(seed);
        Plan = new FaultPlan(Random, options.Allowed);
        Followers = new FollowerPlan(seed, Plan);
        _admission = new Prng(seed ^ 0x5555_5555_5555_5555);
        MaxLag = Plan.Chosen != Fault.None && _admission.PerMille(300) ? 8 : Limits.PushedBlocks;
        Prng downloads = new(seed ^ 0xD0_0410AD);
        PageBlocks = Plan.Chosen == Fault.None ? Limits.FetchBlocks : downloads.Pick([3, 12, Limits.FetchBlocks]);
        SettleBlocks = Plan.Chosen != Fault.None && downloads.PerMille(400) ? downloads.Between(1, 6) : null;
        Deposit = new Money(Random.PerMille(50) ? 0 : Random.Pick([100L, 1_000L, 100_000L]));
        LeaseMs = Random.Pick([1_000, 1_500, 1_500, 3_000, 10_000]);
        MaxBatch = Random.Pick([1, 3, Limits.RequestTransfers, Limits.RequestTransfers]);
        DelayMs = Random.Pick([0, 0, 0, 0, 0, 250]);
        if (options.Script is { } script)
        {
            (Deposit, LeaseMs, MaxBatch, DelayMs) = (script.Deposit, script.LeaseMs, Limits.RequestTransfers, 0);
            Player = new ScriptPlayer(this, script);
        }

        Network = new Network(Schedule, Random, Plan, Coverage) { Player = Player };
        Wire = new Wire(this);
        Checks = new WorldChecks(this);
        Bank = new SimulatedBank(this, new BankDisk());
        Users = new Users(this);
        Succession = new Succession(this);
        Operator = new Operator(this);
        Maintenance = new Maintenance(this);
        _injector = new FaultInjector(this);
        Dishonesty = new DishonestBank(this, seed);
        trace?.Begin(this, seed);
    }

    /// <summary>What it is made of.</summary>
    public WorldOptions Options { get; }

    /// <summary>All chance.</summary>
    public Prng Random { get; }

    /// <summary>What goes wrong.</summary>
    public FaultPlan Plan { get; }

    /// <summary>Who follows.</summary>
    public FollowerPlan Followers { get; }

    /// <summary>What a new account starts with.</summary>
    public Money Deposit { get; }

    /// <summary>Silence after which the bank evicts, in milliseconds.</summary>
    public int LeaseMs { get; }

    /// <summary>How far a client may be behind when it enters a view. A low limit lets every fault meet it.</summary>
    public int MaxLag { get; }

    /// <summary>The length of the bank's pages while there are faults.</summary>
    public int PageBlocks { get; }

    /// <summary>How many blocks every second client settles in one step, as a tab does; null for all.</summary>
    public int? SettleBlocks { get; }

    /// <summary>Most transfers in a request.</summary>
    public int MaxBatch { get; }

    /// <summary>Whether every second client answers all requests while the others omit redundant replies.</summary>
    public bool HasMixedReplies { get; }

    /// <summary>The format that the ledger begins in. The bank upgrades an older one when it next starts.</summary>
    public byte FirstFormat { get; }

    /// <summary>For how long clients hold what peers send them, in milliseconds.</summary>
    public int DelayMs { get; }

    /// <summary>Virtual time.</summary>
    public Schedule Schedule { get; } = new();

    /// <summary>Milliseconds since the world began, or since its script did.</summary>
    public long NowMs => Schedule.Now - (Player?.BeginMs ?? 0);

    /// <summary>The true wall-clock time.</summary>
    public long UnixMs => 1_700_000_000_000 + Schedule.Now;

    /// <summary>Plays the script; null when there is none.</summary>
    public ScriptPlayer? Player { get; }

    /// <summary>The wires.</summary>
    public Network Network { get; }

    /// <summary>What messages and blocks are on their way.</summary>
    public Wire Wire { get; }

    /// <summary>The invariants.</summary>
    public WorldChecks Checks { get; }

    /// <summary>What happened.</summary>
    public Coverage Coverage { get; } = new();

    /// <summary>The bank; of several the one that has the ledger.</summary>
    public SimulatedBank Bank { get; private set; }

    /// <summary>The bank's lies, with which some runs end.</summary>
    public DishonestBank Dishonesty { get; }

    /// <summary>The people.</summary>
    public Users Users { get; }

    /// <summary>Imports, claims and recoveries.</summary>
    public Succession Succession { get; }

    public Operator Operator { get; }

    public Maintenance Maintenance { get; }

    /// <summary>The clients, by place.</summary>
    public IReadOnlyList<SimulatedClient> Clients => _clients;

    /// <summary>The client that lies, if one does.</summary>
    public SimulatedClient? Liar { get; private set; }

    /// <summary>Where steps are written, null when nobody reads them.</summary>
    public ITrace? Trace { get; }

    /// <summary>The client at a place.</summary>
    public SimulatedClient Client(int place) => _clients[place - 1];

    /// <summary>The client of this number, null when none has it.</summary>
    public SimulatedClient? FindClient(int id) => _clients.Find(client => client.Id == id && !client.IsSuperseded);

    /// <summary>The client that listens at an address in its present life.</summary>
    public SimulatedClient? FindEndpoint(string endpoint) =>
        _clients.Find(client => client.IsDialable && client.Endpoint == endpoint);

    /// <summary>Runs to the end.</summary>
    /// <exception cref="ViolationException">An invariant does not hold.</exception>
    public void Run()
    {
        Bank.Start();
        if (Player is not null)
        {
            RunUntil(Player.Begin(), () => false);
            return;
        }

        for (int i = 0; i < Options.Clients; i++)
        {
            SimulatedClient client = AddClient();
            Schedule.After(Random.Between(0, 400), client.Start);
        }

        if (Plan.Has(Fault.Liar))
        {
            Liar = _clients[^1];
            Liar.Liar = new Liar(this, Liar);
            Liar.Liar.Fabricator.Begin();
        }

        if (Plan.Has(Fault.Books))
        {
            new Treasurer(this).Begin();
        }

        _injector.Begin();
        Operator.Begin();
        RunUntil(Random.Between(6_000L, 14_000L), () => false);
        Heal();
        Settle();
        FinalCheck.Run(this);
        RunEpilogue();
    }

    /// <summary>One more client, that has never run.</summary>
    /// <param name="name">Null for a new name.</param>
    public SimulatedClient AddClient(string? name = null)
    {
        int id = _clients.Count + 1;
        SimulatedClient client = new(this, id, name ?? FormattableString.Invariant($"client-{id}"));
        _clients.Add(client);
        Users.Begin(client);
        return client;
    }

    public SimulatedClient AddClient(bool follows)
    {
        SimulatedClient client = AddClient();
        client.Follows = follows;
        return client;
    }

    /// <summary>Runs until a condition holds, or the time is up.</summary>
    public void RunFor(long ms, Func<bool> done) => RunUntil(Schedule.Now + ms, done);

    /// <summary>A client dies and comes back after a while.</summary>
    public void Crash(SimulatedClient client, string why)
    {
        Coverage.Count(Happening.ClientCrash);
        client.Kill(why);
        Schedule.After(Random.Between(20, 2 * LeaseMs), client.Start);
    }

    /// <summary>The bank dies and comes back after a while.</summary>
    public void CrashBank(string why)
    {
        Coverage.Count(Happening.BankCrash);
        Bank.Kill(why);

        // By then a standby may have taken over, and the replaced bank must not take the ledger back.
        Schedule.After(Random.Between(20, LeaseMs), () => Bank.Start());
    }

    /// <summary>A number for a life of a bank that none has had.</summary>
    public int NextBankLife() => ++_bankLives;

    /// <summary>Whether another bank stands by when one stands still.</summary>
    public bool HasStandby() => Player is null && Random.PerMille(700);

    /// <summary>The bank stands still, and another one takes its ledger over. The first one does not know.</summary>
    public void TakeOver()
    {
        Coverage.Count(Happening.Takeover);
        Note(null, "(another bank takes the ledger over)");
        Bank = new SimulatedBank(this, Bank.Disk);
        Bank.Start();
    }

    /// <summary>Whether a step is cut short by a crash, and after which of its outputs.</summary>
    /// <returns>How many outputs are carried out; -1 for all.</returns>
    public int CrashesMidStep(Fault fault, int outputs)
    {
        if (outputs == 0 || !Plan.Has(fault) || !Random.PerMille(Plan.MidStepCrashPerMille))
        {
            return -1;
        }

        Coverage.Count(Happening.MidStepCrash);
        return Random.Between(0, outputs - 1);
    }

    /// <summary>How long a flush takes.</summary>
    public int FlushMs() => Player?.FlushMs ?? Random.Between(1, Plan.FlushMs);

    /// <summary>Whether a flush that a death of the bank cuts short has kept everything.</summary>
    public bool FlushSurvives() => Player is null && Random.PerMille(500);

    /// <summary>Whether a flush at this place fails.</summary>
    public bool FlushFails(int place)
    {
        if (_fullDisks.Contains(place))
        {
            Coverage.Count(Happening.FullDisk);
            return true;
        }

        bool fails = Plan.Has(Fault.Flush) && Random.PerMille(3);
        Coverage.Count(Happening.FailedFlush, fails ? 1 : 0);
        return fails;
    }

    /// <summary>Whether a flush that says it is done is not.</summary>
    public bool FlushLies()
    {
        bool lies = Plan.Has(Fault.LyingFlush) && Random.PerMille(Plan.LyingPerMille);
        Coverage.Count(Happening.LyingFlush, lies ? 1 : 0);
        return lies;
    }

    /// <summary>A disk fills up, or is given room again.</summary>
    public void SetFull(int place, bool full)
    {
        if (full)
        {
            _fullDisks.Add(place);
        }
        else
        {
            _fullDisks.Remove(place);
        }
    }

    /// <summary>Writes what is no step into the trace.</summary>
    public void Note(SimulatedClient? client, string what) => Trace?.Note(client, what);

    /// <summary>Tells those who watch what somebody sees or finds out.</summary>
    /// <param name="process">A client's number, 0 for the bank.</param>
    public void Say(int process, string what) => Trace?.Say(process, what);

    private void RunEpilogue()
    {
        _clients.ForEach(client => client.Retired |= client.IsSuperseded);

        // Ordinary members cannot take turns in a view that is too small for them.
        bool hasRoom = Followers.MaxMembers == Limits.Members;
        if (hasRoom && Plan.Chosen.HasFlag(Fault.Join) && _admission.PerMille(60))
        {
            AwaitOpenAdmission();
            new Latecomer(this, _admission).Run();
        }
        else if (hasRoom && Plan.Chosen.HasFlag(Fault.Leave) && _admission.PerMille(80))
        {
            AwaitOpenAdmission();
            new ScriptStream(this, _admission).Run();
        }
        else if (Plan.Chosen.HasFlag(Fault.Books) && Random.PerMille(200))
        {
            LoadCheck load = new(this);
            load.Begin();
            RunUntil(Schedule.Now + LoadCheck.TimeoutMs, () => load.IsDone);
            load.Finish();
        }
        else if (Followers.EndsWithFork && FollowerFork.TryBegin(this))
        {
            RunUntil(Schedule.Now + FollowerFork.DetectionMs, () => Checks.IsBankExposed);
            FollowerFork.Check(this);
        }
        else if (Dishonesty.TryBegin() is { } deception)
        {
            RunUntil(Schedule.Now + DishonestBank.DurationMs, () => false);
            deception.Finish();
        }
        else if (hasRoom && Plan.Chosen.HasFlag(Fault.Crash) && _admission.PerMille(300)
            && Bank.Process!.Ledger.Accounts.FirstOrDefault(account => !account.IsClosed) is { } payee)
        {
            AwaitOpenAdmission();
            new SecondDevice(this, _admission, payee.Id).Run();
        }
    }

    // The operator's last restriction would rightly refuse newcomers.
    private void AwaitOpenAdmission() => RunFor(
        HealingMs, () => !Operator.IsRestricting && Bank.Process!.Policy is { IsAdmissionOpen: true, Suspended: [] });

    private void EndFaults()
    {
        Plan.Over = true;
        Network.Heal();
        _fullDisks.Clear();
        Bank.Resume();
        Bank.Start();
        foreach (SimulatedClient client in _clients)
        {
            client.Skew(1_000);
            client.Resume();
            if (!client.Leaving)
            {
                client.Start();
            }
        }
    }

    /// <summary>Goes on until all is done. A world with one transfer a turn may have much to do; none may stand
    /// still.</summary>
    private void Settle()
    {
        RunUntil(Schedule.Now + HealingMs, () => !_clients.Exists(client => client.Away));
        RunUntil(Schedule.Now + HealingMs, () => Bank.Process is { IsOutdated: false });
        long before;
        do
        {
            before = Recorded();
            RunUntil(Schedule.Now + HealingMs, () => FinalCheck.IsDone(this));
        }
        while (!FinalCheck.IsDone(this) && Recorded() > before);
    }

    private long Recorded() => Coverage[Happening.Success] + Coverage[Happening.Abort];

    private void Heal()
    {
        Note(null, "(all faults end, everything heals)");
        Users.GoHome();
        EndFaults();
        foreach (SimulatedClient client in _clients)
        {
            if (client.Liar is not null)
            {
                client.Retired = true;
                client.Kill("the liar is found out");
                Bank.Evict(client.Id);
            }
            else if (client.Leaving)
            {
                client.Kill("left");
                client.Start();
            }
        }
    }

    private void RunUntil(long time, Func<bool> done)
    {
        long nextLook = 0;
        while (Schedule.Now < time && Schedule.RunNext())
        {
            if (Schedule.Now >= nextLook)
            {
                nextLook = Schedule.Now + 50;
                if (done())
                {
                    return;
                }
            }

            if (Coverage[Happening.Step] > MaxSteps)
            {
                throw new ViolationException("progress", "the processes keep each other busy without end");
            }
        }
    }
}
