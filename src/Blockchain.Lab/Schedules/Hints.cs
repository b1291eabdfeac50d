using Blockchain.Core.Ledger;

namespace Blockchain.Lab.Schedules;

/// <summary>Explains a violation by what the clients had sent and received. No verdict depends on it.</summary>
internal sealed class Hints(Level level, IReadOnlyList<Member> members, Network network)
{
    private const int RecentSteps = 500;

    /// <summary>What to suspect when nothing else explains an early entry.</summary>
    public string? Links => level.IsOrdered || !level.Checks.HasFlag(Checks.Order) ? null
        : level.HasLoss ? "Messages can be reordered and duplicated at this level. Process each one once, in order, "
            + "and do not change a request's timestamp when you resend it."
        : "Messages can be reordered at this level. Add sequence numbers and process them in order.";

    /// <summary>What a chain must contain.</summary>
    public string Chain => "A transfer is [clock, client, to, amount, status], with its request's clock. Every client "
        + "lists everyone's transfers, in the order in which they entered"
        + (level.Checks.HasFlag(Checks.Order) ? ", which is by clock and then client." : ".");

    /// <summary>An earlier step that may have left a client's queue wrong, and so crashed it; null if there is none.
    /// </summary>
    public static string? Crash(Member who) => who.OutOfTurn is not var (release, head) ? null
        : $"The mistake may be in step {release.Arrival}: the release of client {release.From} arrived while {head} "
            + $"headed the queue of client {who.Id}. A release must remove its sender's request, and not the head.";

    /// <summary>What speaks against an entry; null if nothing does.</summary>
    public string? EarlyEntry(Member who, EventKind trigger)
    {
        string? rule = BrokenEntryRule(who);
        return trigger != EventKind.Tick
            ? rule
            : $"{rule} Client {who.Id} entered on a tick, but no amount of time shows that the lock is free.".Trim();
    }

    /// <summary>Why a client still waits.</summary>
    public string? Blocked(Member waiting) => level.IsOrdered || level.HasLoss
        ? NeverArrived() ?? Awaited(waiting)
        : $"{Awaited(waiting)} If the node discards early messages, buffer them instead: this level has no ticks on "
            .TrimStart() + "which to resend them.";

    /// <summary>Why messages do not stop.</summary>
    /// <param name="isTimer">Whether timers keep them going, instead of other messages.</param>
    public string? Endless(IEnumerable<Step> steps, bool isTimer)
    {
        if (steps.LastOrDefault(one => one.Out.Count > 0 && (one.Kind == EventKind.Tick) == isTimer) is not { } step)
        {
            return null;
        }

        if (!isTimer && LastFlood(steps.TakeLast(RecentSteps)) is { } flood)
        {
            return $"Client {flood.Client} answers one message with several that it has sent before, so they multiply. "
                + "Retransmit on ticks, and not on every message.";
        }

        Sent sent = step.Out[0];
        return isTimer
            ? $"Client {sent.From}'s timer still sends \"{sent.Name}\" to client {sent.To}, although nothing is lost "
                + "any more. The sender must learn that a message has arrived, even from a duplicate, and then stop."
            : $"Client {sent.From} answers \"{step.Got?.Name}\" with \"{sent.Name}\", and the exchange never ends. "
                + $"Its last message must need no answer{(level.HasLoss ? ", not even an acknowledgment" : null)}.";
    }

    private static string? UnstampedAnswer(Member who, Member other) =>
        who.Answers.GetValueOrDefault(other.Id) is { Clock: null } answer ? answer.Kind : null;

    // Lamport's rule 5. A message without a clock may be a permission, as in Ricart-Agrawala, so it is not blamed.
    private string? BrokenEntryRule(Member who)
    {
        if (who.Own is not { } own || !level.Checks.HasFlag(Checks.Order))
        {
            return null;
        }

        if (who.Queue.Min < own)
        {
            return $"Client {who.Id} entered although it had received {who.Queue.Min}, which precedes its own {own}.";
        }

        return WithoutLater(who, own).FirstOrDefault(other => UnstampedAnswer(who, other) is null) is { } silent
            ? $"Client {who.Id} entered without a message from client {silent.Id} that is later than {own}. "
                + "Until then, an earlier request may be in flight."
            : null;
    }

    // A retransmission keeps its kind and clock, but may change other fields.
    private Step? LastFlood(IEnumerable<Step> steps)
    {
        HashSet<Sent> originals =
        [
            .. network.All.DistinctBy(sent =>
                (sent.From, sent.To, sent.Message?.Clock is null ? sent.Message?.Fields : sent.Name)),
        ];
        return steps.LastOrDefault(step =>
            step.Got is not null && step.Out.Count(sent => !originals.Contains(sent)) > 1);
    }

    private string? Awaited(Member waiting)
    {
        if (members.All(other => other == waiting || other.State == MemberState.Gone))
        {
            return "All other clients have crashed and their requests are void, so it may enter at once.";
        }

        if (!level.Checks.HasFlag(Checks.Order))
        {
            return null; // The remaining hints assume a timestamp-based algorithm.
        }

        if (waiting.Own is not { } own)
        {
            return network.All.Any(sent => sent.From == waiting.Id && sent.Step >= waiting.Wait!.Requested)
                ? null
                : "It has sent no request.";
        }

        if (waiting.Queue.Min is var least && least < own)
        {
            return $"It has received request {least}, but no release from client {least.Client}. If your algorithm "
                + "defers replies instead of sending releases, check that every deferred reply is sent.";
        }

        if (WithoutLater(waiting, own).MinBy(other => UnstampedAnswer(waiting, other) is not null) is { } silent)
        {
            return UnstampedAnswer(waiting, silent) is { } kind
                ? $"Client {silent.Id} has answered \"{kind}\" without a clock. If that is its reply, check how "
                    + "replies are counted. If it only acknowledges receipt, the reply is still missing."
                : $"It has no message from client {silent.Id} that is later than {own}.";
        }

        return $"It has a later message from every live client and knows of no request before {own}: it may "
            + (level.IsOrdered ? "enter." : "enter. Is a message stuck in its buffer?");
    }

    private string? NeverArrived()
    {
        Sent? lost = network.All.GroupBy(sent => (sent.From, sent.To, sent.Name))
            .Where(copies => level.HasLoss && copies.All(sent => sent.IsLost))
            .Select(copies => copies.First())
            .MinBy(sent => sent.Message?.Clock is null);
        return lost is null
            ? null
            : $"Every copy of \"{lost.Name}\" from client {lost.From} to client {lost.To} was lost. If it is needed, "
                + "it must be sent again, however long the link was down: on a timer of at most "
                + $"{Trial.MaxSilentTicks} ticks, or in answer to a duplicate.";
    }

    private IEnumerable<Member> WithoutLater(Member who, Token own) =>
        members.Where(other => other != who && other.State != MemberState.Gone && !who.HasLaterFrom(other.Id, own));
}
