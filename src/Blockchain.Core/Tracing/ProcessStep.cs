using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Core.Tracing;

/// <summary>
/// One step of a process: what came in, what went out and what it told. Steps that are no event of the algorithm, such
/// as ticks, heartbeats and acknowledgements, have none.
/// </summary>
/// <param name="Process">The process, 0 for the bank.</param>
/// <param name="In">The message that came in; null for an event of the process itself.</param>
public abstract record ProcessStep(double TimeMs, int Process, TracedMessage? In, IReadOnlyList<TracedMessage> Out)
    : TraceEvent(TimeMs);

/// <summary>A step of a client, and where the client stands after it.</summary>
/// <param name="Told">What it told its user.</param>
public sealed record ClientStep(
    double TimeMs,
    int Process,
    TracedMessage? In,
    IReadOnlyList<TracedMessage> Out,
    IReadOnlyList<ClientEvent> Told) : ProcessStep(TimeMs, Process, In, Out)
{
    /// <summary>The Lamport clock before the step.</summary>
    public long ClockBefore { get; init; }

    /// <summary>The Lamport clock after the step.</summary>
    public long Clock { get; init; }

    /// <summary>The peers' messages that the algorithm processed, each with the clock before and after it. Unlike
    /// <see cref="ProcessStep.In"/>, this omits duplicates and includes messages that had to wait for a view or for an
    /// earlier message. The JSON form omits the clocks.</summary>
    public IReadOnlyList<(TracedMessage Message, long ClockBefore, long Clock)> Delivered { get; init; } = [];

    /// <summary>The vector clock after the step: how many events of each client, from the first on, this client can
    /// know of; empty where nobody counts them.</summary>
    public IReadOnlyList<int> Vector { get; init; } = [];

    /// <summary>The view that is installed, 0 for none.</summary>
    public int Epoch { get; init; }

    /// <summary>Whether the client is inside the critical section.</summary>
    public bool IsInside { get; init; }

    /// <summary>Its request queue, earliest first.</summary>
    public IReadOnlyList<QueueEntry> Queue { get; init; } = [];

    /// <summary>Other members without a later word than the own request, for which it waits.</summary>
    public IReadOnlyList<int> Unheard { get; init; } = [];

    /// <summary>The end of its chain, provisional blocks included.</summary>
    public IReadOnlyList<ChainLink> Chain { get; init; } = [];

    /// <summary>Set in lab traces, where the queue holds only the node's own request.</summary>
    public NodeOutput? Node { get; init; }

    /// <summary>The own request; null when none is open.</summary>
    public Token? Own => Queue.FirstOrDefault(entry => entry.Token.Client == Process)?.Token;

    /// <summary>Describes the step that a client has just made.</summary>
    /// <param name="process">The client, after the step.</param>
    /// <returns>Null when the step is no event of the algorithm.</returns>
    public static ClientStep? Of(
        ClientProcess process,
        double timeMs,
        long clockBefore,
        ClientInput input,
        IReadOnlyList<ClientOutput> outputs)
    {
        TracedMessage? received = input switch
        {
            ClientInput.FromPeer peer => TracedMessage.Of(peer.Frame),
            ClientInput.FromBank bank => TracedMessage.Of(bank.Message, process.Id),
            _ => null,
        };
        TracedMessage[] sent = [.. outputs.Select(output => MessageOf(process.Id, output)).OfType<TracedMessage>()];
        ClientEvent[] told =
            [.. outputs.OfType<ClientOutput.Tell>().Select(tell => tell.Event).Where(IsOfTheAlgorithm)];
        ClientOutput.Store? committed = outputs.OfType<ClientOutput.Store>().LastOrDefault();
        bool isEvent = received is not null || sent.Length > 0 || told.Length > 0 || process.Clock != clockBefore
            || committed is not null;
        return !isEvent || process.Id == 0 ? null : new ClientStep(timeMs, process.Id, received, sent, told)
        {
            ClockBefore = clockBefore,
            Clock = process.Clock,
            Delivered =
            [
                .. from each in process.Delivered
                   let message = TracedMessage.Of(each.Frame)
                   where message is not null
                   select (message, each.ClockBefore, each.Clock),
            ],
            Epoch = process.View?.Epoch ?? 0,
            IsInside = process.InCriticalSection,
            Queue = process.Queue,
            Unheard = process.Unheard,
            Chain = ChainLink.TailOf(process.Chain, committed),
        };
    }

    private static TracedMessage? MessageOf(int client, ClientOutput output) => output switch
    {
        ClientOutput.ToPeer peer => TracedMessage.Of(peer.Frame),
        ClientOutput.ToBank bank => TracedMessage.Of(client, bank.Message),
        _ => null,
    };

    /// <summary>Of a request with thousands of transfers only the first is told as settled.</summary>
    private static bool IsOfTheAlgorithm(ClientEvent told) => told
        is ClientEvent.Requested or ClientEvent.Entered or ClientEvent.Left or ClientEvent.Installed
        or ClientEvent.Released or ClientEvent.Reordered or ClientEvent.Settled { Block.Key.Seq: 0 };
}

/// <summary>A step of the bank.</summary>
/// <param name="Told">What it told its operator.</param>
public sealed record BankStep(
    double TimeMs, TracedMessage? In, IReadOnlyList<TracedMessage> Out, IReadOnlyList<BankEvent> Told)
    : ProcessStep(TimeMs, Limits.Bank, In, Out)
{
    /// <summary>Describes the step that the bank has just made.</summary>
    /// <returns>Null when the step is no event of the algorithm.</returns>
    public static BankStep? Of(double timeMs, BankInput input, IReadOnlyList<BankOutput> outputs)
    {
        TracedMessage? received =
            input is BankInput.Received from ? TracedMessage.Of(from.Client, from.Message) : null;
        TracedMessage[] sent =
        [
            .. outputs.OfType<BankOutput.Send>().Select(send => TracedMessage.Of(send.Message, send.Client))
                .OfType<TracedMessage>(),
        ];
        BankEvent[] told =
        [
            .. outputs.OfType<BankOutput.Tell>().Select(tell => tell.Event)
                .Where(told => told is BankEvent.Ordered or BankEvent.ViewMade),
        ];
        bool isEvent = received is not null || sent.Length > 0 || told.Length > 0;
        return isEvent ? new BankStep(timeMs, received, sent, told) : null;
    }
}
