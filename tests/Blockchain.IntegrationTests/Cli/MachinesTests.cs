using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>What the documents say of several machines, done with one pasted line each.</summary>
[Trait("Stage", "faults")]
public sealed class MachinesTests
{
    [NetworkSpacesFact]
    public async Task Three_parties_on_three_machines_join_with_one_line_each_and_pay_one_another()
    {
        using NetworkSpaces machines = new("bank", "alice", "bob");
        using TempFolder atBank = new();
        using TempFolder atAlice = new();
        using TempFolder atBob = new();
        await using ProcessRunner bank = machines.Start(
            "bank", atBank, "bank", "--listen", "0.0.0.0:8000", "--allow-remote");
        await bank.WaitForOutputAsync("blockchain invite");
        string line = (await InProcess.RunAsync(atBank, "invite")).Output;
        line.Should().Contain("client --bank \"https://10.77.0.1:8000/#");
        string invitation = line.Split('"')[1];

        await using ProcessRunner bob = machines.Start("bob", atBob, "client", "--bank", invitation, "--name", "bob");
        await bob.SendLineAsync("b bob");
        await bob.WaitForOutputAsync("10.00");
        await using ProcessRunner alice = machines.Start(
            "alice", atAlice, "client", "--bank", invitation, "--name", "alice", "-c", "t bob 3 lunch");
        RunResult paid = await alice.WaitForExitAsync();
        await bob.SendLineAsync("b bob");

        paid.ExitCode.Should().Be(0, paid.ToString());
        await bob.WaitForOutputAsync("13.00");
        await bob.SendLineAsync("t alice 4");
        await bob.SendLineAsync("b alice");
        await bob.WaitForOutputAsync("11.00");
    }
}
