using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Tests.Core.Network;

/// <summary>A client with what its disk would hold, so that it can be started again.</summary>
internal sealed class TestClient(string name)
{
    public string Name { get; } = name;

    public PublicKey Key { get; } = TestSignatures.KeyOf(name);

    public string Endpoint => $"at {Name}";

    public List<Block> Stored { get; } = [];

    public Dictionary<TransferId, Transfer> Intents { get; } = [];

    public TransferId[] Holds { get; set; } = [];

    /// <summary>The anchors of the intents at the next start; null for a client that stores none.</summary>
    public Dictionary<TransferId, BlockRef>? Anchors { get; set; }

    public Checkpoint? Checkpoint { get; set; }

    public long Incarnation { get; private set; }

    public bool Follows { get; init; }

    public bool AlwaysReplies { get; init; }

    public bool Witnesses { get; init; }

    public bool CanFetch { get => field && (!IsOffline || DefersJoin); set; } = true;

    /// <summary>Whether it is offline only because it has not asked for a link, so that HTTP works.</summary>
    public bool DefersJoin { get; set; }

    public int Fetches { get; set; }

    public bool IsUp { get; set; } = true;

    /// <summary>Whether it runs without a network: its messages are lost, and its calls fail.</summary>
    public bool IsOffline { get; set; }

    /// <summary>Sees the outputs of each step, and returns inputs that go before all others.</summary>
    public Func<ClientOutput[], ClientInput[]>? AfterStep { get; set; }

    public HashSet<int> Connected { get; } = [];

    /// <summary>How often it has left a silent bank.</summary>
    public int Redials { get; set; }

    public List<ClientEvent> Events { get; } = [];

    public ClientProcess Process { get; private set; } = null!;

    /// <summary>Starts, or starts again from the disk alone.</summary>
    public void Start(ProtocolRules rules, int maxBatch)
    {
        Incarnation++;
        IsUp = true;
        Connected.Clear();
        ClientState state = new()
        {
            Name = Name,
            PublicKey = Key,
            Incarnation = Incarnation,
            Endpoint = Endpoint,
            Ledger = TestNetwork.Replay(Stored),
            Checkpoint = Checkpoint,
            Intents = [.. Intents.Values],
            Holds = [.. Holds.Where(Intents.ContainsKey)],
            IntentAnchors = Anchors,
            MaxBatch = maxBatch,
            Follows = Follows,
            AlwaysReplies = AlwaysReplies,
            IsNameBound = true,
            Witness = Witnesses
                ? new WitnessKeys(Hash.Of([.. Name.Select(letter => (byte)letter), (byte)Incarnation]), Sign)
                : null,
        };
        Process = new ClientProcess(state, new TestSignatures(), rules);
    }

    public Signature Sign(Hash digest) => TestSignatures.Sign(Key, digest);

    public IEnumerable<T> Happened<T>()
        where T : ClientEvent => Events.OfType<T>();
}
