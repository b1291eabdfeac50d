using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Simulator.Worlds;

/// <summary>What the bank server is to a <see cref="BankProcess"/>, on simulated wires, disk and clock.</summary>
/// <param name="disk">Its database, which another bank can take over.</param>
/// <param name="front">The bank whose second face this is; null for a bank.</param>
public sealed class SimulatedBank(World world, BankDisk disk, SimulatedBank? front = null)
{
    private const int TickMs = 50;
    private const int StoreLeaseMs = 1_500;
    private readonly Dictionary<int, Connection> _links = [];
    private readonly JoinCalls _calls = new();
    private readonly List<(BankInput Input, PublicKey? LinkKey)> _held = [];
    private readonly List<Block> _unflushed = [];
    private readonly PublicKey _key = SimulatedSignatures.KeyOf("the bank");
    private readonly HashSet<int> _deceived = [];
    private SimulatedBank? _face;
    private bool _flushing;
    private int _flushingBlocks;
    private bool _tickHeld;
    private int _term;

    /// <summary>Changes with every start and every end of a life.</summary>
    public int Life { get; private set; }

    /// <summary>The process, null while there is none.</summary>
    public BankProcess? Process { get; private set; }

    /// <summary>Stands still.</summary>
    public bool Paused { get; private set; }

    /// <summary>Its database.</summary>
    public BankDisk Disk => disk;

    /// <summary>How wrong its wall clock is; only booking times may depend on it.</summary>
    public long WallClockErrorMs { get; set; }

    /// <summary>Whether another bank has its place.</summary>
    private bool IsReplaced => world.Bank != this;

    /// <summary>Whether the database takes nothing from it any more.</summary>
    private bool IsShutOut => _term != Disk.Term && world.Options.Rules.HasFlag(ProtocolRules.OneBank);

    /// <summary>Its monotonic clock never runs wrong: what skew does to a lease, the clients' clocks show.</summary>
    private BankInput.Tick Now => new(world.Schedule.Now, world.UnixMs + WallClockErrorMs);

    /// <summary>What this bank is for a client: a bank that lies has a second process, with the same key and a ledger
    /// of its own.</summary>
    public SimulatedBank FaceOf(int client) => _deceived.Contains(client) ? _face! : this;

    /// <summary>From now on the bank can lie. Until it does, both of its processes hear the same.</summary>
    /// <param name="start">The ledger that the second process starts with; null for an empty one.</param>
    public void GrowFace(BankDisk? start = null)
    {
        _face = new SimulatedBank(world, start ?? new BankDisk(), this);
        _face.Start();
    }

    /// <summary>From now on a client hears of another ledger, and its payments stand only there.</summary>
    public void LieTo(int client)
    {
        _deceived.Add(client);
        world.Say(Limits.Bank, $"begins to tell client {client} another history.");
    }

    /// <summary>Begins a life with what the disk has.</summary>
    public void Start()
    {
        if (Process is not null)
        {
            return;
        }

        Life = world.NextBankLife();
        _term = Disk.Take();
        LedgerState ledger = Disk.Open();
        BankState state = new(
            ledger, _key, world.Deposit, world.LeaseMs, index => Disk[index], Disk.MayBeBackup)
        {
            Format = ledger.Count == 0 ? world.FirstFormat : Block.NewestFormat,
            Policy = Disk.Policy,
            MaxMembers = world.Followers.MaxMembers,
            MaxLag = world.MaxLag,
            SignOrder = digest => SimulatedSignatures.Sign(_key, digest),
        };
        Process = new BankProcess(state, SimulatedSignatures.Instance, world.Options.Rules);
        world.Note(null, $"starts with {ledger.Count} blocks");
        if (front is null)
        {
            world.Checks.BankStarts(Disk);
        }

        Step(Now);
        Tick();
        _face?.Start();
    }

    /// <summary>Ends a life at once. A commit under way has happened or has not.</summary>
    public void Kill(string why)
    {
        if (Process is null)
        {
            return;
        }

        if (_flushingBlocks > 0 && !IsShutOut && world.FlushSurvives())
        {
            Commit(flushLies: false);
        }

        if (_unflushed.Count > 0)
        {
            world.Coverage.Count(Happening.EarlyReleaseLoss);
        }

        Life = world.NextBankLife();
        Process = null;
        Paused = false;
        _flushing = false;
        _flushingBlocks = 0;
        _tickHeld = false;
        _unflushed.Clear();
        _held.Clear();
        _calls.Clear();
        foreach ((_, Connection connection) in _links.OrderBy(pair => pair.Key).ToArray())
        {
            connection.Set(0, false);
            HostOf(connection).Links.LoseLater(0, connection, 50);
        }

        _links.Clear();
        world.Note(null, $"dies: {why}");
        _face?.Kill(why);
    }

    /// <summary>Stands still for so long.</summary>
    public void Pause(long ms)
    {
        Paused = true;
        world.Network.Disturb(Limits.Bank, ms);
        world.Note(null, $"stands still for {ms} ms");
        AfterInThisLife(ms, Resume);
        if (ms > StoreLeaseMs && world.HasStandby())
        {
            AfterInThisLife(StoreLeaseMs, () =>
            {
                if (Paused && !IsReplaced)
                {
                    world.TakeOver();
                }
            });
        }
    }

    /// <summary>Goes on, and finds everything that came meanwhile.</summary>
    public void Resume()
    {
        if (!Paused || Process is null)
        {
            return;
        }

        Paused = false;
        world.Note(null, "goes on");
        int life = Life;
        bool tickFirst = world.Random.PerMille(500);
        (BankInput, PublicKey?)[] held = [.. _held];
        _held.Clear();
        if (_tickHeld && tickFirst)
        {
            Step(Now);
        }

        foreach ((BankInput input, PublicKey? linkKey) in held)
        {
            StepIn(life, input, linkKey);
        }

        if (_tickHeld && !tickFirst)
        {
            StepIn(life, Now);
        }

        _tickHeld = false;
    }

    /// <summary>Whether it would take a link from this client now.</summary>
    public bool Accepts(SimulatedClient client) => !Paused && Process?.Ledger.Find(client.Id) is { } account
        && account.PublicKey == client.Key && !Process.Policy.IsRevoked(account);

    /// <summary>A client's link is up. An older one of the same client ends.</summary>
    public void Connect(SimulatedClient client, Connection connection)
    {
        int life = Life;
        if (_links.TryGetValue(client.Id, out Connection? old))
        {
            Lose(client.Id, old);
        }

        if (life == Life)
        {
            _links[client.Id] = connection;
            connection.Set(0, true);
            Hear(client.Id, new BankInput.Connected(client.Id));
        }

        if (life == Life && world.Plan.Chosen.HasFlag(Fault.Skew))
        {
            Hear(client.Id, new BankInput.Received(client.Id, new ToBank.WallClock(world.UnixMs)));
        }
    }

    /// <summary>A client's link breaks; the bank notices after a while.</summary>
    public void LoseLater(int client, Connection connection, int withinMs) =>
        AfterInThisLife(world.Random.Between(1, withinMs), () => Lose(client, connection));

    /// <summary>A message on a client's link.</summary>
    public void Receive(int life, int client, Connection connection, ToBank? message)
    {
        if (life != Life || Process is null)
        {
            return;
        }

        if (message is null)
        {
            Lose(client, connection);
            HostOf(connection).Links.LoseLater(0, connection, 50);
        }
        else
        {
            bool holds = message is ToBank.Apply apply
                && SimulatedSignatures.IsSignedBy(client, apply.Request, Process.Ledger);
            Hear(client, new BankInput.Received(client, message, holds), HostOf(connection).Key);
        }
    }

    /// <summary>A call to join. False when nobody is there.</summary>
    public bool Join(JoinRequest request, Action<ClientInput> reply)
    {
        if (Process is null)
        {
            return false;
        }

        long call = _calls.Add(reply);
        Hear(0, new BankInput.Join(call, request));
        return true;
    }

    /// <summary>The durable ledger from an index on; null when nobody is there.</summary>
    public IReadOnlyList<Block>? Read(long from, int count) =>
        Process is null || Paused ? null : world.Wire.Copy(Disk.Read(from, count));

    /// <summary>The operator takes a client out of the view.</summary>
    public void Evict(int client) => Step(new BankInput.Evict(client));

    /// <summary>An owner asks for a key rotation.</summary>
    public void ChangeKey(NewKey key) => Step(new BankInput.ChangeKey(key));

    /// <summary>The operator gives an order.</summary>
    public void Book(OperatorOrder order) => Step(new BankInput.Book(order));

    public void BookDeposits(OperatorOrder.Deposit[] deposits) => Step(new BankInput.BookDeposits(deposits));

    public void SetPolicy(BankPolicy policy) => Step(new BankInput.SetPolicy(policy));

    public void Submit(BankInput input) => Step(input);

    public Checkpoint SignAt(long index) => SimulatedSignatures.Sign(_key, Process!.Ledger, index);

    /// <summary>The operator imports accounts.</summary>
    public void Import(IReadOnlyList<ImportedAccount> accounts) => Step(new BankInput.Import(accounts));

    /// <summary>The operator finalizes a period, which adds a view.</summary>
    public void RecordTime() => Step(new BankInput.RecordTime());

    private SimulatedClient HostOf(Connection connection) => world.Client(connection.Other(0));

    private void Lose(int client, Connection connection)
    {
        connection.Set(0, false);
        if (_links.TryGetValue(client, out Connection? current) && current == connection)
        {
            _links.Remove(client);
            Hear(client, new BankInput.Disconnected(client));
        }
    }

    /// <summary>Of a bank that lies both processes hear everything, but for payments, which only one of them is to
    /// order.</summary>
    private void Hear(int client, BankInput input, PublicKey? linkKey = null)
    {
        bool isForOne = _deceived.Count > 0 && input is BankInput.Received { Message: ToBank.Apply };
        if (!isForOne || FaceOf(client) == this)
        {
            Step(input, linkKey);
        }

        if (!isForOne || FaceOf(client) != this)
        {
            _face?.Step(input, linkKey);
        }
    }

    private void Tick() => AfterInThisLife(TickMs, () =>
    {
        if (IsShutOut && !Paused)
        {
            Kill("another bank has the ledger");
            return;
        }

        Step(Now);
        Tick();
    });

    private void AfterInThisLife(long ms, Action action)
    {
        int life = Life;
        world.Schedule.After(ms, () =>
        {
            if (life == Life)
            {
                action();
            }
        });
    }

    private void StepIn(int life, BankInput input, PublicKey? linkKey = null)
    {
        if (life == Life)
        {
            Step(input, linkKey);
        }
    }

    /// <param name="linkKey">The key that a message's link was opened with. As in the real host, the message is dropped
    /// if the account no longer has that key.</param>
    private void Step(BankInput input, PublicKey? linkKey = null)
    {
        if (Process is null || (linkKey is { } key && Process.Ledger.FindOwner(key) is null))
        {
            return;
        }

        if (Paused)
        {
            _tickHeld |= input is BankInput.Tick;
            if (input is not BankInput.Tick)
            {
                _held.Add((input, linkKey));
            }

            return;
        }

        if (!IsReplaced)
        {
            world.Checks.BeforeBankStep(Process.Ledger, input);
        }

        BankPolicy before = Process.Policy;
        IReadOnlyList<BankOutput> outputs;
        try
        {
            outputs = Process.Step(input);
        }
        catch (ArgumentOutOfRangeException) when (IsShutOut && Disk.Count < Process.DurableCount)
        {
            // A real bank also stops when a read of its store fails.
            Kill("another bank has the ledger, which has since lost blocks");
            return;
        }
        catch (Exception fault)
        {
            world.Trace?.Bank(this, input, []);
            throw new ViolationException("bank stops", $"{fault.GetType().Name}: {fault.Message}", fault);
        }

        // As in the real host, the policy is stored before any output, and the database fences that write too.
        bool hasNewPolicy = !ReferenceEquals(before, Process.Policy);
        if (hasNewPolicy && IsShutOut)
        {
            Kill("another bank has the ledger");
            return;
        }

        Disk.MayBeBackup &= IsReplaced || !Process.IsComplete;
        if (!IsReplaced && hasNewPolicy)
        {
            Disk.Store(Process.Policy);
        }

        world.Coverage.Count(Happening.Step);
        Record(input, outputs);
        Dispatch(outputs);
        if (Process is { IsComplete: true, Policy.AwaitsAllAccounts: true })
        {
            SetPolicy(Process.Policy.WithRestore(isAwaiting: false));
        }
    }

    // What a bank that was replaced does shows in its messages and in the database, if it comes there.
    private void Record(BankInput input, IReadOnlyList<BankOutput> outputs)
    {
        if (!IsReplaced)
        {
            world.Trace?.Bank(this, input, outputs);
            world.Checks.AfterBankStep(this, outputs);
        }
        else if (input is BankInput.Received { Client: var client } && front?.FaceOf(client) == this)
        {
            world.Trace?.Bank(this, input, outputs);
        }
    }

    private void Dispatch(IReadOnlyList<BankOutput> outputs)
    {
        int life = Life;
        int crashAfter = world.CrashesMidStep(Fault.BankCrash, outputs.Count);
        for (int i = 0; i < outputs.Count && life == Life; i++)
        {
            if (i == crashAfter)
            {
                Crash("in the middle of a step");
                return;
            }

            Dispatch(outputs[i]);
        }
    }

    private void Dispatch(BankOutput output)
    {
        switch (output)
        {
            case BankOutput.Persist persist:
                _unflushed.AddRange(persist.Blocks);
                Flush();
                break;
            case BankOutput.Send send:
                Send(send.Client, send.Message);
                break;
            case BankOutput.AnswerJoin answer:
                _calls.Reply(answer.Call, new ClientInput.Joined(answer.Answer), IsShutOut);
                break;
            case BankOutput.RefuseJoin refuse:
                _calls.Reply(refuse.Call, new ClientInput.JoinFailed(refuse.Reason), IsShutOut);
                break;
            case BankOutput.SignCheckpoint sign:
                Sign(sign);
                break;
            case BankOutput.Fetch fetch:
                Fetch(fetch.Key, fetch.From);
                break;
            case BankOutput.Disconnect disconnect:
                Disconnect(disconnect.Client);
                break;
            case BankOutput.Tell:
                break;
            default:
                throw new ViolationException("simulator", $"{output.GetType().Name} is not carried out");
        }
    }

    private void Flush()
    {
        if (_flushing || _unflushed.Count == 0)
        {
            return;
        }

        _flushing = true;

        // The commit takes what is there when it begins, at the end of the step that asked for it.
        AfterInThisLife(0, () => _flushingBlocks = _unflushed.Count);
        AfterInThisLife(world.FlushMs(), Flushed);
    }

    private void Crash(string why)
    {
        if (IsReplaced)
        {
            Kill(why);
        }
        else
        {
            world.CrashBank(why);
        }
    }

    private void Commit(bool flushLies)
    {
        Disk.Commit(world.Wire.Copy(_unflushed.GetRange(0, _flushingBlocks)), flushLies);
        _unflushed.RemoveRange(0, _flushingBlocks);
    }

    private void Flushed()
    {
        if (IsShutOut || world.FlushFails(0))
        {
            Crash(IsShutOut ? "another bank has the ledger" : "a flush failed");
            return;
        }

        Commit(world.FlushLies());
        _flushing = false;
        _flushingBlocks = 0;
        if (front is null)
        {
            world.Checks.BankCommitted(Disk);
        }

        int life = Life;
        Step(new BankInput.Persisted(Disk.Count - 1));
        if (life == Life)
        {
            Flush();
        }
    }

    private void Sign(BankOutput.SignCheckpoint sign)
    {
        Checkpoint checkpoint = new(sign.Index, sign.Hash, SimulatedSignatures.Sign(_key, sign.Digest));
        AfterInThisLife(world.Random.Between(0, 5), () => Step(new BankInput.CheckpointSigned(checkpoint)));
    }

    private void Fetch(PublicKey key, long from)
    {
        int life = Life;
        SimulatedClient? client = world.Clients.FirstOrDefault(
            one => one.Key == key && (_links.ContainsKey(one.Id) || Process!.MayRecoverFrom(key)));
        if (client is null)
        {
            AfterInThisLife(1, () => Step(new BankInput.FetchFailed()));
            return;
        }

        world.Network.Call(
            0,
            client.Place,
            answer =>
            {
                IReadOnlyList<Block>? blocks = client.Links.Read(from);
                if (blocks is not null)
                {
                    world.Coverage.Count(Happening.RecoveryOverLink, client.IsDialable ? 0 : 1);
                    answer(() => StepIn(life, new BankInput.Fetched(from, blocks)));
                }

                return blocks is not null;
            },
            () => StepIn(life, new BankInput.FetchFailed()));
    }

    private void Send(int client, FromBank message)
    {
        SimulatedBank speaker = front ?? this;
        if (speaker.FaceOf(client) == this && speaker._links.TryGetValue(client, out Connection? connection))
        {
            SimulatedClient host = HostOf(connection);
            int life = host.Life;
            Func<FromBank?> arrive = world.Wire.Send(message);
            world.Network.Carry(connection, 0, () =>
            {
                if (host.Life == life)
                {
                    host.Links.FromBank(arrive()!);
                }
            }, message);
        }
    }

    private void Disconnect(int client)
    {
        if (_links.TryGetValue(client, out Connection? connection))
        {
            connection.Set(0, false);
            _links.Remove(client);
            HostOf(connection).Links.LoseLater(0, connection, 50);
            AfterInThisLife(0, () => Step(new BankInput.Disconnected(client)));
        }
    }
}
