using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Tracing;

namespace Blockchain.Client.Service;

/// <summary>A line of the trace, or the position of an event among the lines.</summary>
internal readonly record struct TraceItem(string? Line, ClientEvent? Event = null);

/// <summary>Describes a step of the client with one line for each action of Lamport's algorithm. Retransmissions and
/// duplicates belong to the link layer and are left out.</summary>
internal sealed class TraceLines
{
    private const int ShownRequests = 8;
    private const int ShownInserts = 20;

    private readonly List<Entry> _entries = [];
    private readonly ClientStep _step;
    private readonly Wording _names;

    private TraceLines(ClientStep step, Wording names) => (_step, _names) = (step, names);

    public static TraceItem[] Of(ClientStep step, Wording names, IReadOnlyList<InsertedBlock>? inserts = null)
    {
        // Messages that waited for a view are processed after it is installed. Otherwise they come first.
        List<ClientEvent> events = [.. step.Told];
        int installed = events.FindIndex(each => each is ClientEvent.Installed) + 1;
        TraceLines lines = new(step, names);
        events[..installed].ForEach(lines.Add);
        lines.AddDelivered();
        int position = lines._entries.Count;
        events[installed..].ForEach(lines.Add);
        TraceItem[] items = lines.Render();
        IEnumerable<TraceItem> blocks = Describe(inserts ?? []).Select(line => new TraceItem(line));
        return [.. items[..position], .. blocks, .. items[position..]];
    }

    /// <summary>One line for each block. A long list or a download is cut short, so that it hides no messages.
    /// </summary>
    public static IEnumerable<string> Describe(IReadOnlyList<InsertedBlock> inserts)
    {
        foreach (InsertedBlock each in inserts.Take(ShownInserts))
        {
            string label = each.Block is Block.Payment ? $"{each.Block.Key.Token}" : each.Block.Operation;
            string text = $"insert block {each.Index} {label}";
            yield return $"{text,-29}  previous {each.Previous.Short}  hash {each.Hash.Short}";
        }

        if (inserts.Count > ShownInserts)
        {
            (int more, InsertedBlock last) = (inserts.Count - ShownInserts, inserts[^1]);
            yield return $"insert {more} more, up to block {last.Index}  hash {last.Hash.Short}";
        }
    }

    private void AddDelivered()
    {
        foreach ((TracedMessage message, long before, long after) in _step.Delivered)
        {
            string text = $"{message.Name,-7} {message.Token} from {_names.Account(message.From)} @{message.Clock}";
            _entries.Add(new Entry(text, before, after) { Received = message });
            if (message.Name == "REQUEST")
            {
                AddSent("REPLY", message.Token);
            }
        }
    }

    private void Add(ClientEvent happened)
    {
        _entries.Add(new Entry(null) { Event = happened });
        switch (happened)
        {
            case ClientEvent.Requested requested:
                AddSent("REQUEST", requested.Token);
                break;
            case ClientEvent.Entered entered:
                // A canceled request is released in the step in which it enters.
                long inside = ClockBeforeRelease(entered.Token) ?? _step.Clock;
                _entries.Add(new Entry("enter the critical section", inside, inside));
                break;
            case ClientEvent.Left left:
                long clock = ClockBeforeRelease(left.Token) ?? _step.ClockBefore;
                _entries.Add(new Entry("leave the critical section", clock, clock));
                AddSent("RELEASE", left.Token);
                break;
            case ClientEvent.Released released:
                AddSent("RELEASE", released.Token);
                break;
        }
    }

    private long? ClockBeforeRelease(Token token) => Sent("RELEASE", token).FirstOrDefault()?.Clock - 1;

    // A broadcast is one event, so the clock advances once for all copies of a REQUEST or RELEASE.
    private void AddSent(string name, Token token) => _entries.AddRange(Sent(name, token).Select((message, i) =>
        new Entry(
            $"{name,-7} {token} to {_names.Account(message.To)}",
            name != "REPLY" && i == 0 ? message.Clock - 1 : message.Clock, message.Clock)));

    private IEnumerable<TracedMessage> Sent(string name, Token token) =>
        _step.Out.Where(message => message.Name == name && message.Token == token);

    // A step has only its final queue. The earlier ones follow from undoing its actions.
    private TraceItem[] Render()
    {
        SortedSet<Token> queue = [.. _step.Queue.Select(entry => entry.Token)];
        TraceItem[] items = new TraceItem[_entries.Count];
        for (int i = items.Length - 1; i >= 0; i--)
        {
            Entry entry = _entries[i];
            string clock = entry.Before == entry.After ? $"{entry.After}" : $"{entry.Before}->{entry.After}";
            items[i] = new TraceItem(
                entry.Text is null ? null : $"{entry.Text,-29}  clock {clock,-6}  queue {Describe(queue)}",
                entry.Event);
            _ = entry switch
            {
                { Received: { Name: "REQUEST" } request } => queue.Remove(request.Token),
                { Received: { Name: "RELEASE" } release } => queue.Add(release.Token),
                { Event: ClientEvent.Requested own } => queue.Remove(own.Token),
                { Event: ClientEvent.Left own } => queue.Add(own.Token),
                { Event: ClientEvent.Released own } => queue.Add(own.Token),
                _ => false,
            };
        }

        return items;
    }

    private static string Describe(SortedSet<Token> queue) => queue.Count == 0
        ? "empty"
        : string.Join(' ', queue.Take(ShownRequests))
            + (queue.Count > ShownRequests ? $" and {queue.Count - ShownRequests} more" : string.Empty);

    private sealed record Entry(string? Text, long Before = 0, long After = 0)
    {
        public TracedMessage? Received { get; init; }

        public ClientEvent? Event { get; init; }
    }
}
