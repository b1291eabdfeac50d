namespace Blockchain.Lab.Schedules;

/// <summary>Finds out whether a node holds messages back until one with a clock arrives, as a send window with
/// piggybacked acknowledgments does. A queued message keeps its clock, which from outside looks like a clock that runs
/// backward.</summary>
internal static class SendQueueProbe
{
    private const int Seeds = 100;

    // A queue that all links share may fill only in a larger group.
    private const int GroupSizes = 4;

    /// <summary>Looks for a queued request. No other message shows when it was created.</summary>
    /// <param name="search">A search on FIFO links that does not check clocks.</param>
    public static bool Finds(Search search) => Enumerable.Range(1, Seeds)
        .Select(seed => search.Run((ulong)seed, Math.Min(Search.MaxClients, search.MinClients + (seed % GroupSizes))))
        .FirstOrDefault(trial => HasQueuedRequest(trial) || IsCostlyFailure(trial)) is { } last
        && HasQueuedRequest(last);

    // Such a node fails anyway, and a hundred of these runs would use up the time limit before it is told why.
    private static bool IsCostlyFailure(Trial trial) => trial.IsEndless || trial.Breaches.ContainsKey(Rule.Program);

    private static bool HasQueuedRequest(Trial trial) => trial.Network.All
        .Where(sent => sent.IsRequest)
        .DistinctBy(sent => (sent.From, sent.To, sent.Name))
        .Any(first => trial.Steps[first.Step - 1].Got?.Message?.Clock is not null);
}
