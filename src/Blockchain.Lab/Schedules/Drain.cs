namespace Blockchain.Lab.Schedules;

/// <summary>Delivers a schedule's messages reliably, and decides when they will never stop.</summary>
internal sealed class Drain(Trial trial)
{
    private const int MaxSteps = 1_000;
    private const int StepsPerMessage = 10;
    private const int PendingPerClient = 2_500;

    // Several timer periods even for a node that sends on every tick.
    private const int MaxTimerRounds = 4 * Trial.MaxSilentTicks;

    private int _stepLimit;
    private int _pendingLimit;
    private bool _isFlooded;

    /// <summary>Whether the steps or messages since <see cref="Renew"/> exceed those of any finite exchange.</summary>
    public bool IsOverdue => trial.Steps.Count > _stepLimit || trial.Network.Pending > _pendingLimit;

    private bool ChecksLiveness => trial.Level.Checks.HasFlag(Checks.Liveness);

    /// <summary>Restarts the count of steps, because there is a new cause for messages.</summary>
    /// <param name="queued">How many messages the nodes may still hold back.</param>
    public void Renew(int queued = 0)
    {
        int forGroup = MaxSteps * (trial.Count <= 3 ? 1 : trial.Count * trial.Count / 2);
        _pendingLimit = trial.Network.Pending + (PendingPerClient * trial.Count);
        _stepLimit = trial.Steps.Count + forGroup
            + (StepsPerMessage * (Math.Min(MaxSteps, trial.Network.Pending) + queued));
    }

    /// <summary>Delivers the selected messages, including those that they cause. Once that has not come to an end, all
    /// further messages are left to <see cref="Run"/>.</summary>
    public void Flush(Func<Sent, bool> isSelected)
    {
        Renew();
        for (int index = 0; index < trial.Network.All.Count && !_isFlooded; index++)
        {
            if (trial.Network.All[index] is { IsOpen: true } sent && isSelected(sent))
            {
                trial.Apply(sent.Delivery);
                _isFlooded = IsOverdue;
            }
        }
    }

    /// <summary>Delivers, releases the lock and fires timers until nothing happens or a rule is broken.</summary>
    /// <returns>False if it gave up first.</returns>
    public bool Run()
    {
        // A node may have queued a message on each tick of an outage.
        int queued = trial.Choices.Where(one => ChecksLiveness && one.Kind == EventKind.Tick).Sum(one => one.Ticks);
        Renew(queued);
        for (int rounds = 0; !trial.IsDone;)
        {
            if (IsOverdue || rounds > MaxTimerRounds + (queued / trial.Count))
            {
                return false;
            }

            if (trial.Possible(isEnding: true) is [var next, ..])
            {
                rounds = next.Kind == EventKind.Leave ? 0 : rounds;
                trial.Apply(next);
            }
            else if ((trial.IsAnyWaiting || ChecksLiveness) && trial.FireTimers())
            {
                rounds++;
                Renew(queued);
            }
            else
            {
                break;
            }
        }

        return true;
    }
}
