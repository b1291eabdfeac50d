using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Overload;

/// <summary>Hosts a <see cref="ClientProcess"/> on a shared machine, where every message and handshake takes
/// processor time.</summary>
internal sealed class ClassClient(
    string name, Machine machine, ClassBank bank, IReadOnlyDictionary<string, ClassClient> directory, bool follows)
{
    private readonly Machine.EventLoop _loop = new(machine);
    private readonly Pacing _pacing = Pacing.ForDials(follows);
    private readonly Dictionary<int, ClassClient> _peers = [];
    private readonly Dictionary<int, object> _dialled = [];
    private readonly HashSet<Type> _compiled = [];
    private int _bankLink;
    private bool _isBankUp;

    public ClientProcess Process { get; } = new(
        new ClientState
        {
            Name = name,
            PublicKey = SimulatedSignatures.KeyOf(name),
            Incarnation = 1,
            Endpoint = name,
            Ledger = new LedgerState(),
            Follows = follows,
        },
        SimulatedSignatures.Instance);

    public bool HasPaid { get; private set; }

    public void Start(long startupUs) => _loop.Post(
        startupUs,
        () => _loop.Repeat(HostTiming.ClientTickMs, Costs.Tick, () => Step(new ClientInput.Tick(machine.NowMs))));

    public void Pay(TransferId id, int to) =>
        Post(Costs.HttpCall, new ClientInput.Submit(id, to, new Money(1), string.Empty, machine.NowMs));

    private void Post(long costUs, ClientInput input) =>
        _loop.Post(costUs + (_compiled.Add(input.GetType()) ? Costs.FirstUse : 0), () => Step(input));

    private void Step(ClientInput input)
    {
        foreach (ClientOutput output in Process.Step(input))
        {
            Dispatch(output);
        }

        if (_bankLink == 0 && Process.Id > 0)
        {
            DialBank(++_bankLink);
        }
    }

    private void Dispatch(ClientOutput output)
    {
        switch (output)
        {
            case ClientOutput.ToPeer send:
                _peers.GetValueOrDefault(send.Frame.To)?.Post(Costs.Message, new ClientInput.FromPeer(send.Frame));
                break;
            case ClientOutput.ToBank send when _isBankUp:
                bank.Receive(Process.Id, send.Message);
                break;
            case ClientOutput.Join join:
                bank.Join(join.Request, reply => Post(Costs.HttpCall, reply));
                break;
            case ClientOutput.Fetch fetch:
                bank.Fetch(fetch.From, reply => Post(Costs.HttpCall, reply));
                break;
            case ClientOutput.FetchCheckpoint fetch:
                bank.FetchCheckpoint(fetch.Index, reply => Post(Costs.HttpCall, reply));
                break;
            case ClientOutput.RedialBank:
                int link = ++_bankLink;
                _isBankUp = false;
                bank.Disconnect(Process.Id);
                Post(Costs.Message, new ClientInput.BankDisconnected());
                machine.After(HostTiming.FirstRedialMs, () => DialBank(link));
                break;
            case ClientOutput.Connect connect:
                KeepPeers(connect.Peers);
                break;
            case ClientOutput.Sign sign:
                Signature signature = SimulatedSignatures.Sign(SimulatedSignatures.KeyOf(name), sign.Digest);
                Post(Costs.Signature, new ClientInput.RequestSigned(sign.Epoch, sign.Token, signature));
                break;
            case ClientOutput.PersistIntent intent:
                Post(Costs.Message, new ClientInput.IntentsPersisted(intent.Number));
                break;
            case ClientOutput.Tell { Event: ClientEvent.Settled settled }:
                HasPaid = settled.Block.Outcome == Outcome.Success;
                break;
            case ClientOutput.ToBank or ClientOutput.CompareCheckpoints or ClientOutput.Tell:
            case ClientOutput.Store or ClientOutput.StoreCheckpoint or ClientOutput.ForgetIntent:
                break;
            default:
                throw new NotSupportedException($"{output.GetType().Name} is not simulated");
        }
    }

    private void DialBank(int link) => bank.Connect(
        Process.Id,
        () => _loop.Post(Costs.Handshake, () =>
        {
            _isBankUp = true;
            Step(new ClientInput.BankConnected());
        }),
        message =>
        {
            if (link == _bankLink)
            {
                Post(message is FromBank.Signed ? Costs.Signature : Costs.Message, new ClientInput.FromBank(message));
            }
        });

    private void KeepPeers(IReadOnlyList<MemberInfo> wanted)
    {
        foreach (int id in _peers.Keys.Except(wanted.Select(peer => peer.Id)).ToArray())
        {
            _peers[id].Unlink(Process.Id);
            Unlink(id);
        }

        _dialled.Keys.Except(wanted.Select(peer => peer.Id)).ToList().ForEach(id => _dialled.Remove(id));
        foreach (MemberInfo member in wanted.Where(peer => peer.Id < Process.Id && !_dialled.ContainsKey(peer.Id)))
        {
            object dial = _dialled[member.Id] = new();
            machine.After(_pacing.Reserve(wanted.Count + 1, machine.NowMs), () =>
            {
                if (_dialled.GetValueOrDefault(member.Id) == dial)
                {
                    directory[member.Endpoint].Link(this);
                    Link(directory[member.Endpoint]);
                }
            });
        }
    }

    private void Link(ClassClient peer)
    {
        _peers[peer.Process.Id] = peer;
        Post(Costs.Handshake, new ClientInput.PeerConnected(peer.Process.Id));
    }

    private void Unlink(int peer)
    {
        _peers.Remove(peer);
        _dialled.Remove(peer);
        Post(Costs.Message, new ClientInput.PeerDisconnected(peer));
    }
}
