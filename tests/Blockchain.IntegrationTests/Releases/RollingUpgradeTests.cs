using Blockchain.Core;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Releases;
using static Blockchain.IntegrationTests.Support.ReleasedProgram;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>Runs earlier releases, built from the git history, together with this version.</summary>
[Collection(ProcessFaults.Name)]
public sealed class RollingUpgradeTests
{
    private const int TransfersPerStep = 20;
    private static readonly Dictionary<string, string> NoVariables = [];

    [CommitFact(Commit031)]
    public Task A_rolling_upgrade_from_0_3_1_loses_nothing() => UpgradeUnderLoadAsync(Commit031);

    [CommitFact(Commit050)]
    public Task A_rolling_upgrade_from_0_5_0_loses_nothing() => UpgradeUnderLoadAsync(Commit050);

    [CommitFact(Commit060)]
    public Task A_rolling_upgrade_from_0_6_0_loses_nothing() => UpgradeUnderLoadAsync(Commit060);

    [CommitFact(Commit070)]
    public Task A_rolling_upgrade_from_0_7_0_loses_nothing() => UpgradeUnderLoadAsync(Commit070);

    [CommitFact(Commit080)]
    public Task A_rolling_upgrade_from_0_8_0_loses_nothing() => UpgradeUnderLoadAsync(Commit080);

    [CommitFact(Commit090)]
    public Task A_rolling_upgrade_from_0_9_0_loses_nothing() => UpgradeUnderLoadAsync(Commit090);

    [CommitFact(Commit0100)]
    public Task A_rolling_upgrade_from_0_10_0_loses_nothing() => UpgradeUnderLoadAsync(Commit0100);

    [CommitFact(Commit060)]
    public Task Followers_of_0_6_0_and_of_this_version_pay_together_at_either_bank() => PayTogetherAsync(Commit060);

    [CommitFact(Commit070)]
    public Task Followers_of_0_7_0_and_of_this_version_pay_together_at_either_bank() => PayTogetherAsync(Commit070);

    [CommitFact(Commit080)]
    public Task Followers_of_0_8_0_and_of_this_version_pay_together_at_either_bank() => PayTogetherAsync(Commit080);

    [CommitFact(Commit090)]
    public Task Followers_of_0_9_0_and_of_this_version_pay_together_at_either_bank() => PayTogetherAsync(Commit090);

    [CommitFact(Commit0100)]
    public Task Followers_of_0_10_0_and_of_this_version_pay_together_at_either_bank() => PayTogetherAsync(Commit0100);

    [CommitFact(Commit050)]
    public async Task Release_0_5_0_refuses_a_ledger_or_backup_with_a_revocation_or_an_alarm()
    {
        foreach (string archive in (string[])["clean.tar.gz", "alarm.tar.gz"])
        {
            await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
            new Release("0.6.0").Unpack(archive, network.Data.Path);
            await network.StartBankAsync();
            (await network.RunAsync("backup", network.Data.Sub("backup"))).ExitCode.Should().Be(0);
            await network.KillBankAsync();
            using TempFolder empty = new();

            ShouldRefuse(await RunOldAsync(Commit050, empty, "restore", network.Data.Sub("backup")));
            ShouldRefuse(await RunOldAsync(Commit050, network.Data, "bank", "--listen", "127.0.0.1:0"));
        }

        static void ShouldRefuse(RunResult result) =>
            result.ToString().Should().StartWith("exit 1").And.Contain("written by a newer version");
    }

    [CommitFact(Commit060)]
    public async Task A_0_6_0_standby_takes_over_unless_the_ledger_has_a_revocation()
    {
        string[] old = ["dotnet", await BuildAsync(Commit060)];
        using TempFolder folder = new();
        await using SharedLedger shared = new(folder);
        await shared.StartAsync();
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3), shared: shared);
        await network.StartBankAsync();
        await RunAsync("client", "--name", "dave", "--bank", network.BankText, "-c", "withdraw 10");
        await FailOverAsync(old);
        await FailOverAsync(TestedProgram.Command);
        using TempFolder third = new();
        Directory.CreateDirectory(third.Sub("bank"));
        File.Copy(Path.Combine(network.BankFolder, "bank.key"), third.Sub("bank", "bank.key"));
        await using ProcessRunner standby = ProcessRunner.StartFile(
            old[0], third, NoVariables, old[1], "bank", "--listen", "127.0.0.1:0", "--store", shared.StoreOf(1));
        await standby.WaitForOutputAsync("stands by", FaultNetwork.Patience);

        await RunAsync("admin", "close", "dave");
        await RunAsync("admin", "revoke", "dave");
        await network.KillBankAsync();

        (await standby.WaitForExitAsync(FaultNetwork.Patience)).ToString().Should()
            .StartWith("exit 1").And.Contain("Upgrade the program");
        await network.StartBankAsync();
        (await network.RunAsync("admin", "status", "--json")).Output.Should().Contain("\"revoked\":true");

        async Task RunAsync(params string[] arguments) =>
            (await network.RunAsync(arguments)).ToString().Should().StartWith("exit 0");

        async Task FailOverAsync(string[] command)
        {
            network.Command = command;
            await network.StandByAsync();
            await network.KillBankAsync();
            await network.FindBankAsync();
        }
    }

    [CommitFact(Commit031)]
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
                Commit031, network.Data, "client", "--name", "dave", "--bank", network.BankText, "-c", "transfer 1 1");
        }
    }

    [CommitFact(Commit031)]
    public async Task A_confirmed_move_to_format_3_stops_a_running_old_client_and_no_other()
    {
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
        await network.StartAsync(clients: 1);
        network.Command = ["dotnet", await BuildAsync(Commit031)];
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

    [CommitFact(Commit031)]
    public async Task A_follower_pays_an_old_member_at_an_old_bank_and_at_a_new_one()
    {
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
        network.Command = ["dotnet", await BuildAsync(Commit031)];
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

    private static async Task PayTogetherAsync(string commit)
    {
        string[][] programs = [["dotnet", await BuildAsync(commit)], TestedProgram.Command];
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
        await network.StartBankAsync();
        foreach ((int program, bool follows) in new[] { (0, false), (0, true), (1, true), (1, true), (1, true) })
        {
            network.Command = programs[program];
            Member client = network.Add();
            client.Follows = follows;
            client.Start();
        }

        await network.WaitForMembershipAsync();
        using CancellationTokenSource enough = new();
        Task[] loads = [.. network.Members.Select(member => member.LoadAsync(2, enough.Token))];
        await AllProgressAsync(network);
        foreach (string[] bank in programs)
        {
            await network.KillBankAsync();
            network.Command = bank;
            await network.StartBankAsync();
            await AllProgressAsync(network);
        }

        await enough.CancelAsync();
        await Task.WhenAll(loads);
        await network.LeaveAndCheckAsync(await network.CheckAsync());
        network.Members.SelectMany(member => member.Problems).Should().BeEmpty();
    }

    private static async Task UpgradeUnderLoadAsync(string commit)
    {
        await using FaultNetwork network = new(ProcessFaults.Seed, TimeSpan.FromSeconds(3));
        network.Command = ["dotnet", await BuildAsync(commit)];
        await network.StartAsync(clients: 3);
        using CancellationTokenSource enough = new();
        List<Task> loads = [.. network.Members.Select(member => member.LoadAsync(4, enough.Token))];
        await AllProgressAsync(network);
        network.Command = TestedProgram.Command;

        // First a new client with the old bank, then old clients with the new bank.
        await UpgradeAsync(0);
        await network.KillBankAsync();
        await network.StartBankAsync();
        await AllProgressAsync(network);
        await UpgradeAsync(1);
        await UpgradeAsync(2);

        await enough.CancelAsync();
        await Task.WhenAll(loads);
        await network.LeaveAndCheckAsync(await network.CheckAsync());
        network.Members.SelectMany(member => member.Problems).Should().BeEmpty();
        RunResult audit = await RunOldAsync(commit, network.Data, "verify", "bank");
        audit.ExitCode.Should().Be(0, $"the ledger keeps its format: {audit}");

        async Task UpgradeAsync(int index)
        {
            Member member = network.Members[index];
            await member.KillAsync();
            await loads[index];
            member.Start();
            loads[index] = member.LoadAsync(4, enough.Token);
            await AllProgressAsync(network);
        }
    }

    private static Task AllProgressAsync(FaultNetwork network) => Task.WhenAll(
        network.Members.Select(each => each.WaitForAcknowledgedAsync(each.AcknowledgedCount + TransfersPerStep)));

    private static async Task<RunResult> RunOldAsync(string commit, TempFolder data, params string[] arguments)
    {
        await using ProcessRunner old =
            ProcessRunner.StartFile("dotnet", data, NoVariables, [await BuildAsync(commit), .. arguments]);
        return await old.WaitForExitAsync(FaultNetwork.Patience);
    }
}
