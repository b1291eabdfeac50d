using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Growth;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Recovery;
using Blockchain.Client.Files;
using Blockchain.Hosting.Commands.Processes;

namespace Blockchain.Benchmarks.Backups;

/// <summary>The longest wait for a transfer during a live backup, and for as long again without one.</summary>
internal sealed record BackupTimes(
    int Blocks, TimeSpan Backup, TimeSpan Longest, TimeSpan Baseline, AutomaticTimes Automatic)
{
    /// <summary>Whether the backup delayed no transfer by more than a second.</summary>
    public bool IsWithinTarget => Longest - Baseline <= TimeSpan.FromSeconds(1);

    /// <summary>One line for programs.</summary>
    public string ToJson() => new JsonObject
    {
        ["blocks"] = Blocks,
        ["backup_s"] = Backup.TotalSeconds,
        ["longest_ms"] = Longest.TotalMilliseconds,
        ["baseline_ms"] = Baseline.TotalMilliseconds,
        ["first_automatic_s"] = Automatic.First.TotalSeconds,
        ["later_automatic_s"] = Automatic.Later.TotalSeconds,
        ["backup_bytes"] = Automatic.Bytes,
    }.ToJsonString();

    /// <inheritdoc/>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Blocks:N0} blocks backed up in {Backup.TotalSeconds:0.0} s; slowest transfer {Longest.TotalMilliseconds:0} "
            + $"ms, {Longest / Baseline:0.0} times the {Baseline.TotalMilliseconds:0} ms without a backup; "
            + $"bank --backup takes {Automatic.First.TotalSeconds:0.0} s at first, then "
            + $"{Automatic.Later.TotalSeconds:0.0} s, and {Automatic.Bytes / 1e6:0.0} MB for each backup");
}

/// <summary>Backs up a running bank while a client pays. Each of the three is a process.</summary>
internal static class BackupRun
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(3);

    /// <summary>Measures one ledger size in an empty folder.</summary>
    public static async Task<BackupTimes> RunAsync(string data, int blocks, CancellationToken cancel)
    {
        using (GrowthLedger ledger = GrowthLedger.Create(data, blocks, cancel))
        {
            await File.WriteAllTextAsync(ledger.BankFolder.Key, ledger.BankKeys.ExportPem(), cancel);
            string folder = Directory.CreateDirectory(ClientFolder.PathOf(data, "payer")).FullName;
            File.Move(ClientFolder.ChainPath(ledger.ClientFolderPath), ClientFolder.ChainPath(folder));
            File.Move(ClientFolder.MarkPath(ledger.ClientFolderPath), ClientFolder.MarkPath(folder));
        }

        AutomaticTimes automatic = await AutomaticTimes.MeasureAsync(data, cancel);
        await using ChildProcess bank = Checkout.Own.Start(
            "a bank",
            ["bank", "--with-parent", "--json", "--deposit", "1000000", "--listen", "127.0.0.1:0", "--data", data]);
        string address = (string)JsonNode.Parse(await bank.ReadAsync(Timeout, cancel))!["address"]!;
        string[] client = ["client", "--json", "--keep-going", "--name", "payer", "--bank", address, "--data", data];
        await using Payer payer = new(() => Checkout.Own.Start("a client", client), "client-1");
        payer.Start();
        await payer.LongestWaitAsync(Stopwatch.GetTimestamp(), WarmUp, cancel);

        long start = Stopwatch.GetTimestamp();
        await using ChildProcess backup =
            Checkout.Own.Start("backup", ["backup", Path.Combine(data, "backup"), "--data", data]);
        await backup.ReadAsync(Timeout, cancel);
        TimeSpan taken = Stopwatch.GetElapsedTime(start);
        TimeSpan longest = await payer.LongestWaitAsync(start, taken, cancel);
        return new BackupTimes(
            blocks, taken, longest, await payer.LongestWaitAsync(Stopwatch.GetTimestamp(), taken, cancel), automatic);
    }
}
