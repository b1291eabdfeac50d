using System.Globalization;

namespace Blockchain.Open.Tests.Node;

/// <summary>Reads what a node publishes for Prometheus.</summary>
internal static class MetricsPage
{
    /// <summary>The value of a sample; 0 when there is none.</summary>
    /// <param name="reason">Its label; null for the sample without one.</param>
    public static long Read(string page, string name, string? reason = null)
    {
        string? sample = page.Split('\n').FirstOrDefault(line =>
            line.StartsWith(name + "{", StringComparison.Ordinal)
            && (reason is null
                ? !line.Contains("reason=", StringComparison.Ordinal)
                : line.Contains($"reason=\"{reason}\"", StringComparison.Ordinal)));
        return sample is null
            ? 0
            : long.Parse(sample[(sample.IndexOf('}') + 1)..].Trim().Split(' ')[0], CultureInfo.InvariantCulture);
    }
}
