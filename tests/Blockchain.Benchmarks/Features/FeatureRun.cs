using System.Text.Json;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Benchmarks.Features;

/// <summary><c>scripts/bench --features</c>: the cost of each command and route, on ledgers of several sizes.</summary>
internal static class FeatureRun
{
    private static readonly JsonSerializerOptions Json =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public static Setting<int[]> Sizes { get; } = new(
        "--features", "Measure the CPU time and elapsed time of the bank ledger's commands and routes, on a new ledger "
            + "for each of these numbers of members.",
        "LIST", null, text => BenchCommand.ParseNumbers(text, 10, 5_000));

    /// <exception cref="CliException">A step did not do its job.</exception>
    public static async Task<int> RunAsync(string data, int[] sizes, bool asJson, CancellationToken cancel)
    {
        if (!OperatingSystem.IsLinux())
        {
            throw new CliException(ExitCode.Usage, "--features: needs Linux");
        }

        // The pages are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", data);
        List<StepCost> costs = [];
        foreach (int members in sizes.Distinct().Order())
        {
            Console.Error.WriteLine($"bench: {members} members");
            string folder = Directory.CreateDirectory(Path.Combine(data, $"{members}")).FullName;
            await using StepTimer timer = new(folder, members, cancel);
            await new FeatureSteps(timer, members).RunAsync();
            costs.AddRange(timer.Costs);
        }

        foreach (string line in asJson ? costs.Select(cost => JsonSerializer.Serialize(cost, Json)) : Table(costs))
        {
            Console.Out.WriteLine(line);
        }

        return ExitCode.Done;
    }

    private static IEnumerable<string> Table(List<StepCost> costs)
    {
        IEnumerable<string> headings =
            costs.Select(cost => cost.Members).Distinct().SelectMany(size => (string[])[$">{size}: CPU", ">elapsed"]);
        TextTable table = new(["seconds, by members", .. headings]);
        foreach (IGrouping<string, StepCost> step in costs.GroupBy(cost => cost.Step))
        {
            IEnumerable<double> seconds = step.SelectMany(cost => (double[])[cost.CpuS, cost.ElapsedS]);
            table.Add([step.Key, .. seconds.Select(each => $"{each:0.000}")]);
        }

        return table.Lines();
    }
}
