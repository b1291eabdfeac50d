using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>One snapshot: where each client recorded its state, and what it reported.</summary>
internal sealed class Cut(int id, Network network)
{
    /// <summary>The snapshot's id, from 1.</summary>
    public int Id => id;

    /// <summary>By client, the step that recorded its state, and its true balance after that step's input.</summary>
    public SortedDictionary<int, (int Step, int Balance)> Records { get; } = [];

    /// <summary>By client, what it reported.</summary>
    public Dictionary<int, Report> Reports { get; } = [];

    /// <summary>The money that is sent on one side of the cut and arrives on the other, in the order sent.</summary>
    public IEnumerable<Sent> Crossing => network.All.Where(sent =>
        sent.Amount is not null && Records.ContainsKey(sent.From) && Records.ContainsKey(sent.To)
        && IsAfter(sent.From, sent.Step) != IsAfter(sent.To, sent.Arrival ?? int.MaxValue));

    /// <summary>Whether a client has recorded its state before a step.</summary>
    public bool IsAfter(int client, int step) => Records.TryGetValue(client, out var record) && step > record.Step;

    /// <summary>What a client must report, once everyone has recorded a consistent cut.</summary>
    public Report Expected(int client) => new(id, Records[client].Balance, new SortedDictionary<int, long[]>(
        Crossing.Where(sent => sent.To == client).GroupBy(sent => sent.From, sent => (long)sent.Amount!.Value)
            .ToDictionary(channel => channel.Key, channel => channel.ToArray())));
}
