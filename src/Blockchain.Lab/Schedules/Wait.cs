namespace Blockchain.Lab.Schedules;

/// <summary>Counts how often other clients enter while one request is pending.</summary>
/// <param name="requested">The number of the step that made the request.</param>
internal sealed class Wait(int requested)
{
    /// <summary>A request starves when it is overtaken more than this many times the number of clients.</summary>
    public const int OvertakesPerClient = 10;

    private int _counted = requested;

    /// <summary>The number of the step that made the request.</summary>
    public int Requested { get; } = requested;

    /// <summary>The numbers of the steps in which another client entered.</summary>
    public List<int> Overtakes { get; } = [];

    /// <summary>The overtakes that a slow link cannot explain.</summary>
    public int FairOvertakes { get; private set; }

    /// <summary>Records another client's entry. Any algorithm can be overtaken while a message is delayed, so the entry
    /// is fair only if everything sent up to the previous fair one, or up to the request, has arrived.</summary>
    /// <param name="oldestInFlight">The step that sent the oldest undelivered message; null if there is none.</param>
    public void Overtake(int step, int? oldestInFlight)
    {
        Overtakes.Add(step);
        if (oldestInFlight is null || oldestInFlight > _counted)
        {
            _counted = step;
            FairOvertakes++;
        }
    }
}
