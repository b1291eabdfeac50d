using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Overload;

/// <summary>Hosts a <see cref="BankProcess"/> on a shared machine, with a reliable disk and network.</summary>
internal sealed class ClassBank
{
    private const int FlushMs = 2;

    private readonly PublicKey _key = SimulatedSignatures.KeyOf("the bank");
    private readonly List<Block> _blocks = [];
    private readonly List<Action<ClientInput>> _calls = [];
    private readonly Dictionary<int, Action<FromBank>> _links = [];
    private readonly Dictionary<int, Action> _closers = [];
    private readonly HashSet<int> _followers = [];
    private readonly HashSet<int> _retiring = [];
    private readonly Machine _machine;
    private int[] _members = [];
    private long _clockMs;
    private long _tickedMs;

    public ClassBank(Machine machine)
    {
        _machine = machine;
        Process = new BankProcess(
            new BankState(
                new LedgerState(), _key, new Money(1_000), HostTiming.DefaultLeaseMs, index => _blocks[(int)index]),
            SimulatedSignatures.Instance);
        Loop = new Machine.EventLoop(machine);
        Loop.Repeat(HostTiming.BankTickMs, Costs.Tick, Tick);
    }

    public BankProcess Process { get; }

    public Machine.EventLoop Loop { get; }

    public int Evictions { get; private set; }

    public IReadOnlyList<Block> Blocks => _blocks;

    public void Join(JoinRequest request, Action<ClientInput> reply) => Loop.Post(Costs.HttpCall, () =>
    {
        _calls.Add(reply);
        Step(new BankInput.Join(_calls.Count - 1, request));
    });

    public void Fetch(long from, Action<ClientInput> reply) => Loop.Post(Costs.HttpCall, () => reply(
        new ClientInput.Fetched(
            from, [.. _blocks.Take((int)Process.DurableCount).Skip((int)from).Take(Limits.FetchBlocks)])));

    public void FetchCheckpoint(long index, Action<ClientInput> reply) => Loop.Post(
        Costs.HttpCall + Costs.Signature, () => reply(new ClientInput.FetchedCheckpoint(SignIfDurable(index))));

    public void Connect(int client, Action accepted, Action<FromBank> receive) => Loop.Post(Costs.Handshake, () =>
    {
        _links[client] = receive;
        accepted();
        Step(new BankInput.Connected(client));
    });

    /// <summary>Registers what closes a client's current link when the bank asks for that.</summary>
    public void OnClose(int client, Action close) => _closers[client] = close;

    public void Disconnect(int client) => Loop.Post(Costs.Message, () =>
    {
        _links.Remove(client);
        Step(new BankInput.Disconnected(client));
    });

    public void Receive(int client, ToBank message) => Loop.Post(
        message is ToBank.Apply ? Costs.Signature : Costs.Message,
        () => Step(new BankInput.Received(client, message, SignatureHolds: true)));

    private Checkpoint? SignIfDurable(long index)
    {
        if (index >= Process.DurableCount)
        {
            return null;
        }

        Hash hash = Process.Ledger.HashAt(index);
        Hash digest = Checkpoint.Digest(Process.Ledger.LedgerId, index, hash);
        return new Checkpoint(index, hash, SimulatedSignatures.Sign(_key, digest));
    }

    // As in the real host, time during which the bank did not run is not counted against leases.
    private void Tick()
    {
        _clockMs += Math.Min(_machine.NowMs - _tickedMs, HostTiming.MaxBankTickStepMs);
        _tickedMs = _machine.NowMs;
        Step(new BankInput.Tick(_clockMs, _tickedMs));
    }

    private void Step(BankInput input)
    {
        if (input is BankInput.Received { Message: ToBank.Follow follow, Client: var follower })
        {
            _followers.Add(follower);
            if (follow.IsTakingPart && Process.Ledger.IsMember(follower))
            {
                _retiring.Add(follower);
            }
        }

        foreach (BankOutput output in Process.Step(input))
        {
            switch (output)
            {
                case BankOutput.Send send:
                    _links.GetValueOrDefault(send.Client)?.Invoke(send.Message);
                    break;
                case BankOutput.Disconnect disconnect when _closers.Remove(disconnect.Client, out Action? close):
                    close();
                    break;
                case BankOutput.Persist persist:
                    _blocks.AddRange(persist.Blocks);
                    BankInput.Persisted persisted = new(_blocks.Count - 1);
                    _machine.After(FlushMs, () => Loop.Post(Costs.Message, () => Step(persisted)));
                    break;
                case BankOutput.SignCheckpoint sign:
                    Checkpoint checkpoint = new(sign.Index, sign.Hash, SimulatedSignatures.Sign(_key, sign.Digest));
                    Loop.Post(Costs.Signature, () => Step(new BankInput.CheckpointSigned(checkpoint)));
                    break;
                case BankOutput.AnswerJoin answer:
                    _calls[(int)answer.Call](new ClientInput.Joined(answer.Answer));
                    break;
                case BankOutput.RefuseJoin refusal:
                    _calls[(int)refusal.Call](new ClientInput.JoinFailed(refusal.Reason));
                    break;
                case BankOutput.Tell { Event: BankEvent.Ordered { Token.Client: var payer } }
                    when _followers.Contains(payer):
                    // It has had its turn, so the next round drops it without being asked to.
                    _retiring.Add(payer);
                    break;
                case BankOutput.Tell { Event: BankEvent.ViewMade }:
                    Evictions += _members.Count(id => !Process.Ledger.IsMember(id) && !_retiring.Remove(id));
                    _members = [.. Process.Ledger.Members];
                    break;
                case BankOutput.Disconnect or BankOutput.Tell:
                    break;
                default:
                    throw new NotSupportedException($"{output.GetType().Name} is not simulated");
            }
        }
    }
}
