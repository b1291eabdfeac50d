using Blockchain.Core;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Releases;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>Runs release 0.3.1, built from the git history, together with this version.</summary>
[Collection(ProcessFaults.Name)]
public sealed class RollingUpgradeTests
{
    private const string Commit = "b175cbc";
    private const int TransfersPerStep = 20;
    private static readonly Dictionary<string, string> NoVariables = [];
    private static readonly Lazy<Task<string>> OldProgram = new(() => ReleasedProgram.BuildAsync(Commit));

    [CommitFact(Commit)]
    public async Task A_rolling_upgrade_under_load_loses_nothing()
    {
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
        network.Command = ["dotnet", await OldProgram.Value];
        await network.StartAsync(clients: 3);
        using CancellationTokenSource enough = new();
        List<Task> loads = [.. network.Members.Select(member => member.LoadAsync(4, enough.Token))];
        await AllProgressAsync();
        network.Command = TestedProgram.Command;

        // First a new client with the old bank, then old clients with the new bank.
        await UpgradeAsync(0);
        await network.KillBankAsync();
        await network.StartBankAsync();
        await AllProgressAsync();
        await UpgradeAsync(1);
        await UpgradeAsync(2);

        await enough.CancelAsync();
        await Task.WhenAll(loads);
        await network.LeaveAndCheckAsync(await network.CheckAsync());
        network.Members.SelectMany(member => member.Problems).Should().BeEmpty();
        RunResult audit = await RunOldAsync(network.Data, "verify", "bank");
        audit.ExitCode.Should().Be(0, $"the ledger still has format 2: {audit}");

        Task AllProgressAsync() => Task.WhenAll(
            network.Members.Select(each => each.WaitForAcknowledgedAsync(each.AcknowledgedCount + TransfersPerStep)));

        async Task UpgradeAsync(int index)
        {
            Member member = network.Members[index];
            await member.KillAsync();
            await loads[index];
            member.Start();
            loads[index] = member.LoadAsync(4, enough.Token);
            await AllProgressAsync();
        }
    }

    [CommitFact(Commit)]
    public async Task An_old_client_joins_a_new_bank_unless_it_cannot_replay_the_ledger()
    {
        (await JoinAsync(new Release("0.3.1"))).ExitCode.Should().Be(0);

        RunResult refused = await JoinAsync(Release.First);

        refused.ExitCode.Should().Be(3);
        refused.Errors.Should().Contain($"Upgrade the client to version {ProgramVersion.Current.Release}");

        static async Task<RunResult> JoinAsync(Release release)
        {
            await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
            release.Unpack("clean.tar.gz", network.Data.Path);
            await network.StartBankAsync();
            return await RunOldAsync(
                network.Data, "client", "--name", "dave", "--bank", network.BankText, "-c", "transfer 1 1");
        }
    }

    [CommitFact(Commit)]
    public async Task A_confirmed_move_to_format_3_stops_a_running_old_client_and_no_other()
    {
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
        await network.StartAsync(clients: 1);
        network.Command = ["dotnet", await OldProgram.Value];
        Member old = network.Add();
        old.Start();
        await network.WaitForMembershipAsync();

        (await network.RunAsync("admin", "deposit", "c1", "5")).Errors.Should().Contain("older client: c2.");
        (await network.RunAsync("admin", "deposit", "c1", "5", "--yes")).ExitCode.Should().Be(0);

        await network.Members[0].SendTransferAsync(old.Id, 15);
        await network.Members[0].WaitForAcknowledgedAsync(1);
        await old.SendTransferAsync(1, 1);
        (await old.LeaveAsync()).ToString().Should().Contain("Upgrade the client");
        (await network.Bank.GetAccountAsync(old.Id, default)).Balance.Should().Be("25.00");
    }

    [CommitFact(Commit)]
    public async Task A_follower_pays_an_old_member_at_an_old_bank_and_at_a_new_one()
    {
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
        network.Command = ["dotnet", await OldProgram.Value];
        await network.StartAsync(clients: 1);
        network.Command = TestedProgram.Command;

        await PayAsync();
        await network.KillBankAsync();
        await network.StartBankAsync();
        await PayAsync();

        (await network.Bank.GetAccountAsync(2, default)).Balance.Should().Be("8.00");

        async Task PayAsync()
        {
            RunResult result = await network.RunAsync(
                "client", "--follow", "--name", "dave", "--bank", network.BankText, "-c", "peers; transfer 1 1");
            result.ExitCode.Should().Be(0, result.ToString());
        }
    }

    private static async Task<RunResult> RunOldAsync(TempFolder data, params string[] arguments)
    {
        await using ProcessRunner old =
            ProcessRunner.StartFile("dotnet", data, NoVariables, [await OldProgram.Value, .. arguments]);
        return await old.WaitForExitAsync(FaultNetwork.Patience);
    }
}
