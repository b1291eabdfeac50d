using System.Globalization;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Benchmarks.Newcomers;

/// <summary>A member's payments during one phase.</summary>
internal sealed record PaymentTimes(int Payments, int Failed, double SlowestMs);

/// <summary>One program's result in <c>scripts/bench --newcomer</c>.</summary>
/// <param name="JoinSeconds">From the newcomer's start to its first payment, or until it gave up.</param>
/// <param name="ViewChangeMs">Null if the newcomer never paid.</param>
internal sealed record NewcomerResult(
    string Program, bool NewcomerPaid, double JoinSeconds, double Megabytes, PaymentTimes With, PaymentTimes Without,
    double? ViewChangeMs)
{
    // One slow flush decides the slowest payment, whereas waiting for a download takes seconds.
    private const double NoiseMs = 500;

    /// <summary>Why the run fails; null if it does not.</summary>
    public string? FindFailure()
    {
        if (!NewcomerPaid)
        {
            return "the newcomer did not get in and pay.";
        }

        if (With.Failed + Without.Failed > 0)
        {
            return "a payment of the member did not succeed.";
        }

        double delayMs = With.SlowestMs - Without.SlowestMs;
        return delayMs > ViewChangeMs + NoiseMs
            ? $"the newcomer delayed a payment by {Format(delayMs)} ms, more than a view change plus {NoiseMs} ms."
            : null;
    }

    public static IEnumerable<string> Lines(IEnumerable<NewcomerResult> results)
    {
        TextTable table = new(
            "program", ">slowest with, ms", ">without, ms", ">view change, ms", ">payments", ">failed",
            "newcomer paid", ">after, s", ">MB");
        foreach (NewcomerResult each in results)
        {
            table.Add(
                each.Program, Format(each.With.SlowestMs), Format(each.Without.SlowestMs), Format(each.ViewChangeMs),
                $"{each.With.Payments}", $"{each.With.Failed + each.Without.Failed}", each.NewcomerPaid ? "yes" : "no",
                Format(each.JoinSeconds), Format(each.Megabytes));
        }

        return table.Lines();
    }

    private static string Format(double? value) => value?.ToString("F1", CultureInfo.InvariantCulture) ?? "-";
}
