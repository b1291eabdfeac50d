using Blockchain.IntegrationTests.Node;
using Blockchain.IntegrationTests.Support;
using Blockchain.Open.Node.Http;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>A bit of a killed process's write-ahead log flips, and the operator follows the advice.</summary>
public sealed class DamagedLogAdviceTests : IDisposable
{
    private readonly TempFolder _data = new();
    private readonly string _url = $"http://127.0.0.1:{Ports.Free()}";

    private string Bank => $"bank --listen {new Uri(_url).Authority}";

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task A_bank_stops_and_then_recovers_what_its_clients_hold()
    {
        string log = _data.Sub("bank", "ledger.db-wal");
        long place;
        await using (ProcessRunner bank = await StartAsync(Bank))
        {
            await RunAsync(Client("alice", "balance"));
            await RunAsync(Client("bob", "balance"));
            await RunAsync("admin deposit alice 100 --key intact");
            place = LengthOf(log) + 100;
            await RunAsync("admin deposit alice 200 --key seen");
            await RunAsync(Client("alice", "t bob 50"));
            await RunAsync("admin deposit bob 400 --key unseen");
            bank.Kill();
            await bank.WaitForExitAsync();
        }

        byte[] damaged = Flip(log, place);

        foreach (string command in (string[])[Bank, "verify bank", "export bank", "backup monday", "copy bank other"])
        {
            (await RunAsync(command, exit: 4))
                .Should().Match("*ledger.db-wal is damaged*--restored*deposits may be lost*").And.NotContain("aside");
        }

        File.ReadAllBytes(log).Should().Equal(damaged);
        await using ProcessRunner restored = await StartAsync($"{Bank} --restored");
        await restored.WaitForErrorAsync("A copy is kept");
        File.ReadAllBytes(Directory.GetFiles(_data.Sub("bank"), "*.damaged-*").Single()).Should().Equal(damaged);

        // Bob has seen none of the lost blocks, and the bank must not serve him before it has heard from Alice.
        await using ProcessRunner bob = ProcessRunner.Start(_data, "client", "--name", "bob", "--bank", _url, "--stay");
        await Conditions.UntilAsync(
            async () => (await RunAsync("admin status")).Split('\n').Any(line => line.Trim() == "awaited    alice"),
            "the bank has heard from Bob and waits for Alice", ProcessRunner.Patience);
        (await AfterReleaseAsync()).Should().Contain("260.00");
        await RunAsync($"reconcile {_url} 320");
        await RunAsync("admin deposit alice 200 --key seen");
        await RunAsync("admin deposit bob 400 --key unseen");

        (await RunAsync(Client("alice", "balance"))).Should().Contain("260.00");
        await RunAsync($"reconcile {_url} 720");
        await RunAsync($"verify {_url} alice");
    }

    [Fact]
    public async Task A_backup_that_has_the_lost_commits_is_found_and_restored()
    {
        string log = _data.Sub("bank", "ledger.db-wal");
        long place;
        await using (ProcessRunner bank = await StartAsync(Bank))
        {
            await RunAsync(Client("alice", "balance"));
            place = LengthOf(log) + 100;
            await RunAsync("admin deposit alice 200 --key first");
            await RunAsync("admin deposit alice 400 --key second");
            await RunAsync("backup monday");
            bank.Kill();
            await bank.WaitForExitAsync();
        }

        Flip(log, place);

        (await RunAsync(Bank, exit: 4)).Should().Match("*verify'*restore the backup if it has more blocks*--restored*");
        (await RunAsync("verify bank monday", exit: 4)).Should().Match("*monday: good*the beginning of it at bank (*");
        Directory.Move(_data.Sub("bank"), _data.Sub("damaged"));
        await RunAsync("restore monday");
        await using ProcessRunner restored = await StartAsync(Bank);
        (await AfterReleaseAsync()).Should().Contain("610.00");
    }

    [Fact]
    public async Task A_suspension_stands_in_for_a_lost_revocation_until_the_account_is_closed_again()
    {
        string log = _data.Sub("bank", "ledger.db-wal");
        long place;
        await using (ProcessRunner bank = await StartAsync(Bank))
        {
            await RunAsync(Client("alice", "balance"));
            await RunAsync(Client("bob", "withdraw 10"));
            place = LengthOf(log) + 100;
            await RunAsync("admin close bob --yes");
            await RunAsync("admin deposit alice 1");
            bank.Kill();
            await bank.WaitForExitAsync();
        }

        Flip(log, place);
        await using ProcessRunner restored = await StartAsync($"{Bank} --restored");

        (await RunAsync("admin revoke bob", exit: 1)).Should().Contain("is open");
        await RunAsync("admin suspend bob");
        await using ProcessRunner bob = ProcessRunner.Start(_data, "client", "--name", "bob", "--bank", _url, "--stay");
        await AfterReleaseAsync();
        (await bob.WaitForExitAsync()).Errors.Should().Contain("suspended");
        (await RunAsync("admin close bob --yes")).Should().Contain("is revoked");
    }

    [Fact]
    public async Task A_node_warns_and_downloads_what_its_peer_has()
    {
        string log = _data.Sub("nodes", "victim", "node.db-wal");
        await using NodeProcess peer = await NodeProcess.StartAsync(_data, "peer");
        long place;
        await using (NodeProcess miner = await NodeProcess.StartAsync(
            _data, "victim", ["--peer", peer.Url, "--tcp", "0", .. NodeProcess.Mining(1, 100)]))
        {
            await peer.UntilHeightAsync(2);
            place = LengthOf(log) + 100;

            // Damage in the last commit looks like an interrupted write, so another must follow it.
            await miner.UntilStoredAsync();
            await miner.UntilStoredAsync();
            int height = (await miner.Api.GetInfoAsync(default)).Height;
            await peer.UntilHeightAsync(height + 8);
            miner.Process.Kill();
            await miner.Process.WaitForExitAsync();
        }

        byte[] damaged = Flip(log, place);
        (await RunAsync($"verify {Path.Combine("nodes", "victim")}", exit: 4))
            .Should().Match("*node.db-wal is damaged*start the node*");

        await using NodeProcess node = await NodeProcess.StartAsync(_data, "victim", "--peer", peer.Url);

        await node.Process.WaitForErrorAsync("node.db-wal is damaged");
        await NodeProcess.AgreeAsync(peer, node);
        NodeInfoDto info = await node.Api.GetInfoAsync(default);
        info.Height.Should().BeGreaterThanOrEqualTo(10);
        info.Supply.Should().Be(50m * info.Height);
        File.ReadAllBytes(Directory.GetFiles(_data.Sub("nodes", "victim"), "*.damaged-*").Single())
            .Should().Equal(damaged);
    }

    // On Windows, the directory entry of an open file may be out of date.
    private static long LengthOf(string path)
    {
        using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        return file.Length;
    }

    private static byte[] Flip(string path, long place)
    {
        byte[] bytes = File.ReadAllBytes(path);
        bytes[place] ^= 1;
        File.WriteAllBytes(path, bytes);
        return bytes;
    }

    private string[] Client(string name, string command) => ["client", "--name", name, "--bank", _url, "-c", command];

    /// <returns>The balance of alice, who is the last to report.</returns>
    private async Task<string> AfterReleaseAsync()
    {
        Task<string> balance = RunAsync(Client("alice", "balance"));
        await RestoreOperator.ReleaseAsync(_data);
        return await balance;
    }

    private async Task<ProcessRunner> StartAsync(string line)
    {
        ProcessRunner bank = ProcessRunner.Start(_data, line.Split(' '));
        await bank.WaitForOutputAsync(_url);
        return bank;
    }

    private Task<string> RunAsync(string line, int exit = 0) => RunAsync(line.Split(' '), exit);

    private async Task<string> RunAsync(string[] arguments, int exit = 0)
    {
        RunResult result = await ProcessRunner.RunAsync(_data, arguments);
        result.ExitCode.Should().Be(exit, "{0}: {1}", string.Join(' ', arguments), result);
        return result.Output + result.Errors;
    }
}
