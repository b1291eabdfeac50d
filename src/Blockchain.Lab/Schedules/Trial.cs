using Blockchain.Core.Ledger;
using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>One schedule: the clients, their links, and what has happened so far.</summary>
internal sealed class Trial
{
    /// <summary>The longest retransmission interval that the liveness check allows, in ticks.</summary>
    public const int MaxSilentTicks = 64;

    /// <summary>The usual value of <see cref="MaxCopies"/> where there is a limit.</summary>
    public const int CopiesPerLink = 2;

    private const int Choosable = 4;
    private const string AskChain = """{"type":"chain"}""";

    private readonly Nodes _nodes;
    private readonly Level _level;
    private readonly int[] _turns;
    private readonly Member[] _members;
    private readonly Judge _judge;
    private readonly SnapshotJudge? _snapshotJudge;
    private readonly List<(Choice Choice, Sent? Message)> _faults = [];

    /// <summary>Begins anew.</summary>
    /// <param name="turns">For each client, how often it wants to enter or pays, at most.</param>
    /// <param name="requestLabel">See <see cref="RequestLabel"/>.</param>
    /// <param name="hasSendQueue">See <see cref="SendQueueProbe"/>. It is called only if a verdict depends on it.
    /// </param>
    /// <param name="links">The links at a snapshot level; null for those of <see cref="Links.Of"/>.</param>
    public Trial(
        Nodes nodes, Level level, int[] turns, string? requestLabel = null, Func<bool>? hasSendQueue = null,
        Links? links = null)
    {
        (_nodes, _level, _turns) = (nodes, level, turns);
        Branches = level.Snapshots > 0 ? new Branches(links ?? Links.Of(level, turns.Length)) : null;
        _members =
        [
            .. Enumerable.Range(1, turns.Length).Select(client => new Member(
                nodes.Begin(client, turns.Length, Branches?.InitFields(client)), turns.Length, requestLabel)),
        ];
        Network = new Network(Count);
        _judge = new Judge(level, _members, Network, hasSendQueue ?? (() => false));
        _snapshotJudge = Branches is null ? null : new SnapshotJudge(Branches, Network, _judge.Breaches);
        MaxCopies = level.HasLoss ? CopiesPerLink : null;
        Drain = new Drain(this);
        Drain.Renew();
        foreach (Member who in _members.Where(member => member.Life.Answer.Send.Count > 0
            || (Branches is not null && member.Life.Answer is { Record: not null } or { Report: not null })))
        {
            Take(new Step(who.Id, EventKind.Start, "starts") { Lives = [who.Life] }, who.Life.Answer.Send);
        }
    }

    /// <summary>The messages.</summary>
    public Network Network { get; }

    /// <summary>The cash and the snapshots; null where clients compete for the lock.</summary>
    public Branches? Branches { get; }

    /// <summary>The snapshots worth drawing: the one that broke a rule, or else all.</summary>
    public IReadOnlyList<Cut> Cuts => _snapshotJudge?.Broken is { } broken ? [broken] : Branches?.Cuts ?? [];

    /// <summary>A link with this many copies of a message drops those of later steps, or a node that retransmits on
    /// every input would flood it. Null for no limit, as on reliable links and in schedules saved without one.
    /// </summary>
    public int? MaxCopies { get; set; }

    /// <summary>Whether a reliable link has dropped a surplus copy.</summary>
    public bool HasDroppedCopies => !_level.HasLoss && MaxCopies is not null && Network.All.Any(sent => sent.IsSurplus);

    /// <summary>How many clients there are.</summary>
    public int Count => _members.Length;

    /// <summary>The clients.</summary>
    public IReadOnlyList<Member> Members => _members;

    /// <summary>The client whose starvation broke liveness, if any.</summary>
    public Member? Starved => _judge.Starved;

    /// <summary>What the network does to them.</summary>
    public Level Level => _level;

    /// <summary>What was decided, without what <see cref="Settle"/> did.</summary>
    public List<Choice> Choices { get; } = [];

    /// <summary>What has happened.</summary>
    public List<Step> Steps { get; } = [];

    /// <summary>How often each client has wanted to enter.</summary>
    public int[] Turns => [.. _members.Select(member => member.Turns)];

    /// <summary>The broken rules.</summary>
    public IReadOnlyDictionary<Rule, Breach> Breaches => _judge.Breaches;

    /// <summary>Whether a rule is broken after which nothing else can be judged.</summary>
    public bool IsOver => Breaches.Count > 0 && Breaches.Keys.Any(rule => rule <= Rule.Progress);

    /// <summary>The rule that is looked for, and in how many steps at most; null for any.</summary>
    public (Rule Rule, int Steps)? Sought { get; init; }

    /// <summary>Whether there is nothing more to be seen.</summary>
    public bool IsDone => IsOver
        || (Sought is { } sought && (Breaches.ContainsKey(sought.Rule) || Steps.Count > sought.Steps));

    /// <summary>Delivers its messages reliably.</summary>
    public Drain Drain { get; }

    /// <summary>Whether <see cref="Settle"/> gave up because messages did not stop.</summary>
    public bool IsEndless { get; private set; }

    /// <summary>The number of steps before the network became reliable for the last time.</summary>
    public int SettledFrom { get; private set; }

    /// <summary>Whether a run of ticks ended early; see <see cref="TickRun.IsCutShort"/>.</summary>
    public bool IsStallCutShort { get; private set; }

    /// <summary>Whether a request is pending.</summary>
    public bool IsAnyWaiting => _members.Any(member => member.State == MemberState.Waiting);

    /// <summary>The entries whose timestamp was not seen.</summary>
    public int UnorderedEntries => _judge.UnorderedEntries;

    /// <summary>What each client was given: two schedules that gave the same are in the same state.</summary>
    public string State => string.Join(' ', _members.Select(member => member.Life.Number))
        + string.Concat(_faults.Select(fault => Describe(fault.Choice, fault.Message)));

    /// <summary>The states of the programs, after their response to "chain" if they were asked.</summary>
    public IEnumerable<Life> Lives =>
        _members.Select(member => member.Life.After(AskChain) ?? member.Life);

    /// <summary>Messages that have not arrived.</summary>
    public IEnumerable<Sent> OnTheWay => Network.InFlight;

    /// <summary>The number of messages that the nodes have sent.</summary>
    public int Messages => Network.All.Count(one => one is { Message: not null, Amount: null });

    /// <summary>The number of entries into the critical section, or of snapshots.</summary>
    public int Entries => Branches?.Cuts.Count ?? _judge.Entries;

    /// <summary>A harmless departure from the interface or from Lamport's clock rules, if there was one.</summary>
    public string? Remark => Branches is null ? _judge.Remark : null;

    /// <summary>Whether nothing happens any more unless somebody wants to enter, or time passes.</summary>
    public bool IsQuiet => Possible(isEnding: true).Count == 0;

    /// <summary>What can happen next.</summary>
    /// <param name="isEnding">Whether nobody wants to enter, pays or starts a snapshot any more.</param>
    public List<Choice> Possible(bool isEnding = false)
    {
        List<Choice> all = [];
        foreach (Member one in _members.Where(member => member.State != MemberState.Gone))
        {
            if (!isEnding)
            {
                all.AddRange(Initiatives(one));
            }

            if (one.State == MemberState.Inside)
            {
                all.Add(new Choice(EventKind.Leave, one.Id));
            }

            foreach (Member other in _members)
            {
                IReadOnlyList<Sent> link = Network.On(other.Id, one.Id);
                for (int place = 0; place < Math.Min(link.Count, _level.IsOrdered ? 1 : Choosable); place++)
                {
                    all.Add(link[place].Delivery);
                }
            }
        }

        return all;
    }

    /// <summary>What can go wrong next, by the level.</summary>
    public IEnumerable<Choice> Mischief()
    {
        IEnumerable<Choice> messages = Possible(isEnding: true).Where(choice => choice.Kind == EventKind.Deliver);
        return _level.HasLoss
            ? messages.SelectMany(
                one => new[] { one with { Kind = EventKind.Lose }, one with { Kind = EventKind.Repeat } })
            : _level.HasCrashes && !_members.Any(member => member.State == MemberState.Gone)
                ? _members.Select(member => new Choice(EventKind.Crash, member.Id))
                : [];
    }

    /// <summary>The message that a choice delivers or loses, if any.</summary>
    public Message? MessageOf(Choice choice) =>
        choice.HasMessage ? Network.Find(choice with { Kind = EventKind.Deliver }).Message : null;

    /// <summary>Lets something happen.</summary>
    /// <param name="text">What the message says: where this one was not sent, another with the same words does. Null
    /// for this one alone.</param>
    /// <returns>Whether it could; it may not where other choices before it were left out.</returns>
    public bool Apply(Choice choice, string? text = null)
    {
        if (IsOver || choice.Client > Count || choice.From > Count || _members[choice.Client - 1] is not { } who
            || who.State == MemberState.Gone)
        {
            return false;
        }

        if (choice.Kind == EventKind.Tick)
        {
            Tick(who, choice.Ticks, untilSend: false);
            return true;
        }

        IReadOnlyList<Sent> link = choice.HasMessage && choice.From > 0 ? Network.On(choice.From, choice.Client) : [];
        Sent? got = link.FirstOrDefault(one =>
            _level.IsOrdered || (one.Cause == choice.Cause && one.Place == choice.Place));
        got ??= text is null ? null : link.FirstOrDefault(one => one.Message?.Fields == text);
        if (!Happens(choice, who, got))
        {
            return false;
        }

        Choices.Add(got is null ? choice : choice with { Cause = got.Cause, Place = got.Place });
        if (choice.Kind is EventKind.Lose or EventKind.Repeat or EventKind.Crash)
        {
            _faults.Add((choice, got));
        }

        return true;
    }

    /// <summary>Lets a stall's ticks pass at one client.</summary>
    /// <param name="maxGrowth">See <see cref="TickRun.MaxGrowth"/>.</param>
    public void Pause(Member who, int ticks, int maxGrowth)
    {
        if (!IsOver)
        {
            Tick(who, ticks, untilSend: false, maxGrowth);
        }
    }

    /// <summary>Runs each client's timer until it sends, enters or has been silent for a whole period.</summary>
    /// <returns>Whether any client did something. A level without timers gives false.</returns>
    public bool FireTimers()
    {
        foreach (Member who in _members.Where(one => _level.HasLoss && !IsDone && one.SilentTicks < MaxSilentTicks))
        {
            Tick(who, MaxSilentTicks - who.SilentTicks, untilSend: true);
        }

        return _level.HasLoss && _members.Any(one => one.SilentTicks < MaxSilentTicks);
    }

    /// <summary>The network is good from now on, and nobody new wants to enter: everything comes to its end.</summary>
    /// <param name="isFinal">False if further choices follow, which need the ones made here.</param>
    public void Settle(bool isFinal = true)
    {
        if (IsDone)
        {
            return;
        }

        int made = Choices.Count;
        SettledFrom = Steps.Count;
        IsEndless = !Drain.Run();
        if (IsEndless && _snapshotJudge is not null)
        {
            _snapshotJudge.Endless(Steps.Count);
        }
        else if (IsEndless)
        {
            _judge.Endless(Steps, isTimer: !Drain.IsOverdue);
        }

        bool isDrained = !IsDone;
        if (isDrained)
        {
            _snapshotJudge?.End();
            _judge.End(member => _nodes.Step(member.Life, AskChain).Answer);
        }

        if ((isDrained && isFinal) || Breaches.ContainsKey(Rule.Progress))
        {
            Choices.RemoveRange(made, Choices.Count - made); // it comes to this end by itself
        }
    }

    private string Describe(Choice fault, Sent? message)
    {
        int place = Network.All.TakeWhile(one => one != message)
            .Count(one => one.From == fault.From && one.To == fault.Client);
        return $" {fault.Kind} {fault.From} {fault.Client} {place}";
    }

    /// <summary>What a client can begin now without a message.</summary>
    private IEnumerable<Choice> Initiatives(Member who)
    {
        bool hasTurn = who.State == MemberState.Outside && who.Turns < _turns[who.Id - 1];
        if (Branches is null)
        {
            return hasTurn ? [new Choice(EventKind.Want, who.Id)] : [];
        }

        IEnumerable<Choice> payments = Branches.Links.Out(who.Id).Where(to => hasTurn && Branches.CanPay(who, to))
            .Select(to => new Choice(EventKind.Pay, who.Id) { To = to });
        return Branches.Cuts.Count < _level.Snapshots
            ? payments.Append(new Choice(EventKind.Snapshot, who.Id))
            : payments;
    }

    private bool Happens(Choice choice, Member who, Sent? got)
    {
        switch (choice.Kind)
        {
            case EventKind.Want when who.State == MemberState.Outside && who.Turns < _turns[who.Id - 1]:
                who.Turns++;
                who.State = MemberState.Waiting;
                who.Wait = new Wait(Steps.Count + 1);
                who.IsPrompt = false;
                who.Answers.Clear();
                Drain.Renew();
                who.Pays = _level.HasLedger ? DuePayment.Of(who, Count) : null;
                return who.Pays is { To: var to, Amount: var amount }
                    ? Give(
                        choice, who, $$$"""{"type":"want","pay":{"to":{{{to}}},"amount":{{{amount}}}}}""",
                        $"wants to pay {amount} to {to}")
                    : Give(choice, who, """{"type":"want"}""", "requests the lock");
            case EventKind.Leave when who.State == MemberState.Inside:
                who.State = MemberState.Outside;
                who.Over = who.Own?.Clock ?? who.Over;
                return Give(
                    choice, who,
                    _level.HasLedger ? $$"""{"type":"leave","status":"{{who.Status}}"}""" : """{"type":"leave"}""",
                    _level.HasLedger ? $"leaves: {who.Status}" : "leaves");
            case EventKind.Pay when Initiatives(who).Contains(new Choice(EventKind.Pay, who.Id) { To = choice.To }):
                return Pay(choice, who, Branches!.Withdraw(who));
            case EventKind.Snapshot when Branches?.Cuts.Count < _level.Snapshots:
                int id = Branches.Cuts.Count + 1;
                Branches.Cuts.Add(new Cut(id, Network));
                return Give(choice, who, $$"""{"type":"snapshot","id":{{id}}}""", $"starts snapshot {id}");
            case EventKind.Crash:
                End(who);
                return true;
            case EventKind.Deliver or EventKind.Repeat when got is not null:
                return Deliver(choice, who, got);
            case EventKind.Lose when got is not null:
                return Lose(who, [got]);
            case EventKind.Outage when choice.From > 0 && Network.On(choice.From, who.Id) is [_, ..] link:
                return Lose(who, [.. link]);
            default:
                return false;
        }
    }

    // The money is on the link before whatever the node sends in response.
    private bool Pay(Choice choice, Member who, int amount)
    {
        Message message = new(choice.To, $"${amount}", null, $",\"amount\":{amount}");
        Sent money = new(who.Id, choice.To, message, new Token(0, who.Id), Steps.Count + 1)
        {
            Amount = amount,
            Cause = Choices.Count,
            Place = -1,
        };
        Network.Post(money);
        string what = $"pays {money.Name} to {choice.To}";
        Give(choice, who, $$"""{"type":"paid","to":{{choice.To}}{{message.Fields}}}""", what);
        Steps[^1] = Steps[^1] with { Out = [money, .. Steps[^1].Out] };
        return true;
    }

    private bool Lose(Member who, List<Sent> lost)
    {
        lost.ForEach(Network.Remove);
        string what = lost is [var only]
            ? $"({only.Name} from {only.From} is lost)"
            : $"(link from {lost[0].From} was down: {lost.Count} messages lost)";
        Steps.Add(Look(new Step(who.Id, EventKind.Lose, what), who, who.Clock));
        return true;
    }

    private bool Deliver(Choice choice, Member who, Sent got)
    {
        if (choice.Kind == EventKind.Deliver)
        {
            Network.Remove(got);
        }

        string? again = got.HasArrived ? " again" : choice.Kind == EventKind.Repeat ? " (duplicated)" : null;
        got.Arrival ??= Steps.Count + 1;
        who.Hear(got);
        Branches?.Deposit(who.Id, got.Amount ?? 0);
        string type = got.Amount is null ? "message" : "money";
        return got.Message is { } message
            ? Give(
                choice, who, $$"""{"type":"{{type}}","from":{{got.From}}{{message.Fields}}}""",
                $"receives {got.Name} from {got.From}{again}", got)
            : Give(choice, who, $$"""{"type":"gone","who":{{got.From}}}""", $"learns that {got.From} crashed", got);
    }

    /// <summary>Whatever was on its way to it is lost; the others are told after all that it has sent.</summary>
    private void End(Member who)
    {
        who.State = MemberState.Gone;
        Steps.Add(Look(new Step(who.Id, EventKind.Crash, "CRASHES"), who, who.Clock));
        OnTheWay.Where(one => one.To == who.Id).ToList().ForEach(Network.Remove);
        foreach (Member other in _members.Where(other => other.State != MemberState.Gone))
        {
            Network.Post(new Sent(who.Id, other.Id, null, who.Own ?? new Token(0, who.Id), Steps.Count)
            {
                Cause = Choices.Count,
                Over = long.MaxValue,
            });
        }
    }

    private void Tick(Member who, int ticks, bool untilSend, int maxGrowth = TickRun.MaxGrowth)
    {
        TickRun run = TickRun.Of(_nodes, who, ticks, untilSend, maxGrowth);
        IReadOnlyList<Life> lives = run.Lives;
        IsStallCutShort |= run.IsCutShort;

        // The run continues the client's last one if nothing has happened anywhere since that began.
        int earlier = Steps.FindLastIndex(step => step.Client == who.Id || !step.IsIdle);
        if (earlier >= 0 && Steps[earlier].IsIdle)
        {
            lives = [.. Steps[earlier].Lives, .. lives];
            Steps.RemoveAt(earlier);
        }

        string what = (lives.Count == 1 ? "timer ticks" : $"timer ticks {lives.Count:n0} times")
            + (run.Lost == 0 ? null : $" ({run.Lost:n0} {(run.Lost == 1 ? "repeat" : "repeats")} lost)");
        int silent = who.SilentTicks + run.Lives.Count;
        Take(new Step(who.Id, EventKind.Tick, what) { Lives = lives }, run.Send);
        who.SilentTicks = Steps[^1].IsIdle ? silent : 0;
        Choices.Add(new Choice(EventKind.Tick, who.Id) { Ticks = run.Lives.Count });
    }

    /// <summary>Gives a client a line, and takes what it answers.</summary>
    private bool Give(Choice choice, Member who, string input, string what, Sent? got = null)
    {
        Life life = _nodes.Step(who.Life, input);
        who.SilentTicks = 0;
        Take(new Step(who.Id, choice.Kind, what) { Got = got, Lives = [life] }, life.Answer.Send);
        return true;
    }

    /// <summary>Carries out a client's response, and records the step.</summary>
    private void Take(Step step, IReadOnlyList<Message> send)
    {
        Member who = _members[step.Client - 1];
        long before = who.Clock;
        who.Life = step.Lives[^1];
        who.Clock = send.Max(message => message.Clock) ?? before;
        if (_snapshotJudge is null)
        {
            _judge.Observe(step.Kind, who, send, step.Got);
        }
        else
        {
            step = step with { Snapshot = _snapshotJudge.Observe(who.Id, who.Life.Answer, Steps.Count + 1) };
        }

        List<Sent> sent = [.. send.Select((message, place) => Send(step, who, message, place))];
        sent.ForEach(Network.Post);
        Answer answer = who.Life.Answer;
        bool isEntry = answer.Enter && who.State != MemberState.Inside && step.Kind != EventKind.Start
            && Branches is null;
        if (answer.Fault is not null)
        {
            _judge.Program(who, answer.Fault);
        }
        else if (isEntry)
        {
            _judge.Enter(who, step.Kind);
            _judge.Overtake(Steps.Count + 1, OnTheWay.FirstOrDefault()?.Step);
        }

        Steps.Add(Look(step with { Out = sent, IsEntry = isEntry, Token = who.Own }, who, before));
        if (step.Kind == EventKind.Leave)
        {
            who.Queue.RemoveWhere(token => token.Client == who.Id);
            who.Own = null;
        }
    }

    /// <summary>A message that is sent again is about the same as before.</summary>
    private Sent Send(Step step, Member who, Message message, int place)
    {
        bool isRequest = who.Outbox.IsRequest(message);
        Sent? source = step.Kind == EventKind.Tick ? Network.Original(who.Id, message) : step.Got;
        bool isSurplus = MaxCopies is { } limit
            && Network.On(who.Id, message.To).Count(one => message.IsCopyOf(one.Message)) >= limit;
        Token? about = isRequest ? new Token(message.Clock!.Value, who.Id) : source?.About ?? who.Own;
        return new Sent(who.Id, message.To, message, about ?? new Token(0, who.Id), Steps.Count + 1)
        {
            Cause = step.Kind == EventKind.Start ? Choice.Start : Choices.Count,
            Place = place,
            Number = Branches is null ? message.Clock : message.Id,
            IsRequest = isRequest,
            IsSurplus = isSurplus,
            Over = who.Over,
            IsOpen = _members[message.To - 1].State != MemberState.Gone && !isSurplus,
        };
    }

    private Step Look(Step step, Member who, long before) => step with
    {
        IsInside = who.State == MemberState.Inside,
        ClockBefore = before,
        Clock = who.Clock,
        HasRequest = who.State is MemberState.Waiting or MemberState.Inside,
    };
}
