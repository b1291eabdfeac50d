using System.Threading.Channels;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Core.Tracing;

namespace Blockchain.Client.Service;

/// <summary>Carries trace lines from the client's loop to a terminal. The loop never waits: if the terminal falls
/// behind, the oldest lines are dropped and counted.</summary>
public sealed class ProtocolTrace
{
    public const int Capacity = 4_096;

    private readonly TimeProvider _time;
    private readonly Channel<TraceItem> _items;
    private readonly Channel<bool> _recorded = Channel.CreateBounded<bool>(1);
    private readonly Lock _printing = new();
    private volatile bool _isOn;
    private volatile bool _isInterleaved;
    private ClientEvent? _awaited;
    private long _dropped;

    public ProtocolTrace(TimeProvider time)
    {
        _time = time;
        _items = Channel.CreateBounded<TraceItem>(
            new BoundedChannelOptions(Capacity) { FullMode = BoundedChannelFullMode.DropOldest },
            item => Interlocked.Add(ref _dropped, item.Line is null ? 0 : 1));
    }

    public bool IsOn { get => _isOn; set => _isOn = value; }

    /// <summary>Keeps the lines in order with the events that a prompt prints: from now on, printing pauses at each
    /// event until it is passed to <see cref="Flush"/>. The caller must already be subscribed to the events.</summary>
    public void Interleave() => _isInterleaved = true;

    /// <summary>Called on the loop, before the step's events are published. Without a prompt to report a re-sort, the
    /// trace does, since later hashes depend on it.</summary>
    public void Record(ClientStep step, Wording names, IReadOnlyList<InsertedBlock>? inserts = null) =>
        Write(TraceLines.Of(step, names, inserts).Select(item =>
            item.Event is ClientEvent.Reordered late && !_isInterleaved ? new TraceItem(names.Of(late)) : item));

    /// <summary>Records blocks that arrived outside any step of the algorithm.</summary>
    public void Record(IReadOnlyList<InsertedBlock> inserts) =>
        Write(TraceLines.Describe(inserts).Select(line => new TraceItem(line)));

    /// <summary>Called in place of <c>Record</c> while the trace is off. A prompt still shows that an earlier
    /// request has overtaken its own, for which there is no event.</summary>
    public void RecordOvertaking(ClientProcess process, IReadOnlyList<ClientOutput> outputs, Wording names)
    {
        if (!_isInterleaved)
        {
            return;
        }

        ClientEvent[] events = [.. outputs.OfType<ClientOutput.Tell>().Select(tell => tell.Event)
            .Where(each => each is ClientEvent.Requested or ClientEvent.ReplyHeard)];

        // A request of this step was made after the messages arrived.
        if (!events.OfType<ClientEvent.Requested>().Any())
        {
            foreach (string line in DescribeOvertaking(process, names))
            {
                _items.Writer.TryWrite(Stamp(line));
                _recorded.Writer.TryWrite(true);
            }
        }

        Array.ForEach(events, each => _items.Writer.TryWrite(new TraceItem(null, each)));
    }

    public void Complete() => _recorded.Writer.TryComplete();

    /// <summary>Prints lines as they are recorded, until the client stops.</summary>
    public async Task PrintAsync(Action<string> print, CancellationToken cancellation)
    {
        if (await _recorded.Reader.WaitToReadAsync(cancellation).ConfigureAwait(false))
        {
            // On a thread of its own, because a full pipe would block one that the protocol needs.
            await Task.Factory.StartNew(Print, cancellation, TaskCreationOptions.LongRunning, TaskScheduler.Default)
                .ConfigureAwait(false);
        }

        void Print()
        {
            foreach (bool _ in _recorded.Reader.ReadAllAsync(cancellation).ToBlockingEnumerable(cancellation))
            {
                Flush(print);
            }
        }
    }

    /// <summary>Prints the lines recorded so far, up to the next event that has not been printed.</summary>
    /// <param name="printed">The event that the prompt has just handled.</param>
    public void Flush(Action<string> print, ClientEvent? printed = null)
    {
        lock (_printing)
        {
            _awaited = ReferenceEquals(_awaited, printed) ? null : _awaited;
            int left = _items.Reader.Count;
            while (left-- > 0 && _awaited is null && _items.Reader.TryRead(out TraceItem item))
            {
                if (Interlocked.Exchange(ref _dropped, 0) is > 0 and var dropped)
                {
                    print($"trace: skipped {dropped} lines because the output could not keep up");
                }

                _awaited = item.Event;
                if (item.Line is not null)
                {
                    print(item.Line);
                }
            }
        }
    }

    private static IEnumerable<string> DescribeOvertaking(ClientProcess process, Wording names) =>
        from request in process.Delivered.Select(each => each.Frame.Message).OfType<PeerMessage.Request>()
        from own in process.Queue
        where own.Token.Client == process.Id && request.Token < own.Token
        select $"{names.Client(request.Token.Client)}'s request {request.Token} arrives, and goes before {own.Token} "
            + $"in {names.Client(process.Id)}'s queue";

    private void Write(IEnumerable<TraceItem> items)
    {
        foreach (TraceItem item in items.Where(item => item.Line is not null || _isInterleaved))
        {
            _items.Writer.TryWrite(item.Line is null ? item : Stamp(item.Line));
        }

        _recorded.Writer.TryWrite(true);
    }

    private TraceItem Stamp(string line) => new($"{_time.GetLocalNow():HH:mm:ss}  {line}");
}
