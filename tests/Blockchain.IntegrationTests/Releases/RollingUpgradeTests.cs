using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>Runs the last release, built from the git history, together with this version.</summary>
[Collection(ProcessFaults.Name)]
public sealed class RollingUpgradeTests
{
    private const int TransfersPerStep = 20;

    [CommitFact(ReleasedProgram.Commit)]
    [Trait("Stage", "last-release")]
    public async Task An_upgrade_from_the_last_release_under_load_loses_nothing()
    {
        string old = await ReleasedProgram.BuildAsync();
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
        network.Command = ["dotnet", old];
        await network.StartAsync(clients: 3);
        using CancellationTokenSource enough = new();
        List<Task> loads = [.. network.Members.Select(member => member.LoadAsync(4, enough.Token))];
        await AllProgressAsync(network);
        network.Command = TestedProgram.Command;

        // The old clients keep their pending transfers until they are upgraded too.
        await network.KillBankAsync();
        await network.StartBankAsync();
        for (int index = 0; index < loads.Count; index++)
        {
            Member member = network.Members[index];
            await member.KillAsync();
            await loads[index];
            member.Start();
            loads[index] = member.LoadAsync(4, enough.Token);
        }

        await AllProgressAsync(network);
        await enough.CancelAsync();
        await Task.WhenAll(loads);
        await network.LeaveAndCheckAsync(await network.CheckAsync());
        network.Members.SelectMany(member => member.Problems).Should().BeEmpty();
        await using ProcessRunner verify =
            ProcessRunner.StartFile("dotnet", network.Data, new Dictionary<string, string>(), old, "verify", "bank");
        RunResult audit = await verify.WaitForExitAsync(FaultNetwork.Patience);
        audit.ExitCode.Should().NotBe(0);
        audit.ToString().Should().Contain("newer", "the last release must not take the new format for tampering");
    }

    private static Task AllProgressAsync(FaultNetwork network) => Task.WhenAll(
        network.Members.Select(each => each.WaitForAcknowledgedAsync(each.AcknowledgedCount + TransfersPerStep)));
}
