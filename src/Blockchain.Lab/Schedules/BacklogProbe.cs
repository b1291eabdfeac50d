namespace Blockchain.Lab.Schedules;

/// <summary>Compares two short outages to see how fast a node's backlog grows. Most nodes have none, but one that
/// repeats its request over a reliable transport queues messages all along, and may not show them.</summary>
/// <param name="StallTicks">The longest outage whose backlog the node can work off in reasonable time.</param>
/// <param name="Failure">The probe's schedule that broke a serious rule, if one did.</param>
internal sealed record BacklogProbe(int StallTicks, Trial? Failure = null)
{
    private const int Ticks = 256;
    private const int MaxMessagesPerPeer = 2_000;

    /// <summary>Measures a node.</summary>
    public static BacklogProbe Of(Search search)
    {
        Trial shorter = StallScenario.Run(search, StallScenario.LostRequests, search.MinClients, first: 1, Ticks);
        Trial longer = StallScenario.Run(search, StallScenario.LostRequests, search.MinClients, first: 1, 2 * Ticks);
        if (shorter.IsOver || longer.IsOver)
        {
            return new BacklogProbe(Stall.MaxTicks, shorter.IsOver ? shorter : longer);
        }

        int extra = Math.Max(1, (longer.Messages - shorter.Messages) / (search.MinClients - 1));
        return new BacklogProbe(Math.Clamp(Ticks * MaxMessagesPerPeer / extra, Ticks, Stall.MaxTicks));
    }
}
