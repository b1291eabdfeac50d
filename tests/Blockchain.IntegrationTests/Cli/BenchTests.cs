using System.Text.Json;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>`scripts/bench`, run small: what it counts and how it says it. How fast anything is, is not
/// asked.</summary>
public sealed class BenchTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);

    private static readonly string Checkout = Path.GetFullPath("../../../../..", AppContext.BaseDirectory);

    // Built with these tests, in a folder of its own.
    private static readonly string Program = Path.Combine(
        AppContext.BaseDirectory.Replace("IntegrationTests", "Benchmarks", StringComparison.Ordinal),
        "Blockchain.Benchmarks.dll");

    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task The_options_of_the_former_bench_subcommand_still_exist()
    {
        RunResult result = await RunAsync("--help");

        result.Output.Should().ContainAll(
            "--clients --seconds --rounds --peers --data --growth --blocks --pow --json --log-level".Split(' '));
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task Every_feature_does_its_job_and_is_timed()
    {
        RunResult result = await RunAsync("--features", "11", "--json", "--data", _data.Path);

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines.Should().HaveCountGreaterThan(70).And.AllSatisfy(line => line.Should().Contain("\"elapsed_s\":"));
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task One_object_on_one_line_has_ratios_counts_and_equal_chains()
    {
        RunResult result = await RunAsync(
            "--clients", "2", "--seconds", "20ms", "--rounds", "1", "--json", "--data", _data.Path);

        result.ExitCode.Should().Be(0, result.ToString());
        using JsonDocument document = JsonDocument.Parse(result.Lines.Should().ContainSingle().Which);
        JsonElement root = document.RootElement;
        Names(root).Should().Equal(
            "clients", "unbatched", "batched", "latency", "messagesPerSection", "writesPerSection",
            "commitsPerSection", "chainsEqual");
        Names(root.GetProperty("unbatched")).Should().Equal("tps", "s1", "ratio");
        Names(root.GetProperty("batched")).Should().Equal("tps", "s1000", "ratio");
        Names(root.GetProperty("latency")).Should().Equal("p50_us", "p99_us", "floor_us", "ratio");
        root.GetProperty("clients").GetInt32().Should().Be(2);
        root.GetProperty("chainsEqual").GetBoolean().Should().BeTrue();
        root.GetProperty("unbatched").GetProperty("tps").GetDouble().Should().BePositive();
        root.GetProperty("batched").GetProperty("ratio").GetDouble().Should().BePositive();

        // Three messages at most for the one other member, and one less when both are busy.
        root.GetProperty("messagesPerSection").GetDouble().Should().BeInRange(1.9, 3);
        root.GetProperty("commitsPerSection").GetDouble().Should().BeInRange(0, 1.1);
        Directory.GetFileSystemEntries(_data.Path, "blockchain-bench-*").Should().BeEmpty();
    }

    [Fact]
    public async Task Another_checkout_that_is_not_built_is_refused()
    {
        RunResult result = await RunAsync("--against", _data.Path);

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().StartWith($"blockchain: there is no built program in {_data.Path}. ");
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task Two_checkouts_are_compared_under_the_same_load()
    {
        RunResult result = await RunAsync(
            "--clients", "2", "--seconds", "20ms", "--rounds", "1", "--json", "--data", _data.Path,
            "--against", Checkout);

        result.ExitCode.Should().Be(0, result.ToString());
        using JsonDocument document = JsonDocument.Parse(result.Lines.Should().ContainSingle().Which);
        Names(document.RootElement).Should().Equal("clients", "unbatched", "batched");
        document.RootElement.GetProperty("unbatched").GetProperty("ratio").GetDouble().Should().BePositive();
        document.RootElement.GetProperty("batched").GetProperty("ratio").GetDouble().Should().BePositive();
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task Links_with_TLS_are_compared_with_plain_ones()
    {
        RunResult result = await RunAsync(
            "--clients", "2", "--seconds", "20ms", "--rounds", "1", "--data", _data.Path, "--tls");

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines[0].Should().MatchRegex("^2 clients, transfers per second +TLS +plain +ratio$");
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task A_stranger_with_2_000_connections_keeps_nobody_out_and_takes_little_memory()
    {
        RunResult result = await RunAsync("--stranger", "--rounds", "1", "--json", "--data", _data.Path);

        using JsonDocument document = JsonDocument.Parse(result.Lines.Should().ContainSingle().Which);
        document.RootElement.GetProperty("asked").GetDouble().Should().BePositive();
        document.RootElement.GetProperty("joinSeconds").GetDouble().Should().BePositive();
        document.RootElement.GetProperty("memoryBytes").GetInt64().Should().BeLessThan(400 << 20);
    }

    [Fact]
    public async Task Clients_that_share_a_process_under_load_all_become_members_linked_to_one_another()
    {
        await using ProcessRunner bank = ProcessRunner.Start(
            _data, "bank", "--json", "--with-parent", "--listen", "127.0.0.1:0", "--data", _data.Path);
        string announced = await bank.WaitForOutputAsync("address");
        using JsonDocument document = JsonDocument.Parse(announced);
        string address = document.RootElement.GetProperty("address").GetString()!;
        await using ProcessRunner load = Start(
            _data, "load", "--bank", address, "--data", _data.Path, "--names", "ann,ben,cay");

        await load.SendLineAsync("join");
        await load.WaitForOutputAsync("addresses");

        await Conditions.UntilAsync(
            async () =>
            {
                await load.SendLineAsync("members");
                return await load.WaitForOutputAsync("members") == "members 3";
            },
            "all three are members, each linked to the others",
            Patience);
    }

    [Fact]
    public async Task Joining_counts_what_a_new_client_and_a_report_download()
    {
        RunResult result = await RunAsync(
            "--join", "2000", "--parts", "terminal,report", "--peers", "none", "--rounds", "1", "--json",
            "--data", _data.Path);

        result.ExitCode.Should().Be(0, result.ToString());
        JsonElement figures = JsonElement.Parse(result.Lines[0]);
        Figure("ledger: signatures").Should().Be(533);
        Figure("terminal: traffic over the chain's size").Should().BeInRange(0.2, 0.9);
        Figure("report: traffic over the chain's size").Should().BeInRange(0.2, 0.9);

        double Figure(string name) => figures.GetProperty(name).GetProperty("2000").GetDouble();
    }

    [Fact]
    public async Task Lengths_of_ledgers_without_growth_are_refused()
    {
        RunResult result = await RunAsync("--blocks", "5000");

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().Be("blockchain: --blocks: lengths of ledgers are measured with --growth only");
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task Growth_gives_the_costs_of_a_block_in_ledgers_of_each_length_and_leaves_nothing_behind()
    {
        RunResult result = await RunAsync(
            "--growth", "--blocks", "2000,1000", "--rounds", "1", "--json", "--data", _data.Path);

        result.ExitCode.Should().Be(0, result.ToString());
        JsonElement[] rows = [.. result.Lines.Select(line => JsonDocument.Parse(line).RootElement)];
        rows.Select(row => row.GetProperty("blocks").GetInt32()).Should().Equal(1_000, 2_000);
        foreach (JsonElement row in rows)
        {
            Names(row).Should().Equal(
                "blocks", "insert_us", "client_bytes", "client_start_us", "bank_start_us", "verify_client_us",
                "verify_bank_us", "export_us", "statement_us");
            row.EnumerateObject().Should().OnlyContain(cost => cost.Value.GetDouble() > 0);
        }

        Directory.GetFileSystemEntries(_data.Path, "blockchain-bench-*").Should().BeEmpty();
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task The_miner_is_measured_on_every_path_beside_one_hash_after_another()
    {
        RunResult result = await RunAsync(
            "--pow", "--seconds", "50ms", "--rounds", "1", "--json");

        result.ExitCode.Should().Be(0, result.ToString());
        using JsonDocument document = JsonDocument.Parse(result.Lines.Should().ContainSingle().Which);
        Names(document.RootElement).Should().Equal("paths", "verified");
        JsonElement[] paths = [.. document.RootElement.GetProperty("paths").EnumerateArray()];
        paths.Should().NotBeEmpty();
        paths.Should().AllSatisfy(path =>
        {
            Names(path).Should().Equal("path", "at_once", "mhs", "peer_mhs", "ratio");
            path.GetProperty("mhs").GetDouble().Should().BePositive();
        });
        paths[0].GetProperty("path").GetString().Should().Be("scalar");
        document.RootElement.GetProperty("verified").GetBoolean().Should().BeTrue();
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task Each_kind_of_list_is_compared()
    {
        RunResult result = await RunAsync(
            "--list", "25", "--rounds", "1", "--json", "--data", _data.Path, "--against", Checkout);

        result.Lines.Select(line => JsonDocument.Parse(line).RootElement.GetProperty("command").GetString())
            .Should().Equal(["pay", "collect", .. Enumerable.Repeat("admin deposit", 3)], result.ToString());
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task Grading_is_compared_by_CPU_time_and_elapsed_time()
    {
        await using ProcessRunner bench = Start(
            _data, "--lab", "1", "--rounds", "1", "--json", "--data", _data.Path, "--against", Checkout);

        RunResult result = await bench.WaitForExitAsync(TimeSpan.FromMinutes(10));

        JsonElement[] rows = [.. result.Lines.Select(line => JsonElement.Parse(line))];
        rows.Select(row => row.GetProperty("figure").GetString())
            .Should().Equal(["CPU time", "elapsed time"], result.ToString());
        rows.Should().AllSatisfy(row => row.GetProperty("ratio").GetDouble().Should().BePositive()
            .And.Be(row.GetProperty("here_s").GetDouble() / row.GetProperty("there_s").GetDouble()));
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task The_treasurers_review_is_compared_with_the_command()
    {
        RunResult result = await RunAsync("--preview", "25", "--rounds", "1", "--json", "--data", _data.Path);

        using JsonDocument document = JsonDocument.Parse(result.Lines.Should().ContainSingle(result.ToString()).Which);
        Names(document.RootElement).Should().Equal("rows", "page_s", "command_s", "ratio");
        document.RootElement.EnumerateObject().Should().OnlyContain(figure => figure.Value.GetDouble() > 0);
    }

    [Theory]
    [InlineData("--clients", "1", "--clients '1': it is one or more numbers from 2 to 100, separated by commas")]
    [InlineData("--seconds", "0", "--seconds '0': the duration must be above 0")]
    [InlineData("--peers", "oracle", "--peers 'oracle': the only peer beside SQLite is postgres")]
    public async Task A_wrong_option_is_one_line(string option, string value, string expected)
    {
        RunResult result = await RunAsync(option, value);

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().Be($"blockchain: {expected}");
    }

    [Theory]
    [InlineData("--simulate 1", "--simulate: needs --class")]
    [InlineData("--class 3 --simulate 1 --peers postgres", "--simulate: needs --class, and cannot")]
    [InlineData("--class 3 --clients 5", "--clients: cannot be combined")]
    [InlineData("--class 3 --tls", "--tls: cannot be combined with --class")]
    [InlineData("--class 3 --tabs 2", "--class: cannot be combined with --tabs")]
    [InlineData("--class 256", "--class: at most 255")]
    public async Task Class_options_that_conflict_are_refused(string arguments, string expected)
    {
        RunResult result = await RunAsync(arguments.Split(' '));

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().StartWith($"blockchain: {expected}");
    }

    [Theory]
    [InlineData("--callers 8,256", "--callers '8,256': it is one or more numbers from 1 to 255")]
    [InlineData("--callers 8 --tls", "--tls: cannot be combined with --callers")]
    [InlineData("--quick --clients 5", "--clients: cannot be combined with --callers or --quick")]
    [InlineData("--quick --program missing", "--program 'missing': there is no such file")]
    public async Task Invalid_caller_options_are_refused(string arguments, string expected)
    {
        RunResult result = await RunAsync(arguments.Split(' '));

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().StartWith($"blockchain: {expected}");
    }

    [PostgresFact]
    public async Task Callers_are_compared_with_PostgreSQL_and_with_another_program()
    {
        string built = Path.Combine(Path.GetDirectoryName(Program)!, "blockchain.dll");

        RunResult result = await RunAsync(
            "--callers", "1,4", "--seconds", "20ms", "--rounds", "1", "--json", "--program", built, "--against", built);

        result.ExitCode.Should().Be(0, result.ToString());
        JsonElement[] rows = [.. result.Lines.Select(line => JsonElement.Parse(line))];
        rows.Select(row => row.GetProperty("callers").GetInt32()).Should().Equal(1, 4);
        Names(rows[1].GetProperty("here")).Should().Equal(
            "tps", "p50Ms", "p99Ms", "cpuMs", "switches", "generatorCpuMs");
        foreach (string figure in "tps p50Ms p99Ms cpuMs switches".Split(' '))
        {
            Of("overPostgres").Should().BePositive().And.Be(Of("here") / Of("postgres"));
            Of("overThere").Should().BePositive().And.Be(Of("here") / Of("there"));

            double Of(string side) => rows[1].GetProperty(side).GetProperty(figure).GetDouble();
        }
    }

    [PostgresFact]
    public async Task Callers_fail_on_a_refused_payment_and_on_a_wrong_balance()
    {
        (await RunWithDepositAsync("0.01")).Should().Match<RunResult>(
            result => result.ExitCode != 0 && result.Errors.Contains("a payment did not succeed"));
        (await RunWithDepositAsync("999999999")).Should().Match<RunResult>(
            result => result.ExitCode != 0 && result.Errors.Contains("the balances of this program do not match"));

        async Task<RunResult> RunWithDepositAsync(string deposit)
        {
            string wrapper = Path.Combine(_data.Path, $"deposit-{deposit}");
            Executable.Write(wrapper, $$"""
                #!/usr/bin/env bash
                exec dotnet '{{Path.GetDirectoryName(Program)}}/blockchain.dll' "${@/#1000000000/{{deposit}}}"
                """);

            return await RunAsync("--callers", "1", "--seconds", "20ms", "--rounds", "1", "--program", wrapper);
        }
    }

    [Fact]
    public async Task A_simulated_class_reports_who_paid()
    {
        RunResult result = await RunAsync("--class", "12", "--simulate", "2");

        result.ExitCode.Should().Be(0, result.ToString());
        result.Output.Should().StartWith("12 of 12 paid; ");
    }

    [SigstopFact(typeof(LongFactAttribute))]
    [Trait("Stage", "benchmarks")]
    public async Task A_class_is_compared_with_another_checkout_and_with_PostgreSQL()
    {
        RunResult result = await RunAsync(
            "--class", "3", "--seconds", "20ms", "--rounds", "1", "--json", "--against", Checkout,
            "--peers", "postgres");

        result.ExitCode.Should().Be(0, result.ToString());
        JsonElement root = JsonElement.Parse(result.Lines.Single());
        JsonElement[] bursts =
        [
            root.GetProperty("here").GetProperty("cold"), root.GetProperty("here").GetProperty("warm"),
            root.GetProperty("there").GetProperty("warm"), root.GetProperty("postgres"),
        ];
        bursts.Should().AllSatisfy(burst =>
        {
            double slowestMs = burst.GetProperty("p99Ms").GetDouble();
            burst.GetProperty("paid").GetInt32().Should().Be(3);
            burst.GetProperty("p50Ms").GetDouble().Should().BePositive().And.BeLessThanOrEqualTo(slowestMs);
            burst.GetProperty("tps").GetDouble().Should().BeApproximately(3_000 / slowestMs, 0.001);
        });
    }

    [LongFact]
    [Trait("Stage", "benchmarks")]
    public async Task A_miners_wallet_is_measured_on_two_chains()
    {
        RunResult result = await RunAsync("--wallet", "20", "--rounds", "1", "--json", "--data", _data.Path);

        result.Output.Should().ContainAll(
            ["balance_20_ms", "send_200_ms", "balance_ratio", "send_ratio"], result.ToString());
    }

    [Fact]
    public async Task A_length_out_of_range_is_one_line()
    {
        RunResult result = await RunAsync("--growth", "--blocks", "10");

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().Be(
            "blockchain: --blocks '10': it is one or more numbers from 1000 to 10000000, separated by commas");
    }

    internal static async Task<RunResult> RunAsync(TempFolder data, string[] arguments)
    {
        await using ProcessRunner bench = Start(data, arguments);
        bench.CloseInput();
        return await bench.WaitForExitAsync(Patience);
    }

    private Task<RunResult> RunAsync(params string[] arguments) => RunAsync(_data, arguments);

    private static ProcessRunner Start(TempFolder data, params string[] arguments) =>
        ProcessRunner.StartFile("dotnet", data, new Dictionary<string, string>(), [Program, .. arguments]);

    private static IEnumerable<string> Names(JsonElement element) =>
        element.EnumerateObject().Select(property => property.Name);
}
