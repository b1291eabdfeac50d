namespace Blockchain.Benchmarks.Hall;

/// <summary>What one student does in the race.</summary>
/// <param name="TapMs">How long after the countdown the student taps, if the phone is awake by then.</param>
/// <param name="Sleep">Null if the phone stays awake. It falls asleep before the tap if the offset is negative.</param>
internal sealed record HallScript(int TapMs, (int AfterTapMs, int DurationMs)? Sleep)
{
    private const int Seed = 1;
    private const int LatestTapMs = 2_000;

    // Longer than a lease, so the bank always gives up on a sleeping member.
    private const int ShortestSleepMs = 4_000;
    private const int LongestSleepMs = 8_000;

    /// <summary>Unix time, in which the lecturer announces a race.</summary>
    public static long NowMs => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

    /// <summary>The first tenth sleep, alternately before and after their tap.</summary>
    public static HallScript[] For(int students)
    {
        Random random = new(Seed);
        return [.. Enumerable.Range(0, students).Select(Draw)];

        HallScript Draw(int student)
        {
            // From 10 ms to 2 s on a log scale, to catch both a payment of a few round trips and one that queues.
            int offsetMs = (int)(10 * Math.Pow(200, random.NextDouble())) * (student % 2 == 0 ? 1 : -1);
            return new HallScript(
                random.Next(LatestTapMs),
                student < students / 10 ? (offsetMs, random.Next(ShortestSleepMs, LongestSleepMs)) : null);
        }
    }

    public static Task UntilAsync(long unixMs, CancellationToken cancel) =>
        Task.Delay((int)Math.Max(0, unixMs - NowMs), cancel);
}
