using System.Globalization;
using System.Text.Json;

namespace Blockchain.Benchmarks.Tabs;

/// <summary>The CPU time of a browser's processes at one moment. A renderer runs a page, its workers and WebCrypto.
/// </summary>
internal sealed class BrowserUsage(JsonElement processInfo)
{
    private readonly Dictionary<int, (bool IsRenderer, double Seconds)> _processes = processInfo.EnumerateArray()
        .ToDictionary(
            each => each.GetProperty("id").GetInt32(),
            each => (each.GetProperty("type").ValueEquals("renderer"), each.GetProperty("cpuTime").GetDouble()));

    private IEnumerable<int> Renderers => _processes.Keys.Where(id => _processes[id].IsRenderer);

    public double SecondsSince(BrowserUsage before) => SecondsSince(before, _processes.Keys);

    public double RendererSecondsSince(BrowserUsage before) => SecondsSince(before, Renderers);

    /// <summary>The highest resident memory that one of the renderers has had so far. It needs Linux.</summary>
    public double ReadPeakRendererBytes() => Renderers.SelectMany(id => File.ReadLines($"/proc/{id}/status"))
        .Where(line => line.StartsWith("VmHWM:", StringComparison.Ordinal))
        .Max(line => 1024 * double.Parse(line["VmHWM:".Length..^"kB".Length], CultureInfo.InvariantCulture));

    private double SecondsSince(BrowserUsage before, IEnumerable<int> ids) =>
        ids.Sum(id => _processes[id].Seconds - before._processes.GetValueOrDefault(id).Seconds);
}
