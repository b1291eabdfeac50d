using Blockchain.Bank;
using Blockchain.Client.Files;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

public sealed class ClaimVerbTests
{
    [Fact]
    public async Task A_pasted_invitation_needs_consent_and_leaves_its_key_nowhere()
    {
        using TempFolder office = new(), home = new(), elsewhere = new();
        await using BankHost bank =
            BankHost.Build(new BankOptions { Listen = "127.0.0.1:0", DataDirectory = office.Path, Tls = true });
        await bank.StartAsync(CancellationToken.None);
        string file = Path.Combine(office.Path, "bank", "invitations", "maria.txt");
        RunResult import = await ProcessRunner.RunAsync(
            office, "name,display name,balance,limit\nmaria,María García,-12.50,50\nclub,,,\n",
            ["admin", "import", "-"]);
        import.Output.Should().Contain("2 IMPORTED", import.ToString());
        string line = File.ReadAllText(file).Split('"')[^2];

        RunResult[] results =
        [
            await ProcessRunner.RunAsync(office, "client", "--manage", file, "-c", "t club 1"),
            await ProcessRunner.RunAsync(home, "client", "--bank", line),
            await ProcessRunner.RunAsync(home, "client", "--claim", line),
            await ProcessRunner.RunAsync(home, "client", "--claim", line, "--yes", "--log-level", "trace"),
            await ProcessRunner.RunAsync(home, "client", "--claim", line, "-c", "t club 1"),
            await ProcessRunner.RunAsync(elsewhere, "client", "--claim", line, "--yes"),
        ];
        await bank.StopAsync();

        results.Select(result => result.ExitCode).Should().Equal([0, 2, 1, 0, 0, 1], string.Join('\n', results));
        results[2].Errors.Should().Match("*maria (María García)*-13.50, which you owe*add --yes*");
        results[4].Output.Should().Contain("-14.50");
        results[5].Errors.Should().Contain("already been claimed");
        new[] { office, home, elsewhere }
            .SelectMany(data => Directory.GetFiles(data.Path, "*", SearchOption.AllDirectories))
            .Where(path => Path.GetFileName(path) != "lock").Select(File.ReadAllText)
            .Concat(results.Append(import).Select(result => result.ToString()))
            .Should().NotContain(text => text.Contains(line.Substring(line.Length - 40)));
    }

    [Fact]
    public async Task A_key_that_never_joined_reads_nothing_and_gets_advice_that_works()
    {
        using TempFolder data = new();
        await using BankHost bank =
            BankHost.Build(new BankOptions { Listen = "127.0.0.1:0", DataDirectory = data.Path });
        await bank.StartAsync(CancellationToken.None);
        await ProcessRunner.RunAsync(data, "name,balance\ncarol,500\n", ["admin", "import", "-"]);
        string folder = data.Sub("clients", "carol");
        ClientFolder.Open(data.Path, "carol", $"{bank.Address}").Dispose();

        RunResult reads = await ProcessRunner.RunAsync(
            data, "client", "--name", "carol", "--bank", $"{bank.Address}", "--json", "--keep-going",
            "-c", "owed; history; statement; print; verify; balance all --at 2020");

        reads.ExitCode.Should().Be(1);
        reads.Lines.Should().HaveCount(6).And.AllSatisfy(line =>
            line.Should().Match("*problem:refused*another client has this name*"));

        string[] manage = ["client", "--manage", data.Sub("bank", "invitations", "carol.txt"), "-c", "b"];
        $"{await ProcessRunner.RunAsync(data, manage)}".Should()
            .Match($"exit 1*has never had*move the whole folder {folder} aside*").And.NotContain("--name");
        Directory.Move(folder, data.Sub("aside"));
        $"{await ProcessRunner.RunAsync(data, manage)}".Should().Match("exit 0*500.00*");
    }
}
