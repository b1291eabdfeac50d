using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>Finds out what a node calls its requests, since the interface leaves the names of messages to it.</summary>
internal static class RequestLabel
{
    /// <summary>Lets two clients request the lock, in turn and then together. Violations are left to the search.
    /// </summary>
    /// <returns>One of the <see cref="Message.Labels"/> of the first message with a clock, usually the kind. Null if
    /// none identifies a timestamp, because other messages have it too, or a retransmission gets a new clock.</returns>
    public static string? Of(Nodes nodes, Level level, int clients)
    {
        Trial trial = new(nodes, level with { Checks = Checks.Liveness }, Search.Unlimited(clients));
        trial.Settle(isFinal: false);
        int greetings = trial.Network.All.Count;
        IEnumerable<Sent> stamped = trial.Network.All.Skip(greetings).Where(sent => sent.Message?.Clock is not null);

        trial.Apply(new Choice(EventKind.Want, clients));
        trial.Settle(isFinal: false);
        IReadOnlyList<string> labels = stamped.FirstOrDefault(sent => sent.From == clients)?.Message!.Labels ?? [];
        labels = [.. labels.Where(label => Timestamps(label, clients) == 1 && Timestamps(label, 1) == 0)];

        // An algorithm may keep its number or its permissions until another client has had the lock.
        trial.Apply(new Choice(EventKind.Want, 1));
        trial.Settle(isFinal: false);

        // The rival's request advances the clock between a request and its retransmission.
        trial.Apply(new Choice(EventKind.Want, clients));
        trial.Apply(new Choice(EventKind.Want, 1));
        trial.FireTimers();
        trial.Drain.Flush(sent => sent.To == clients);
        trial.FireTimers();
        return labels.FirstOrDefault(label => Timestamps(label, clients) == 2 && Timestamps(label, 1) is 1 or 2);

        int Timestamps(string label, int client) => stamped
            .Where(sent => sent.From == client && sent.Message!.Labels.Contains(label))
            .DistinctBy(sent => sent.Message!.Clock).Count();
    }
}
