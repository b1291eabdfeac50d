using System.Globalization;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>Kills <c>bank --backup</c> at each step of writing and pruning, in a seeded order. Each start finds what
/// the last kill has left.</summary>
[Trait("Stage", "faults")]
public sealed class KilledBackupTests : IDisposable
{
    private const string Rename = "/^rename", Unlink = "/^unlink", Scratch = "unfinished.tmp";
    private const int Killed = 137;

    private static readonly (string Calls, string Path, int When)[] Steps =
    [
        ("/^mkdir", Scratch, 1),
        (Rename, $"{Scratch}/ledger.seal.new", 1),
        (Rename, $"{Scratch}/bank.key.new", 1),
        (Rename, $"{Scratch}/backup.json.new", 1),
        (Unlink, $"{Scratch}/backup.incomplete", 1),
        (Rename, Scratch, 1),
        (Rename, "lock/latest", 1),
        ("fsync", "", 2),
        ("fsync", "", 3),
        (Unlink, $"{Scratch}/ledger.db", 1),
        (Unlink, $"{Scratch}/bank.key", 1),
        ("?rmdir,unlinkat", Scratch, 1),
    ];

    private readonly TempFolder _data = new();

    private string Folder => _data.Sub("backups");

    private string Latest => Path.Combine(Folder, "latest");

    private string[] Bank => ["bank", "--listen", "127.0.0.1:0", "--backup", Folder];

    private string[] Backups => [.. Directory.GetDirectories(Folder, "0*").Order(StringComparer.Ordinal)];

    public void Dispose() => _data.Dispose();

    [StraceFact]
    public async Task A_good_backup_always_remains()
    {
        await RunAndStopAsync();
        (string Calls, string Path, int When)[] steps = [.. Steps];
        new Random(ProcessFaults.Seed).Shuffle(steps);

        foreach ((string calls, string path, int when) in steps)
        {
            AddSurplus();
            string[] strace = Strace.KilledAt(calls, Path.Combine(Folder, path), when, _data.Sub("strace.log"));
            await using ProcessRunner bank = ProcessRunner.StartFile(
                strace[0], _data, new Dictionary<string, string>(),
                [.. strace[1..], .. TestedProgram.Command, .. Bank]);

            (await bank.WaitForExitAsync()).ExitCode.Should().Be(Killed);
            await VerifyAsync($"{calls} {path} {when}, seed {ProcessFaults.Seed}");
        }

        await RunAndStopAsync();
        Directory.GetFileSystemEntries(Folder, "*.tmp").Should().BeEmpty();
        RunResult restored = await ProcessRunner.RunAsync(_data, "restore", Latest, "--data", _data.Sub("new"));
        restored.ExitCode.Should().Be(0, restored.ToString());
    }

    private async Task RunAndStopAsync()
    {
        await using ProcessRunner bank = ProcessRunner.Start(_data, Bank);
        await bank.WaitForOutputAsync("bank at");
        bank.Signal(UnixSignal.Terminate);
        (await bank.WaitForExitAsync()).ExitCode.Should().Be(0);
        await VerifyAsync("a clean stop");
    }

    private async Task VerifyAsync(string step)
    {
        RunResult result = await ProcessRunner.RunAsync(_data, ["verify", Latest, .. Backups]);
        result.ExitCode.Should().Be(0, $"{step}: {result}");
    }

    // Two more of the same day give the next backup something to prune, even just after midnight.
    private void AddSurplus()
    {
        string newest = Backups[^1], name = Path.GetFileName(newest);
        foreach (int number in Enumerable.Range(int.Parse(name[..8], CultureInfo.InvariantCulture) + 1, 2))
        {
            string copy = Directory.CreateDirectory(Path.Combine(Folder, $"{number:D8}{name[8..]}")).FullName;
            Array.ForEach(
                Directory.GetFiles(newest), file => File.Copy(file, Path.Combine(copy, Path.GetFileName(file))));
        }
    }
}
