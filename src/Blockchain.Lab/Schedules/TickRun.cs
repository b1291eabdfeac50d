using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>Consecutive ticks of one client's timer, which make one step. The network loses whatever a tick repeats
/// from an earlier one, so that a long run leaves few messages to deliver.</summary>
internal sealed class TickRun
{
    /// <summary>The characters by which one tick's messages may grow in a run. The backlog of a node that queues a new
    /// message on each timeout must not outgrow the limit on a response.</summary>
    public const int MaxGrowth = 8_192;

    private const string Tick = """{"type":"tick"}""";
    private const int MaxBatch = 128;

    // Retransmissions can all differ, for example by a counter.
    private const int MaxMessagesPerLink = 16;

    private readonly int _allowedGrowth;
    private readonly List<Life> _lives = [];
    private readonly List<Message> _send = [];
    private Answer? _lastSending;
    private int? _firstBacklog;
    private bool _isOver;

    private TickRun(int maxGrowth) => _allowedGrowth = maxGrowth;

    /// <summary>The node's state after each tick.</summary>
    public IReadOnlyList<Life> Lives => _lives;

    /// <summary>The messages that the network accepts.</summary>
    public IReadOnlyList<Message> Send => _send;

    /// <summary>The number of messages that it loses.</summary>
    public int Lost { get; private set; }

    /// <summary>Whether the run ended because the node's backlog kept growing.</summary>
    public bool IsCutShort { get; private set; }

    /// <summary>Runs a client's timer. The run ends early if the client enters or its program fails.</summary>
    /// <param name="untilSend">Whether to end soon after the client has sent something.</param>
    public static TickRun Of(Nodes nodes, Member who, int ticks, bool untilSend, int maxGrowth)
    {
        TickRun run = new(maxGrowth);
        Life life = who.Life;
        while (!run._isOver && run._lives.Count < ticks && !(untilSend && run._send.Count > 0))
        {
            // Batches grow, because a node that has run too far ahead must replay all of its inputs.
            int batch = Math.Min(ticks - run._lives.Count, Math.Clamp(3 * run._lives.Count, 1, MaxBatch));
            nodes.Prefetch(life, Tick, batch);
            for (int tick = 0; tick < batch && !run._isOver; tick++)
            {
                life = nodes.Step(life, Tick);
                run.Add(life, who.State == MemberState.Inside);
            }
        }

        return run;
    }

    private void Add(Life life, bool isInside)
    {
        Answer answer = life.Answer;
        int kept = _send.Count;
        _lives.Add(life);
        _isOver = answer.Fault is not null || (answer.Enter && !isInside);
        if (answer.Send.Count > 0 && answer.Line != _lastSending?.Line)
        {
            _lastSending = answer;
            _send.AddRange(answer.Send.Where(IsAccepted).ToList());
            int backlog = answer.Send.Sum(message => message.Fields.Length);
            _firstBacklog ??= backlog;
            IsCutShort = backlog > _firstBacklog + _allowedGrowth;
            _isOver |= IsCutShort;
        }

        Lost += answer.Send.Count - (_send.Count - kept);
    }

    private bool IsAccepted(Message message) =>
        !_send.Exists(message.IsCopyOf) && _send.Count(other => other.To == message.To) < MaxMessagesPerLink;
}
