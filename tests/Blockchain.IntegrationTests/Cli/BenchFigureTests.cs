using System.Text.Json;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Repeated runs and the etcd baseline of <c>scripts/bench</c>. No test asserts a speed.</summary>
public sealed class BenchFigureTests : IDisposable
{
    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task Repeated_runs_report_the_median_and_range_of_all_of_them()
    {
        RunResult result = await RunAsync("--signers", "1000", "--runs=3", "--rounds", "1", "--json");

        double[] times =
        [
            .. result.Errors.Split('\n').Where(line => line.StartsWith('{'))
                .Select(line => Number(JsonElement.Parse(line), "many_us")).Order(),
        ];
        times.Should().HaveCount(3, result.ToString());
        JsonElement row = JsonElement.Parse(result.Lines.Single(line => line.Contains("many_us")));
        times.Should().Equal(Number(row, "min"), Number(row, "median"), Number(row, "max"));
    }

    [Fact]
    public async Task Repeated_runs_report_a_usage_error_once()
    {
        RunResult result = await RunAsync("--runs", "3", "--pow", "--signers", "1000");

        (result.ExitCode, result.Errors).Should().Be((2, "blockchain: --pow: cannot be combined with --signers"));
    }

    [UnixFact]
    public async Task A_run_without_results_ends_all_runs_without_a_summary()
    {
        RunResult result = await RunAsync("--runs", "2", "--import", "3", "--program", "/usr/bin/false");

        result.ExitCode.Should().Be(1, result.ToString());
        result.Output.Should().BeEmpty();
        result.Errors.Should().Contain("run 1 of 2 exited with 1").And.NotContain("run 2 of 2");
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task Callers_are_compared_with_both_uses_of_etcd()
    {
        RunResult result = await RunAsync("--callers", "8", "--seconds", "50ms", "--rounds", "1", "--json");

        result.ExitCode.Should().Be(0, result.ToString());
        JsonElement row = JsonElement.Parse(result.Lines.Single());
        row.GetProperty("etcdVersion").GetString().Should().StartWith("3.", result.Errors);
        Rate("overEtcdLock").Should().BePositive().And.Be(Rate("here") / Rate("etcdLock"));
        Rate("overEtcdSwap").Should().BePositive().And.Be(Rate("here") / Rate("etcdSwap"));
        row.GetProperty("there").ValueKind.Should().Be(JsonValueKind.Null);

        double Rate(string side) => Number(row.GetProperty(side), "tps");
    }

    private static double Number(JsonElement json, string name) => json.GetProperty(name).GetDouble();

    private Task<RunResult> RunAsync(params string[] arguments) => BenchTests.RunAsync(_data, arguments);
}
