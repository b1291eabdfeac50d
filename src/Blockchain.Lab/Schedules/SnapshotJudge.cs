using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>Checks snapshots against what really happened (Chandy and Lamport 1985). The steps that record define the
/// cut, so it need not recognize markers. Reports are checked at the end, when the whole cut can be shown.</summary>
internal sealed class SnapshotJudge(Branches branches, Network network, IDictionary<Rule, Breach> breaches)
{
    private const string FirstMarker = "A client records when it gets \"snapshot\" or the first marker with that id, "
        + "and in the same step sends a marker on every link in \"out\".";

    /// <summary>The snapshot that broke a rule, if one did.</summary>
    public Cut? Broken { get; private set; }

    private IEnumerable<int> Clients => Enumerable.Range(1, branches.Links.Outgoing.Length);

    /// <summary>Takes a client's response.</summary>
    /// <returns>What it has recorded and reported, in words.</returns>
    public IReadOnlyList<string> Observe(int client, Answer answer, int step)
    {
        if (answer.Send.FirstOrDefault(message => !branches.Links.Has(client, message.To)) is { } stray)
        {
            Break(
                Rule.Program, null, $"Client {client} sends to client {stray.To}, but has no link to it.",
                $"Links run one way. Send only to the clients in \"out\", which here is "
                    + $"[{string.Join(',', branches.Links.Out(client))}]; \"in\" lists those that can send to you.");
        }

        List<string> words = [];
        if (answer.Record is { } id)
        {
            words.Add($"RECORDS {branches.CashOf(client)} for snapshot {id}");
            Record(client, id, step);
        }

        if (answer.Report is { } report)
        {
            words.Add($"REPORTS {report.Id}: {report}");
            Report(client, report);
        }

        return words;
    }

    /// <summary>Every message has arrived, so every snapshot must be complete and right.</summary>
    public void End()
    {
        foreach (Cut cut in branches.Cuts)
        {
            _ = IsRecorded(cut) && IsConsistent(cut) && IsReported(cut) && HasBalances(cut) && HasChannels(cut);
        }
    }

    /// <summary>Messages never come to an end.</summary>
    public void Endless(int steps) => Break(
        Rule.Progress, null, $"Messages are still being sent after {steps} steps, with no new snapshots.",
        "Send markers once for each snapshot, when you record, and not in response to every marker.");

    private Cut? Find(long id) => branches.Cuts.Find(cut => cut.Id == id);

    private void Record(int client, long id, int step)
    {
        if (Find(id) is not { } cut)
        {
            Break(Rule.Cut, null, $"Client {client} records snapshot {id}, which nobody has started.", FirstMarker);
        }
        else if (!cut.Records.TryAdd(client, (step, branches.CashOf(client))))
        {
            Break(
                Rule.Progress, cut, $"Client {client} records snapshot {id} twice.",
                $"It did so in step {cut.Records[client].Step}. Remember each id that you have recorded: "
                    + "a later marker only closes its channel.");
        }
    }

    private void Report(int client, Report report)
    {
        Cut? cut = Find(report.Id);
        if (cut?.Records.ContainsKey(client) != true)
        {
            Break(
                Rule.Progress, cut, $"Client {client} reports snapshot {report.Id} without having recorded it.",
                $"Respond with \"record\":{report.Id} in the step in which you save your balance.");
        }
        else if (!cut.Reports.TryAdd(client, report))
        {
            Break(
                Rule.Progress, cut, $"Client {client} reports snapshot {report.Id} twice.",
                "Report once, when a marker has arrived on every link in \"in\".");
        }
    }

    private bool IsRecorded(Cut cut) =>
        Clients.FirstOrDefault(one => !cut.Records.ContainsKey(one)) is not (> 0 and var client)
        || Break(
            Rule.Progress, cut, $"Client {client} never records snapshot {cut.Id}, and no message is in flight.",
            FirstMarker);

    private bool IsConsistent(Cut cut) =>
        cut.Crossing.FirstOrDefault(one => cut.IsAfter(one.From, one.Step)) is not { } sent
        || Break(
            Rule.Cut, cut,
            $"The cut of snapshot {cut.Id} is inconsistent: both client {sent.From} and client {sent.To} count "
                + $"the same {sent.Name}.",
            $"{Journey(cut, sent)} A marker must precede any later money on its link, and its recipient must record "
                + "at once.");

    private bool IsReported(Cut cut) =>
        Clients.FirstOrDefault(one => !cut.Reports.ContainsKey(one)) is not (> 0 and var client)
        || Break(
            Rule.Progress, cut, $"Client {client} never reports snapshot {cut.Id}, and no message is in flight.",
            SilentSender(cut, client) is > 0 and var from
                ? $"Client {from} has sent it no message since recording. {FirstMarker}"
                : $"Report when a marker with that id has arrived on every link in \"in\", which here is "
                    + $"[{string.Join(',', branches.Links.In(client))}]. The marker that makes you record counts, "
                    + "too.");

    private int SilentSender(Cut cut, int to) => branches.Links.In(to).FirstOrDefault(from => !network.All.Any(sent =>
        (sent.From, sent.To) == (from, to) && sent.Amount is null && sent.Step >= cut.Records[from].Step));

    private bool HasBalances(Cut cut) =>
        cut.Records.All(record => record.Value.Balance == cut.Reports[record.Key].Balance
        || Break(
            Rule.Balance, cut,
            $"Client {record.Key} reports a balance of {cut.Reports[record.Key].Balance} for snapshot {cut.Id}, but "
                + $"had {record.Value.Balance} when it recorded.\n{Table(cut)}",
            "Update your balance on every \"paid\" and \"money\", also while you record a channel. Report the "
                + "balance that you had when you recorded this id."));

    private bool HasChannels(Cut cut) => Clients.All(to =>
    {
        Report expected = cut.Expected(to);
        return Clients.All(from => expected.From(from).SequenceEqual(cut.Reports[to].From(from))
            || Break(
                Rule.Channel, cut,
                $"Client {to} reports the wrong money in flight from client {from} for snapshot {cut.Id}.\n"
                    + Table(cut),
                $"{ChannelMistake(cut, from, to)} A channel lists the money that arrives on it after you record and "
                    .TrimStart() + "before its marker, in order. Each snapshot has its own channels."));
    });

    private string? ChannelMistake(Cut cut, int from, int to)
    {
        List<long> extra = [.. cut.Reports[to].From(from)];
        Sent[] crossing = [.. cut.Crossing.Where(sent => (sent.From, sent.To) == (from, to))];
        Sent? culprit = crossing.FirstOrDefault(sent => !extra.Remove(sent.Amount!.Value))
            ?? network.All.Except(crossing).LastOrDefault(sent =>
                (sent.From, sent.To) == (from, to) && sent.Amount is { } amount && extra.Contains(amount));
        return culprit is null ? null : Journey(cut, culprit);
    }

    private static string Journey(Cut cut, Sent sent) =>
        $"Client {sent.From} paid {sent.Name} in step {sent.Step}, {Side(cut, sent.From, sent.Step)} it recorded, and "
        + $"client {sent.To} received it in step {sent.Arrival}, {Side(cut, sent.To, sent.Arrival)} it recorded.";

    private static string Side(Cut cut, int client, int? step) =>
        cut.IsAfter(client, step ?? int.MaxValue) ? "after" : "before";

    private string Table(Cut cut)
    {
        (string Client, string Expected, string Reported)[] rows =
        [
            (string.Empty, "at the cut", "reported"),
            .. Clients.Select(client => ($"client {client}", $"{cut.Expected(client)}", $"{cut.Reports[client]}")),
        ];
        int width = rows.Max(row => row.Expected.Length);
        return string.Join('\n', rows.Select((row, place) => $"    {row.Client,-10} {row.Expected.PadRight(width)}   "
            + row.Reported + (place > 0 && row.Expected != row.Reported ? "   (wrong)" : null)));
    }

    /// <returns>False, for the check that has failed.</returns>
    private bool Break(Rule rule, Cut? cut, string text, string hint)
    {
        if (breaches.Count == 0)
        {
            Broken = cut;
            breaches[rule] = new Breach(rule, text, hint);
        }

        return false;
    }
}
