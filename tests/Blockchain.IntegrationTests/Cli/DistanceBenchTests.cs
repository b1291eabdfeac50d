using System.Text.Json;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary><c>scripts/bench --distance</c> with two followers, and <c>--newcomer</c>. Latencies are checked only
/// against lower bounds.</summary>
public sealed class DistanceBenchTests : IDisposable
{
    private static readonly string Folder =
        AppContext.BaseDirectory.Replace("IntegrationTests", "Benchmarks", StringComparison.Ordinal);

    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Theory]
    [InlineData("--distance 1ms --peers none", "--distance '1ms': the round-trip time must be from 10ms to 1s")]
    [InlineData("--distance 100ms --peers none --tls", "--tls: cannot be combined with --distance")]
    [InlineData("--distance 100ms --peers none --rounds 2", "--distance: cannot take --clients, --seconds, --rounds")]
    [InlineData("--distance 100ms", "--distance: needs --against, --peers, or scripts/bench")]
    [InlineData("--bursts 5", "--bursts: needs --distance")]
    [InlineData("--newcomer 1000 --tls", "--tls: cannot be combined with --newcomer")]
    public async Task Invalid_options_are_refused(string arguments, string expected)
    {
        RunResult result = await RunAsync(arguments.Split(' '));

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().StartWith($"blockchain: {expected}");
    }

    [SigstopFact(typeof(LongFactAttribute))]
    [Trait("Stage", "benchmarks")]
    public async Task Every_case_of_every_system_passes_through_the_delay()
    {
        RunResult result = await RunAsync(
            "--distance", "200ms", "--class", "2", "--bursts", "2", "--peers", "postgres", "--json");

        result.ExitCode.Should().Be(0, result.ToString());
        JsonElement root = JsonElement.Parse(result.Lines.Single());
        foreach ((string system, double least) in new[] { ("here", 1), ("postgresLock", 2), ("postgresProcedure", 1) })
        {
            JsonElement found = root.GetProperty(system);
            JsonElement[] cases =
            [
                .. found.EnumerateObject().Where(each => each.Name != "bursts").Select(each => each.Value),
                .. found.GetProperty("bursts").EnumerateArray(),
            ];
            cases.Should().HaveCount(6 + 2).And.AllSatisfy(each =>
            {
                each.GetProperty("median").GetDouble().Should().BeGreaterThanOrEqualTo(least);
                each.GetProperty("kbPerPayment").GetDouble().Should().BePositive();
            });
        }

        root.GetProperty("here").GetProperty("alone").GetProperty("views").GetInt32().Should().BePositive();
        root.GetProperty("postgresLock").GetProperty("allAtOnce").GetProperty("worst").GetDouble()
            .Should().BeGreaterThan(2.5, "the second caller waits for the lock");
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task A_newcomer_downloads_through_the_slow_link_and_pays()
    {
        RunResult result = await RunAsync("--newcomer", "2000", "--json");

        result.Lines.Should().ContainSingle(result.ToString());
        JsonElement here = JsonElement.Parse(result.Lines[0])[0];
        here.GetProperty("newcomerPaid").GetBoolean().Should().BeTrue();
        here.GetProperty("with").GetProperty("failed").GetInt32().Should().Be(0);
        here.GetProperty("viewChangeMs").GetDouble().Should().BePositive();
        (here.GetProperty("megabytes").GetDouble() * 8_000 / here.GetProperty("joinSeconds").GetDouble())
            .Should().BePositive().And.BeLessThan(550, "the link carries 500 kbit/s");
    }

    [SigstopFact(typeof(LongFactAttribute))]
    [Trait("Stage", "benchmarks")]
    public async Task A_refused_payment_fails_the_run()
    {
        string wrapper = Path.Combine(_data.Path, "without-deposit");
        Executable.Write(wrapper, $$"""
            #!/usr/bin/env bash
            exec dotnet '{{Folder}}/blockchain.dll' "${@/#1000/0}"
            """);

        RunResult result =
            await RunAsync("--distance", "10ms", "--class", "2", "--peers", "none", "--program", wrapper);

        result.ExitCode.Should().Be(1, result.ToString());
        result.Errors.Should().Contain("a payment did not succeed");
    }

    private async Task<RunResult> RunAsync(params string[] arguments)
    {
        await using ProcessRunner bench = ProcessRunner.StartFile(
            "dotnet", _data, new Dictionary<string, string>(),
            [Path.Combine(Folder, "Blockchain.Benchmarks.dll"), .. arguments]);
        bench.CloseInput();
        return await bench.WaitForExitAsync(TimeSpan.FromMinutes(3));
    }
}
