using static Blockchain.Benchmarks.Joining.JoinCommand;

namespace Blockchain.Benchmarks.Joining;

/// <summary>The targets of <c>--join</c>. Each is checked if the run has measured its figures.</summary>
internal static class JoinTargets
{
    private const int Young = 2_000;
    private const int Middle = 20_000;
    private const int Old = 300_000;
    private const string ReleaseTab = Contender.ReleasePrefix + Tab;

    public static void Check(JoinFigures figures, int[] lengths)
    {
        AtMost(18, "first_visit_cpu", Middle, "first visit: CPU over WebCrypto's", CpuRatio(Middle));
        AtMost(5.5, "first_visit_cpu", Old, "first visit: CPU over WebCrypto's", CpuRatio(Old));
        AtMost(680, "first_visit_mb", Old, "first visit: peak MB", figures.Find(Tab, TabVisits.FirstMemory, Old));
        AtMost(
            2.5, "return_ready", Old, $"return until it can pay, over that at {Young}",
            figures.Find(Tab, TabVisits.ReturnReady, Old) / figures.Find(Tab, TabVisits.ReturnReady, Young));
        foreach (int blocks in lengths)
        {
            AtMost(
                2, "return_balance", blocks, $"return until a balance shows, over the last release's at {Young}",
                figures.Find(Tab, TabVisits.ReturnBalance, blocks)
                    / figures.Find(ReleaseTab, TabVisits.ReturnBalance, Young));
            AtMost(
                0.25, "return_form", blocks, "return until the form is usable, over until it can pay",
                figures.Find(Tab, TabVisits.ReturnForm, blocks) / figures.Find(Tab, TabVisits.ReturnReady, blocks));
        }

        // In a shorter ledger, the fixed traffic weighs too much, and there is only one page to show progress for.
        foreach (int blocks in lengths.Where(blocks => blocks >= Middle))
        {
            AtMost(
                0.6, "terminal_traffic", blocks, "terminal: traffic over the chain's size",
                figures.Find(Terminal, JoinRun.TrafficRatio, blocks));
            double steps = figures.Find(Tab, TabVisits.FirstSteps, blocks);
            Add("progress_steps", blocks, "first visit: steps of progress", steps, "at least 2", steps >= 2);
        }

        AtMost(
            1.5, "terminal_time", Old, "terminal: time over the last release's",
            figures.Find(Terminal, JoinRun.FirstPayment, Old)
                / figures.Find(Contender.ReleasePrefix + Terminal, JoinRun.FirstPayment, Old));
        AtMost(
            1.5, "reconcile", Old, "reconcile: time over report's", figures.Find(Report, JoinRun.ReconcileRatio, Old));

        double CpuRatio(int blocks) => figures.Find(Tab, TabVisits.FirstCpu, blocks)
            / figures.Find(JoinRun.Signatures, JoinRun.WebCryptoCpu, blocks);

        void AtMost(double limit, string key, int blocks, string title, double value) =>
            Add(key, blocks, title, value, FormattableString.Invariant($"at most {limit}"), value <= limit);

        void Add(string key, int blocks, string title, double value, string target, bool isMet)
        {
            if (!double.IsNaN(value))
            {
                figures.Targets.Add($"{key}_{blocks}", $"{blocks} blocks, {title}", value, target, isMet);
            }
        }
    }
}
