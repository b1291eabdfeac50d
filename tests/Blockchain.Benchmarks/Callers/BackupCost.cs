using System.CommandLine;
using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Callers;

/// <summary><c>scripts/bench --callers --with-backup</c>. Each round starts a new bank, because one that stayed would
/// take its backups during the other side's turn.</summary>
internal static class BackupCost
{
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(3);

    public static Option<bool> Option { get; } = new("--with-backup")
    {
        Description = "With --callers: compare a bank that has --backup with one that has not. It backs up every 30 s "
            + "at most, so give --seconds 65.",
    };

    public static void Check(SettingsReader settings, bool isApplicable)
    {
        if (settings.Read(Option) && !isApplicable)
        {
            settings.Fault("--with-backup: needs --callers and --seconds, and cannot take --against");
        }
    }

    public static async Task<int> RunAsync(BenchOptions options, int[] counts, bool asJson, CancellationToken cancel)
    {
        // The processes are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", options.Data);
        foreach (int callers in counts)
        {
            List<CallerFigures>[] rounds = [[], []];
            for (int turn = 0; turn < 2 * options.Rounds; turn++)
            {
                // 0, 1, 1, 0, and so on.
                int side = (turn + 1) / 2 % 2;
                rounds[side].Add(await MeasureAsync(options, callers, backsUp: side == 0, cancel));
            }

            CallerResult result = new(callers, null, [("Here", "with --backup"), ("There", "without")], rounds);
            Console.Out.WriteLine(asJson ? result.ToJson() : result.ToTable() + Environment.NewLine);
        }

        return ExitCode.Done;
    }

    private static async Task<CallerFigures> MeasureAsync(
        BenchOptions options, int callers, bool backsUp, CancellationToken cancel)
    {
        string data = Path.Combine(options.Data, "round"), backups = Path.Combine(data, "backups");
        CallerFigures figures;
        string[] bank = backsUp ? ["--backup", backups] : [];
        await using (ClassNetwork network = new(Checkout.Own, data) { BankOptions = bank })
        {
            CallerLoad load = new("this program", await LedgerSystem.StartAsync(network, cancel));
            await load.RunAsync(callers, WarmUp, cancel);
            figures = await load.RunAsync(callers, options.Seconds, cancel);
        }

        if (backsUp && !Directory.Exists(Path.Combine(backups, "latest")))
        {
            throw new CliException(ExitCode.Failed, "the bank took no backup. Check the free space, or --data.");
        }

        Directory.Delete(data, recursive: true);
        return figures;
    }
}
