namespace Blockchain.Benchmarks.Hall;

/// <summary>What a phase of the lecture took.</summary>
/// <param name="OwnCpu">Seconds in the benchmark's process, which runs the phones and the proxies.</param>
/// <param name="Bytes">TCP payload through the proxies, in both directions.</param>
internal sealed record HallUsage(double Seconds, double BankCpu, double OwnCpu, long Bytes)
{
    public static HallUsage operator -(HallUsage a, HallUsage b) =>
        new(a.Seconds - b.Seconds, a.BankCpu - b.BankCpu, a.OwnCpu - b.OwnCpu, a.Bytes - b.Bytes);
}

/// <summary>One student's entry, in seconds since the countdown's end.</summary>
/// <param name="Paid">When the phone showed the result.</param>
internal sealed record HallPayment(double Tapped, double Paid, bool HasSlept, bool IsTab);

/// <param name="Asking">Idling with a stage and an open question.</param>
/// <param name="Views">In how many views the students paid.</param>
/// <param name="Download">The bytes that one tab fetched before joining.</param>
/// <param name="MemoryBefore">The bank's resident bytes before anyone joined.</param>
internal sealed record HallResult(
    int Students, HallUsage Joining, HallUsage Idle, HallUsage Asking, HallUsage Race, HallPayment[] Payments,
    int Views, long Download, long MemoryBefore, long MemoryPeak)
{
    public double GrowthPerStudent => (double)(MemoryPeak - MemoryBefore) / Students;

    public (string Key, string Title, double Value)[] Figures =>
    [
        ("join_s", "All have joined, s", Joining.Seconds),
        ("last_awake_s", "Countdown's end until the last awake phone has paid, s", Awake.Max(each => each.Paid)),
        ("last_sleeper_s", "The same for the last sleeper, s", Sleepers.Max(each => each.Paid)),
        ("median_s", "Tap until paid, median of awake phones, s", Stats.Median(Awake.Select(Wait))),
        ("worst_s", "The same, worst, s", Awake.Max(Wait)),
        ("worst_tab_s", "The same, worst real tab, s", Payments.Where(each => each.IsTab).Max(Wait)),
        ("views", "Views with payments", Views),
        ("bank_join_cpu_s", "Bank's CPU time for joining, s", Joining.BankCpu),
        ("bank_race_cpu_s", "Bank's CPU time for the race, s", Race.BankCpu),
        ("bank_idle_cpu_percent", "Bank's CPU while idle, % of a core", 100 * Idle.BankCpu / Idle.Seconds),
        ("memory_before_mb", "Bank's memory before joining, MB", MemoryBefore / 1e6),
        ("memory_peak_mb", "Bank's peak memory, MB", MemoryPeak / 1e6),
        ("growth_mb", "Growth per student, MB", GrowthPerStudent / 1e6),
        ("download_mb", "Download per tab, MB", Download / 1e6),
        ("join_mb", "Traffic for joining, MB", Joining.Bytes / 1e6),
        ("race_mb", "Traffic for the race, MB", Race.Bytes / 1e6),
        ("idle_kb_per_s", "Traffic while idle, kB/s", Idle.Bytes / 1e3 / Idle.Seconds),
        ("asking_ratio", "The same with a stage and an open question, over that", AskingRatio),
        ("own_join_cpu_s", "Benchmark's CPU time for joining, s", Joining.OwnCpu),
        ("own_race_cpu_s", "Benchmark's CPU time for the race, s", Race.OwnCpu),
    ];

    public double AskingRatio => Asking.Bytes / Asking.Seconds / (Idle.Bytes / Idle.Seconds);

    private IEnumerable<HallPayment> Awake => Payments.Where(each => !each.HasSlept);

    private IEnumerable<HallPayment> Sleepers => Payments.Where(each => each.HasSlept);

    private static double Wait(HallPayment payment) => payment.Paid - payment.Tapped;
}
