using System.Diagnostics;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Tabs;
using Blockchain.Commands.Processes;
using Blockchain.Host;
using Microsoft.Playwright;

namespace Blockchain.Benchmarks.Joining;

/// <summary>Measures the parts of <c>--join</c> on one ledger, each at a new bank.</summary>
internal sealed class JoinRun(JoinLedger ledger, JoinFigures figures, int rounds, CancellationToken cancel)
{
    public const string Signatures = "signatures alone";
    public const string WebCryptoCpu = "WebCrypto, CPU s";
    public const string FirstPayment = "until it has paid, s";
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
        Stopwatch watch = Stopwatch.StartNew();
        await using ChildProcess report =
            bank.Contender.Program.Start("report", "report", address, "--format", "json", "--data", bank.Data);
        string json = await report.ReadAsync(PartTimeout, cancel);
        record("s", watch.Elapsed.TotalSeconds);
        record(TrafficRatio, (double)bank.Bytes / ledger.Bytes);
        if (JsonNode.Parse(json)?["accounts"]?.AsArray().Count != RealisticLedger.DefaultAccounts)
        {
            throw new CliException(ExitCode.Failed, "the report does not list every account.");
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
