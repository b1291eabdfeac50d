using System.Diagnostics;
using Blockchain.Bank;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

public sealed class BlockedTraceTests
{
    [Fact]
    public async Task A_script_keeps_paying_while_nobody_reads_its_trace()
    {
        // Two lines each, which together overflow a pipe of 64 KiB.
        const int Transfers = 600;
        using TempFolder data = new();
        await using BankHost bank = BankHost.Build(new() { DataDirectory = data.Path, Listen = "127.0.0.1:0" });
        await bank.StartAsync(default);
        string[] client = ["client", "--bank", bank.Address.Authority, "--json", "--name"];
        await InProcess.RunAsync(data, [.. client, "bob", "-c", "b"]);
        string script = string.Join(';', Enumerable.Repeat("t bob 0.01", Transfers));
        ProcessStartInfo start = new("dotnet", [ProcessRunner.Executable, .. client, "ann", "--trace", "-c", script])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        ProcessRunner.Prepare(start, data);
        using Process payer = Process.Start(start)!;
        try
        {
            for (int i = 0; i < Transfers; i++)
            {
                (await payer.StandardOutput.ReadLineAsync().WaitAsync(ProcessRunner.Patience))
                    .Should().Contain("SUCCESS");
            }

            (await payer.StandardError.ReadToEndAsync().WaitAsync(ProcessRunner.Patience))
                .Should().Contain("leave the critical section", Exactly.Times(Transfers));
        }
        finally
        {
            payer.Kill();
            await payer.WaitForExitAsync();
        }
    }
}
