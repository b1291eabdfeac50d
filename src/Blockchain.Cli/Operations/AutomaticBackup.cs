using Blockchain.Bank;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Client.Receipts;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Operations;

/// <summary><c>bank --backup</c>: decides when to take a backup, and reports the outcome. No failure of it stops the
/// bank.</summary>
internal sealed class AutomaticBackup(BankHost host, BankOptions options, TimeProvider time)
{
    // Each backup copies the whole ledger, so this keeps them below 5% of one core.
    private const int PauseFactor = 20;
    private const string NotServing = "none is taken until the bank is serving.";
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MinPause = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(10);

    private readonly LedgerFolder _bank = new(options.Folder);
    private readonly string _folder = options.Backup!;
    private Taken? _last;
    private bool _isStopped;
    private ILedgerReader? _closedStore;

    /// <summary>The space that a backup leaves free, because the ledger may be on the same disk.</summary>
    public long ReserveBytes { get; set; } = 32 << 20;

    /// <summary>How long to wait after a backup that took so long.</summary>
    public static TimeSpan PauseAfter(TimeSpan duration) =>
        TimeSpan.FromTicks(Math.Clamp(duration.Ticks * PauseFactor, MinPause.Ticks, MaxPause.Ticks));

    /// <summary>Runs the bank and its backups. Once it has been stopped, the last one has all of its blocks.</summary>
    public async Task ServeAsync(CancellationToken stop)
    {
        using CancellationTokenSource end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        CancellationToken ended = end.Token;
        Task repeating = Task.Run(() => RepeatAsync(ended), CancellationToken.None);
        try
        {
            await host.WaitAsync(stop);
        }
        finally
        {
            await end.CancelAsync();
        }

        // A backup may hang on its disk, so the bank never waits for one to be canceled.
        using CancellationTokenSource limit = new(StopTimeout, time);
        CancellationToken late = limit.Token;
        await Task.Run(() => FinishAsync(repeating, late), CancellationToken.None).WaitAsync(late)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (late.IsCancellationRequested)
        {
            host.Service.Log.BackupFailed("the last one took too long. Before you move the bank, run 'backup'.");
        }
    }

    /// <summary>Takes a backup if anything has changed, or if today has none.</summary>
    /// <returns>The time until the next check.</returns>
    public async Task<TimeSpan> CheckAsync(CancellationToken cancel)
    {
        long start = time.GetTimestamp();
        try
        {
            if (await TakeAsync(cancel) is not { } ledger)
            {
                host.Backups.Earlier ??= FindEarlier();
                host.Backups.Fail(NotServing);
                return CheckInterval;
            }

            DateTimeOffset now = time.GetUtcNow();
            string settings = BackupEntry.SettingsOf(ledger.Policy, BankBackup.PayersOf(_bank));
            TimeSpan pause = CheckInterval;
            if (_last is null || !_last.IsCurrent(ledger.End.Hash, settings, now))
            {
                string path = await AddAsync(ledger, now, cancel);
                _last = new Taken(path, ledger.End, settings, now, time.GetElapsedTime(start));
                pause = PauseAfter(_last.Duration);
            }

            host.Backups.Confirm(_last.Time, pause + MinPause + (2 * _last.Duration));
            return pause;
        }
        catch (Exception fault)
        {
            string problem = Explain(fault);
            if (!cancel.IsCancellationRequested && host.Backups.Fail(problem))
            {
                host.Service.Log.BackupFailed(problem);
            }

            return PauseAfter(time.GetElapsedTime(start));
        }
    }

    // A store's own advice is to choose another data folder, which would start another ledger.
    private string Explain(Exception fault) => fault is CliException or IntegrityException
        ? fault.Message
        : $"writing to {_folder} failed: {fault.GetBaseException().Message.TrimEnd('.')}. The bank keeps trying.";

    private async Task RepeatAsync(CancellationToken ended)
    {
        while (!ended.IsCancellationRequested)
        {
            await Task.Delay(await CheckAsync(ended), time, ended)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        }
    }

    private async Task FinishAsync(Task repeating, CancellationToken cancel)
    {
        await repeating;
        _isStopped = true;
        await CheckAsync(cancel);
        _closedStore?.Dispose();
    }

    private async Task<LiveLedger?> TakeAsync(CancellationToken cancel) => _isStopped
        ? LiveLedger.OfStopped(host, _closedStore ??= OpenStore())
        : await LiveLedger.TakeAsync(host, cancel);

    private BackupMonitor.EarlierBackup? FindEarlier() => Directory.Exists(_folder)
        && BackupEntry.List(_folder).FirstOrDefault(each => each.End is not null) is { } newest
            ? new(newest.Path, newest.End!.Index + 1)
            : null;

    private ILedgerReader OpenStore() =>
        options.Store is { } server ? PostgresLedger.Open(server) : SqliteLedger.OpenStopped(_bank);

    private Task<string> AddAsync(LiveLedger ledger, DateTimeOffset now, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();

        // Creating more than this could put the backups on the bank's own disk, in place of one that is not mounted.
        if (!Directory.Exists(_last is null ? Path.GetDirectoryName(_folder) ?? _folder : _folder))
        {
            throw new CliException(ExitCode.Failed, $"{_folder} is missing. Mount its disk, or create the folder.");
        }

        FolderOwner.CreateFolder(_folder);
        ParallelAudit audit = new()
        {
            UsesOneCore = true,
            CheckedBlocks = _last is not null && ledger.Continues(_last.End) ? _last.End.Index + 1 : 0,
        };
        return new BackupSeries(_folder).AddAsync(now, ledger.Continues, async path =>
        {
            await BankBackup.CreateAsync(_bank, ledger with { BeforePage = EnsureRoom }, path, audit, cancel);
            _ = await TakeAsync(cancel) ?? throw new CliException(ExitCode.Failed, NotServing);
        });
    }

    private void EnsureRoom()
    {
        // DriveInfo refuses the network paths of Windows, which are on another disk anyway.
        if (!_folder.StartsWith(@"\\", StringComparison.Ordinal)
            && new DriveInfo(_folder).AvailableFreeSpace < ReserveBytes)
        {
            throw new CliException(ExitCode.Failed, $"the disk of {_folder} is full. Free some space.");
        }
    }

    private sealed record Taken(string Path, Checkpoint End, string Settings, DateTimeOffset Time, TimeSpan Duration)
    {
        public bool IsCurrent(Hash head, string settings, DateTimeOffset now) =>
            (End.Hash, Settings, Time.UtcDateTime.Date) == (head, settings, now.UtcDateTime.Date)
            && File.Exists(System.IO.Path.Combine(Path, BackupManifest.FileName));
    }
}
