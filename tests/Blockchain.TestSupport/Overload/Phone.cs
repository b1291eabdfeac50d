using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Overload;

/// <summary>Hosts a follower that is far from its bank, cannot dial peers, and may sleep. The timeouts and the number
/// of round trips are those of the real host without TLS.</summary>
internal sealed class Phone(string name, Machine machine, ClassBank bank, int roundTripMs, Action<ClientEvent> tell)
{
    // How long .NET keeps an unused HTTP connection by default.
    private const int IdleConnectionMs = 60_000;

    // TCP, the WebSocket upgrade and the challenge. The proof and the welcome take one more.
    private const int LinkRoundTrips = 3;

    private readonly Machine.EventLoop _loop = new(machine);
    private readonly Stack<long> _idleConnections = [];
    private Link? _link;
    private bool _hasDialed;
    private bool _isIdle;
    private int _timer;

    public ClientProcess Process { get; } = new(
        new ClientState
        {
            Name = name,
            PublicKey = SimulatedSignatures.KeyOf(name),
            Incarnation = 1,
            Endpoint = name,
            Follows = true,
        },
        SimulatedSignatures.Instance);

    public bool IsAsleep { get => _loop.IsFrozen; set => _loop.IsFrozen = value; }

    /// <summary>The REQUEST, REPLY and RELEASE frames sent to this phone, including retransmissions.</summary>
    public long LockMessages { get; private set; }

    public void Start() => Tick(_timer);

    public void Pay(TransferId id, int to) =>
        Post(Costs.HttpCall, new ClientInput.Submit(id, to, new Money(1), string.Empty, machine.NowMs));

    private void Tick(int timer) => _loop.Post(Costs.Tick, () =>
    {
        if (timer == _timer)
        {
            machine.After(_isIdle ? HostTiming.IdleClientTickMs : HostTiming.ClientTickMs, () => Tick(timer));
            Step(new ClientInput.Tick(machine.NowMs));
        }
    });

    private void Post(long costUs, ClientInput input) => _loop.Post(costUs, () => Step(input));

    private void Step(ClientInput input)
    {
        foreach (ClientOutput output in Process.Step(input))
        {
            Dispatch(output);
        }

        if (Process.IsIdle != _isIdle)
        {
            _isIdle = Process.IsIdle;
            int timer = ++_timer;
            machine.After(_isIdle ? HostTiming.IdleClientTickMs : 0, () => Tick(timer));
        }

        if (!_hasDialed && Process.Id > 0)
        {
            _hasDialed = true;
            Dial();
        }
    }

    private void Dispatch(ClientOutput output)
    {
        switch (output)
        {
            case ClientOutput.ToBank send when _link is { } link:
                Up(() => link.Deliver(send.Message));
                break;
            case ClientOutput.Join join:
                Call(reply =>
                {
                    bank.Join(join.Request, reply);

                    // As in the real host, a bank that is serving ends a long wait by asking for another join.
                    machine.After(HostTiming.JoinTimeoutMs, () => reply(new ClientInput.JoinFailed(
                        bank.Process.Phase == BankPhase.Serving ? JoinRefusal.Repeated : null)));
                });
                break;
            case ClientOutput.Fetch { Source: Limits.Bank } fetch:
                Call(reply => bank.Fetch(fetch.From, reply));
                break;
            case ClientOutput.Fetch:
                FailDial(new ClientInput.FetchFailed());
                break;
            case ClientOutput.FetchCheckpoint fetch:
                Call(reply => bank.FetchCheckpoint(fetch.Index, reply));
                break;
            case ClientOutput.CompareCheckpoints { Peer.Id: var peer }:
                FailDial(new ClientInput.PeerCheckpoint(peer, null));
                break;
            case ClientOutput.RedialBank when _link is { } link:
                _idleConnections.Clear();
                Up(link.Close);
                _loop.Post(Costs.Message, () => OnClosed(link));
                break;
            case ClientOutput.Sign sign:
                Signature signature = SimulatedSignatures.Sign(SimulatedSignatures.KeyOf(name), sign.Digest);
                Post(Costs.Signature, new ClientInput.RequestSigned(sign.Epoch, sign.Token, signature));
                break;
            case ClientOutput.PersistIntent intent:
                Post(Costs.Message, new ClientInput.IntentsPersisted(intent.Number));
                break;
            case ClientOutput.Tell happened:
                tell(happened.Event);
                break;
            case ClientOutput.ToBank or ClientOutput.RedialBank or ClientOutput.Connect:
            case ClientOutput.Store or ClientOutput.StoreCheckpoint or ClientOutput.ForgetIntent:
                break;
            default:
                throw new NotSupportedException($"{output.GetType().Name} is not simulated");
        }
    }

    private void FailDial(ClientInput failure) =>
        machine.After(HostTiming.ConnectTimeoutMs, () => Post(Costs.Message, failure));

    private void Up(Action atBank) => machine.After(roundTripMs / 2, atBank);

    private void Down(long costUs, Action here) =>
        machine.After(roundTripMs - (roundTripMs / 2), () => _loop.Post(costUs, here));

    /// <summary>Opens a connection, which needs the phone awake, and then sends the first message.</summary>
    private void UpAfter(int roundTrips, Action atBank) =>
        machine.After(roundTrips * roundTripMs, () => _loop.Post(Costs.Message, () => Up(atBank)));

    /// <summary>Makes an HTTP call, on a pooled connection if there is one. Only the first reply counts.</summary>
    private void Call(Action<Action<ClientInput>> serve)
    {
        bool isWarm = _idleConnections.TryPop(out long usedMs) && machine.NowMs - usedMs < IdleConnectionMs;
        bool isAnswered = false;
        UpAfter(isWarm ? 0 : 1, () => serve(answer =>
        {
            if (!isAnswered)
            {
                isAnswered = true;
                Down(Costs.HttpCall, () =>
                {
                    _idleConnections.Push(machine.NowMs);
                    Step(answer);
                });
            }
        }));
    }

    private void Dial() => UpAfter(LinkRoundTrips, () =>
    {
        Link link = new(this, bank, Process.Id);
        bank.Connect(Process.Id, link.Accept, link.Send);
    });

    private void OnClosed(Link link)
    {
        if (_link == link)
        {
            _link = null;
            Step(new ClientInput.BankDisconnected());
            machine.After(HostTiming.FirstRedialMs, Dial);
        }
    }

    /// <summary>The bank's end of one connection. Each direction is FIFO, because its delay is constant.</summary>
    private sealed class Link(Phone phone, ClassBank bank, int client)
    {
        private bool _isClosed;

        public void Accept()
        {
            bank.OnClose(client, Close);
            phone.Down(Costs.Handshake, () =>
            {
                phone._link = this;
                phone.Step(new ClientInput.BankConnected());
            });
        }

        public void Deliver(ToBank message)
        {
            if (!_isClosed)
            {
                bank.Receive(client, message);
            }
        }

        public void Send(FromBank message)
        {
            if (message is FromBank.Relayed { Frame.Message: not (PeerMessage.Ack or PeerMessage.Head) })
            {
                phone.LockMessages++;
            }

            phone.Down(message is FromBank.Signed ? Costs.Signature : Costs.Message, () =>
            {
                if (phone._link == this)
                {
                    phone.Step(new ClientInput.FromBank(message));
                }
            });
        }

        public void Close()
        {
            if (!_isClosed)
            {
                _isClosed = true;
                bank.Disconnect(client);
                phone.Down(Costs.Message, () => phone.OnClosed(this));
            }
        }
    }
}
