using System.Diagnostics;
using Blockchain.Bank;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

public sealed class BlockedTraceTests
{
    [UnixFact]
    public async Task A_client_whose_trace_is_unread_answers_its_peers_and_stops_on_a_signal()
    {
        // Three lines each, which together overflow a pipe of 64 KiB.
        const int Transfers = 400;
        using TempFolder data = new();
        await using BankHost bank = BankHost.Build(new() { DataDirectory = data.Path, Listen = "127.0.0.1:0" });
        await bank.StartAsync(default);
        string[] client = ["client", "--bank", bank.Address.Authority, "--json", "--name"];
        string script = string.Join(';', Enumerable.Repeat("t ann 0.01", Transfers));
        string[] command = [.. TestedProgram.Command, .. client, "ann", "--trace", "--stay"];
        ProcessStartInfo start = new(command[0], command[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        ProcessRunner.Prepare(start, data);
        using Process ann = Process.Start(start)!;
        try
        {
            await ann.StandardOutput.ReadLineAsync().WaitAsync(ProcessRunner.Patience);
            (await ann.StandardOutput.ReadLineAsync().WaitAsync(ProcessRunner.Patience)).Should().Contain("view");
            await using ProcessRunner bob = ProcessRunner.Start(data, [.. client, "bob", "-c", script]);
            for (int i = 0; i < Transfers; i++)
            {
                await bob.WaitForOutputAsync("SUCCESS");
            }

            await bob.WaitForExitAsync();
            (await bank.Service.ReadAsync(process => process.Ledger.IsMember(1), default)).Should().BeTrue();
            UnixSignals.Send(ann.Id, UnixSignal.Terminate);
            await ann.WaitForExitAsync().WaitAsync(ProcessRunner.Patience);
            ann.ExitCode.Should().Be(0);
        }
        finally
        {
            ann.Kill();
            await ann.WaitForExitAsync();
        }
    }
}
