using System.Diagnostics;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Tabs;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Joining;

/// <summary>Measures the parts of <c>--join</c> on one ledger, each at a new bank.</summary>
internal sealed class JoinRun(JoinLedger ledger, JoinFigures figures, int rounds, CancellationToken cancel)
{
    public const string Signatures = "signatures alone";
    public const string WebCryptoCpu = "WebCrypto, CPU s";
    public const string FirstPayment = "until it has paid, s";
    public const string ReconcileRatio = "reconcile's time over it";
    public const string TrafficRatio = "traffic over the chain's size";

    private static readonly TimeSpan PartTimeout = TimeSpan.FromMinutes(45);

    /// <summary>If a measurement fails, the others still report.</summary>
    public async Task MeasureAsync(string part, IEnumerable<Contender> contenders)
    {
        figures.Add("ledger", "MB", ledger.Blocks, ledger.Bytes / 1e6);
        figures.Add("ledger", "signatures", ledger.Blocks, ledger.Signatures);
        foreach (Contender contender in contenders)
        {
            string name = contender.NameOf(part);
            Console.Error.WriteLine($"bench: measuring {name} at {ledger.Blocks} blocks");
            await using JoinBank bank = new(contender, ledger.Copy(), cancel);
            try
            {
                await MeasureAsync(part, bank, (figure, value) => figures.Add(name, figure, ledger.Blocks, value))
                    .WaitAsync(PartTimeout, cancel);
            }
            catch (Exception fault) when (
                fault is PlaywrightException or TimeoutException or CliException or HttpRequestException)
            {
                cancel.ThrowIfCancellationRequested();
                Console.Error.WriteLine($"bench: {name} failed: {fault.Message}");
                figures.Targets.Fail($"{name} at {ledger.Blocks} blocks");
            }
        }
    }

    private Task MeasureAsync(string part, JoinBank bank, Action<string, double> record) => part switch
    {
        JoinCommand.Terminal => JoinInTerminalAsync(bank, record),
        JoinCommand.Report => ReportAsync(bank, record),
        _ => VisitAsync(bank, isSecure: part == JoinCommand.Tab, record),
    };

    private async Task JoinInTerminalAsync(JoinBank bank, Action<string, double> record)
    {
        string address = await bank.StartAsync();
        if (!bank.Contender.IsRelease)
        {
            figures.Add(Signatures, "native, CPU s", ledger.Blocks, SignatureCost.MeasureNative(ledger.Signatures));
        }

        await using ClassNetwork network = new(bank.Contender.Program, bank.Data);
        Stopwatch watch = Stopwatch.StartNew();
        await network.AddAsync(1, address, [], cancel);
        if (!await network.PayAsync(0, cancel, JoinLedger.Payee))
        {
            throw new CliException(ExitCode.Failed, "the new client's payment did not succeed.");
        }

        record(FirstPayment, watch.Elapsed.TotalSeconds);
        record(TrafficRatio, (double)bank.Bytes / ledger.Bytes);
        using Process client = Process.GetProcessById(network.Processes[0].Id);
        record("CPU s", client.TotalProcessorTime.TotalSeconds);
        record("peak MB", client.PeakWorkingSet64 / 1e6);
    }

    private async Task ReportAsync(JoinBank bank, Action<string, double> record)
    {
        string address = await bank.StartAsync();
        record("s", await TimeReportAsync());
        record(TrafficRatio, (double)bank.Bytes / ledger.Bytes);
        if (bank.Contender.IsRelease)
        {
            return;
        }

        List<(double, double)> times = [];
        while (times.Count < rounds)
        {
            // A difference is the slower case.
            double own = await TimeAsync(json => (bool?)json["equal"] == false, "reconcile", address, "1", "--json");
            times.Add((own, await TimeReportAsync()));
        }

        record(ReconcileRatio, Compared.Of(times).Ratio);

        Task<double> TimeReportAsync() => TimeAsync(
            json => json["accounts"]?.AsArray().Count == RealisticLedger.DefaultAccounts,
            "report", address, "--format", "json");

        async Task<double> TimeAsync(Func<JsonNode, bool> isRight, params string[] words)
        {
            Stopwatch watch = Stopwatch.StartNew();
            await using ChildProcess run = bank.Contender.Program.Start(words[0], [.. words, "--data", bank.Data]);
            return isRight(JsonNode.Parse(await run.ReadAsync(PartTimeout, cancel))!)
                ? watch.Elapsed.TotalSeconds
                : throw new CliException(ExitCode.Failed, $"the result of {words[0]} is wrong.");
        }
    }

    private async Task VisitAsync(JoinBank bank, bool isSecure, Action<string, double> record)
    {
        Browsers.FindChromium("--join");
        using IPlaywright playwright = await Playwright.CreateAsync();
        Uri link = await bank.StartForTabsAsync(isSecure ? "127.0.0.1" : TabBrowser.PlainHost);
        if (isSecure && !bank.Contender.IsRelease)
        {
            await using TabBrowser blank = await TabBrowser.LaunchAsync(playwright, bank.Data, "blank");
            double seconds = await SignatureCost.MeasureWebCryptoAsync(blank, bank.Data, ledger.Signatures);
            figures.Add(Signatures, WebCryptoCpu, ledger.Blocks, seconds);
        }

        TabVisits visits = new(playwright, bank, link, record);
        await visits.MeasureFirstAsync();
        await visits.MeasureReturnsAsync(rounds);
    }
}
