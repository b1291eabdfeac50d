using System.CommandLine;
using System.Text.Json;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Client.Backup;
using Blockchain.Client.Receipts;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain backup DEST</c> and <c>blockchain restore SOURCE</c>.</summary>
internal static class BackupVerbs
{
    /// <summary>Creates <c>backup</c>.</summary>
    public static Command Backup() => Create(
        "backup",
        "Takes a verified backup of a running or stopped bank, or of a client's key and identity.",
        new Argument<string>("DEST") { Description = "A new folder for the backup." },
        static (job, cancel) =>
        {
            NameNotice.WarnIfMistyped(job.Data.Root, job.Client);
            return job.Client is { } name
                ? ClientBackup.CreateAsync(job.Data.Root, name, job.Path)
                : BankBackup.CreateAsync(new LedgerFolder(job.Data.Bank), job.Store, job.Path, cancel);
        },
        static result => $"backed up and verified {Contents(result)} in {result.Path}");

    /// <summary>Creates <c>restore</c>.</summary>
    public static Command Restore() => Create(
        "restore",
        "Restores a backup of a bank or a client. It never overwrites data.",
        new Argument<string>("SOURCE") { Description = "The folder of the backup, or its ZIP file from the page." },
        RestoreAsync,
        static result => $"restored {Contents(result)} to {result.Path}"
            + (result.Client is null ? NextSteps(result) : string.Empty) + Unclaimed(result.Unclaimed),
        new Setting<string[]>(
            "--suspend", "Accounts to suspend before the bank starts, separated by commas.", "NAMES", null,
            static text => [.. text.Split(',', StringSplitOptions.TrimEntries).Select(AccountName)]),
        new Option<bool>("--close-admission") { Description = "Refuse new accounts from the bank's first start on." });

    private static Task<BackupResult> RestoreAsync(Job job, CancellationToken cancellationToken)
    {
        SavedZip? zip = SavedZip.Open(job.Path);
        if (zip is not { IsBackup: true } && File.Exists(job.Path))
        {
            throw new CliException(
                ExitCode.Failed, $"{job.Path} is not a backup. Name a backup's folder, or a key backup from the page.");
        }

        if (zip is not null)
        {
            BackupManifest.Read(zip.Folder).EnsureOwner(job.Client, job.Path);
        }

        return job.Client is { } name
            ? Task.FromResult(ClientBackup.Restore(zip?.Folder ?? job.Path, job.Data.Root, name))
            : BankBackup.RestoreAsync(
                job.Path, new LedgerFolder(job.Data.Bank), job.Store, cancellationToken, job.Suspend,
                job.ClosesAdmission);
    }

    // A number given out after the backup may come to mean another account.
    private static string AccountName(string text) => Texts.Name(text).All(char.IsAsciiDigit)
        ? throw new FormatException("give each account's name, not its number")
        : text;

    private static string NextSteps(BackupResult result) => Invocation.Here(string.Join(
        Environment.NewLine,
        [
            string.Empty,
            "1. Start the bank. It books nothing yet, and recovers newer entries from the members' copies.",
            $"2. {RestoreCommands.OpenEveryDevice}",
            "3. Run 'blockchain admin release'. It shows whom the bank still awaits, and asks before it serves.",
            "The general invitation has changed. See docs/restore.md for what else to repeat.",
            .. (result.SuspendedUnknown ?? []).Select(name => $"warning: {BankAdmin.DescribeUnknown(name)}"),
        ]));

    private static string Unclaimed(string[]? names) => names is null ? string.Empty : string.Join(
        Environment.NewLine,
        string.Empty,
        $"warning: in this backup, these accounts are not claimed yet: {string.Join(", ", names)}.",
        "If one was claimed or first used since the backup, have it opened before you release the bank. Otherwise",
        "its claim may be lost, and its invitation is valid again.",
        "Afterward, check that 'admin status' shows no claimed account as managed.");

    private static string Contents(BackupResult result) =>
        result.Client is { } name ? $"the key and identity of {name}" : $"the bank's key and {result.Blocks} blocks";

    private static Command Create(
        string verb, string description, Argument<string> path,
        Func<Job, CancellationToken, Task<BackupResult>> run, Func<BackupResult, string> describe,
        Setting<string[]>? suspend = null, Option<bool>? close = null)
    {
        Setting<string> data = CommonSettings.Data();
        Setting<string> name = new("--name", "A client, instead of the bank.", "NAME", null, Texts.Name);
        Setting<string> store = new(
            "--store", "The bank's PostgreSQL database, as for bank --store.", "SERVER", null, Texts.Text);
        Option<bool> json = CommonSettings.Json();
        Option[] own = [.. new[] { suspend?.Option, (Option?)close }.OfType<Option>()];
        return Verb.Create(
            verb,
            description,
            $"blockchain {verb} /backups/monday\nblockchain {verb} /backups/alice --name alice",
            [path, data.Option, name.Option, store.Option, .. own, json],
            async context =>
            {
                SettingsReader settings = context.Settings;
                string folder = Secrets.CheckPath(context.Parsed.GetRequiredValue(path));
                if (string.IsNullOrWhiteSpace(folder) || folder.StartsWith('-'))
                {
                    throw new CliException(ExitCode.Usage, $"'{folder}' is not a valid {path.Name}. Name a folder.");
                }

                Job job = new(
                    Path.GetFullPath(folder), DataFolders.Find(settings.Read(data)), settings.Read(name),
                    settings.Read(store) is { } server ? LedgerSources.Server(server) : null,
                    suspend is null ? [] : settings.Read(suspend) ?? [], close is not null && settings.Read(close));
                bool asJson = settings.Read(json);
                if (job is { Client: not null, Store: not null })
                {
                    settings.Fault("--store is for a bank and --name for a client. Give only one of them.");
                }

                if (job.Client is not null && (job.Suspend.Length > 0 || job.ClosesAdmission))
                {
                    settings.Fault("--suspend and --close-admission are for a bank, and cannot be used with --name.");
                }

                settings.ThrowIfFaulty();
                BackupResult result = await run(job, context.Stopping);
                Console.Out.WriteLine(
                    asJson ? JsonSerializer.Serialize(result, OperationsJson.Default.BackupResult) : describe(result));
                return ExitCode.Done;
            });
    }

    private sealed record Job(
        string Path, DataFolders Data, string? Client, PostgresAddress? Store, string[] Suspend, bool ClosesAdmission);
}
