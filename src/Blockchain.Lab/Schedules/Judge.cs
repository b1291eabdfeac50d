using System.Text.Json.Nodes;
using Blockchain.Core.Ledger;
using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>
/// Watches one schedule from outside: who is inside, in which order, and with which clocks (Lamport 1978, "Ordering the
/// Events Totally"). It knows messages by what they are for and not by their names, so that also the rules of Ricart
/// and Agrawala pass.
/// </summary>
internal sealed class Judge(Level level, IReadOnlyList<Member> members, Network network, Func<bool> hasSendQueue)
{
    private const int Deposit = 10;
    private readonly int[] _balances = [.. Enumerable.Repeat(Deposit, members.Count + 1)];
    private readonly JsonArray _chain = [];
    private readonly Hints _hints = new(level, members, network);

    // The transfers whose request did not answer "want". Only the payer knows their clock for certain.
    private readonly List<(int Index, Member Payer)> _lateTransfers = [];

    /// <summary>The first breach of each rule.</summary>
    public SortedDictionary<Rule, Breach> Breaches { get; } = [];

    /// <summary>How often somebody has entered.</summary>
    public int Entries => members.Sum(member => member.Entries);

    /// <summary>The client whose starvation broke liveness, if any.</summary>
    public Member? Starved { get; private set; }

    /// <summary>The first harmless departure from the interface or from Lamport's clock rules.</summary>
    public string? Remark { get; private set; } = members.Any(member => member.Life.Answer.Enter)
        ? "The node responds to \"init\" with \"enter\", which the lab ignores. Enter only after \"want\"."
        : null;

    /// <summary>The entries whose timestamp was not seen, so that their order could not be checked.</summary>
    public int UnorderedEntries { get; private set; }

    /// <summary>The program of a client does not keep to the contract.</summary>
    public void Program(Member who, string fault) =>
        Break(Rule.Program, $"Client {who.Id}: {fault}", Hints.Crash(who));

    /// <summary>A client enters.</summary>
    public void Enter(Member who, EventKind trigger)
    {
        if (who.State != MemberState.Waiting)
        {
            Break(
                Rule.Exclusion, $"Client {who.Id} enters without having requested the lock.",
                "Respond with \"enter\" only between \"want\" and \"leave\".");
            return;
        }

        Member? other = members.FirstOrDefault(member => member.State == MemberState.Inside);
        who.State = MemberState.Inside;
        who.Early = _hints.EarlyEntry(who, trigger);
        who.Wait = null;
        who.Entries++;
        if (who.Own is null)
        {
            UnorderedEntries++;
            who.Outbox.SkipRequest(who.Told);
        }

        if (who is { HasHeard: true, Said: Member.NoClock, Told: Member.NoClock }
            && members.All(member => member.State != MemberState.Gone))
        {
            BreakUnstamped($"Client {who.Id} enters without having sent or received a \"clock\".");
        }

        if (other is not null)
        {
            Break(
                Rule.Exclusion, $"Two clients hold the lock: {who} and {other}.",
                who.Early ?? other.Early ?? _hints.Links);
        }

        Member? passed = members.FirstOrDefault(member =>
            member.State == MemberState.Waiting && member.Own is { } less && who.Own is { } own && less < own);
        if (passed is not null && !Breaches.ContainsKey(Rule.Exclusion))
        {
            Break(
                Rule.Order, $"{Capital(who)} enters before {passed}, an earlier pending request.",
                who.Early ?? _hints.Links);
        }

        if (who.Pays is { } pays)
        {
            Pay(who, pays);
        }
    }

    /// <summary>Counts an entry against every request that is still pending.</summary>
    /// <param name="oldestInFlight">The step that sent the oldest undelivered message; null if there is none.</param>
    public void Overtake(int step, int? oldestInFlight)
    {
        if (!level.Checks.HasFlag(Checks.Liveness))
        {
            return;
        }

        int bound = Wait.OvertakesPerClient * members.Count;
        foreach (Member member in members.Where(member => member.State == MemberState.Waiting))
        {
            member.Wait!.Overtake(step, oldestInFlight);
            if (member.Wait.FairOvertakes > bound && Breaches.Keys.All(rule => rule > Rule.Progress))
            {
                Starved = member;
                Break(
                    Rule.Progress,
                    $"{Capital(member)} starves: its request is overtaken {member.Wait.Overtakes.Count} times, "
                        + "although messages are delivered promptly.",
                    $"With {members.Count} clients, a request may be overtaken at most {bound} times. Serve requests "
                        + "in order of arrival or timestamp, and pass the lock on before taking it again.");
            }
        }
    }

    /// <summary>Finds the request among what a client sends at once, and checks the clocks.</summary>
    /// <param name="got">The message that it answers, if any.</param>
    public void Observe(EventKind kind, Member who, IReadOnlyList<Message> send, Sent? got)
    {
        if (send.Count == 0)
        {
            return;
        }

        Message[] request = who is { State: MemberState.Waiting, Own: null }
            ? TakeRequest(who, send, kind == EventKind.Want)
            : [];

        // A retransmission keeps its clock, and so does a queued message that a pure acknowledgment lets out.
        if (level.IsOrdered && level.Checks.HasFlag(Checks.Clock) && got?.Message is not { Clock: null }
            && send.Where(one => !who.Outbox.IsRetransmission(one)).Concat(request).Min(one => one.Clock)
                is { } lowest)
        {
            bool isRequest = request.Length > 0 && lowest == who.Own?.Clock;
            CheckAdvance(who, lowest, isRequest, isAnswer: got is not null);
        }

        who.Outbox.Record(send, request);
        who.Said = Math.Max(who.Said, send.Max(message => message.Clock) ?? Member.NoClock);
    }

    /// <summary>Nothing happens any more: whoever still waits waits for ever.</summary>
    public void End(Func<Member, Answer> askChain)
    {
        if (members.FirstOrDefault(member => member.State == MemberState.Waiting) is { } waiting)
        {
            string silence = level.HasLoss
                ? $"nothing was retransmitted for {Trial.MaxSilentTicks} ticks"
                : "no message is in flight";
            Break(
                Rule.Progress,
                $"{Capital(waiting)} waits forever: the lock is free and {silence}.",
                _hints.Blocked(waiting));
        }
        else if (level.HasLedger)
        {
            _lateTransfers.ForEach(late => AdoptClock(late.Index, askChain(late.Payer)));
            string right = _chain.ToJsonString();
            foreach (Member member in members)
            {
                Answer answer = askChain(member);
                if (answer.Fault is not null)
                {
                    Program(member, answer.Fault);
                }
                else if (answer.Chain != right)
                {
                    Break(
                        Rule.Chain,
                        $"Client {member.Id}'s chain differs from the bank's.\n"
                            + ChainDifference.Describe(member.Id, _chain, answer.Chain),
                        _hints.Chain);
                }
            }
        }
    }

    /// <summary>Messages never come to an end.</summary>
    /// <param name="isTimer">Whether timers keep them going, instead of other messages.</param>
    public void Endless(IReadOnlyList<Step> steps, bool isTimer)
    {
        if (isTimer && members.FirstOrDefault(member => member.State == MemberState.Waiting) is { } waiting)
        {
            Break(
                Rule.Progress, $"{Capital(waiting)} waits forever: the lock is free, and retransmissions do not help.",
                _hints.Blocked(waiting));
        }
        else
        {
            Break(
                Rule.Progress, $"Messages are still being sent after {steps.Count} steps, with no new requests.",
                _hints.Endless(steps, isTimer));
        }
    }

    /// <summary>Gives a pending request its timestamp, if these messages show it beyond doubt.</summary>
    /// <returns>The messages of the request.</returns>
    private Message[] TakeRequest(Member who, IReadOnlyList<Message> send, bool isWant)
    {
        // Ricart and Agrawala reuse a number that nobody has reached. And on idle, reliable links, a response that
        // only retransmitted would leave the request unsent for good.
        Message[] found = who.Outbox.FindRequest(
            send, isWant, isReusable: clock => clock > who.Told || (!level.HasLoss && network.Pending == 0));
        long[] clocks = [.. found.Select(message => message.Clock!.Value).Distinct()];
        long[] common = Array.FindAll(
            clocks, clock => found.GroupBy(one => one.To).All(link => link.Any(one => one.Clock == clock)));
        if (clocks.Length > 0 && common.Length == 0)
        {
            Break(
                Rule.Clock,
                $"Client {who.Id} sends one request with clocks {string.Join(" and ", clocks)}.",
                "A request is a single event: send the same clock to every client.");
        }
        else if (send.All(message => message.Clock is null) && send.Any(IsPlainlyRequest))
        {
            BreakUnstamped($"Client {who.Id} sends a request without \"clock\".");
        }

        if (clocks.Length == 0 || common.Length > 1)
        {
            return [];
        }

        Token own = new(common.FirstOrDefault(clocks[0]), who.Id);
        (who.Own, who.IsPrompt) = (own, isWant);
        who.Queue.Add(own);
        return Array.FindAll(found, message => message.Clock == own.Clock);

        // A client that has heard nothing has nothing to acknowledge.
        bool IsPlainlyRequest(Message message) => message.Kind.Equals("request", StringComparison.OrdinalIgnoreCase)
            || (isWant && !who.HasHeard && who.Outbox.IsNew(message));
    }

    private void BreakUnstamped(string text) => Break(
        level.Checks.HasFlag(Checks.Clock) ? Rule.Clock : Rule.Order, text, "Requests are ordered by their clocks.");

    // Textbooks differ on which events advance the clock. What matters is that it never decreases, and that a request
    // sorts after everything its sender has received.
    private void CheckAdvance(Member who, long clock, bool isRequest, bool isAnswer)
    {
        long highest = Math.Max(who.Said, who.Told);
        if (clock > highest)
        {
            return;
        }

        string text = $"Client {who.Id} sends clock {clock} after {(who.Told == highest ? "receiving" : "sending")} "
            + $"clock {highest}.";
        if (clock == highest && !(isRequest && clock == who.Told))
        {
            Remark ??= $"{text} This is harmless here, although Lamport's algorithm advances the clock on receiving "
                + "a message and before sending a request or a release.";
        }
        else if (!isAnswer || !hasSendQueue())
        {
            Break(Rule.Clock, text, "On receiving a message, set your clock to the larger of the two, plus one.");
        }
    }

    private void AdoptClock(int index, Answer payer)
    {
        if (JsonNode.Parse(payer.Chain ?? "null") is JsonArray chain
            && chain.ElementAtOrDefault(index) is JsonArray and [JsonValue value, ..]
            && value.TryGetValue(out long clock))
        {
            _chain[index]![0] = clock;
        }
    }

    private void Pay(Member who, DuePayment pays)
    {
        bool isEnough = _balances[who.Id] >= pays.Amount;
        _balances[who.Id] -= isEnough ? pays.Amount : 0;
        _balances[pays.To] += isEnough ? pays.Amount : 0;
        who.Status = isEnough ? "SUCCESS" : "ABORT";
        if (!who.IsPrompt)
        {
            _lateTransfers.Add((_chain.Count, who));
        }

        _chain.Add((JsonNode)new JsonArray(who.Own?.Clock ?? 0, who.Id, pays.To, pays.Amount, who.Status));
    }

    private static string Capital(Member who) => $"C{who.ToString()[1..]}";

    private void Break(Rule rule, string text, string? hint = null)
    {
        Checks needed = rule switch
        {
            Rule.Exclusion => Checks.Safety,
            Rule.Progress => Checks.Liveness,
            Rule.Order => Checks.Order,
            Rule.Clock => Checks.Clock,
            _ => default,
        };
        if (level.Checks.HasFlag(needed))
        {
            Breaches.TryAdd(rule, new Breach(rule, text, hint));
        }
    }
}
