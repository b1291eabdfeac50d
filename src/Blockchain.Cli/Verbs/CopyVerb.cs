using System.CommandLine;
using System.Globalization;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain copy SOURCE STORE</c>: takes the ledger of a stopped bank to PostgreSQL, or back.</summary>
public static class CopyVerb
{
    private const string BackupHint = "To copy the ledger of a running bank, use 'blockchain backup'.";

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Argument<string> source = new("SOURCE")
        {
            Description = "A stopped bank's folder, or a PostgreSQL connection string.",
        };
        Argument<string> target = new("STORE")
        {
            Description = "Destination folder or connection string. It must not contain a ledger.",
        };
        return Verb.Create(
            "copy",
            "Copies the ledger of a stopped bank into another store, checks it block by block, and retires the source.",
            "blockchain copy ~/.local/share/blockchain/bank \"Host=db1;Database=ledger;Username=bank\"",
            [source, target],
            context => RunAsync(
                context.Parsed.GetRequiredValue(source), context.Parsed.GetRequiredValue(target), context.Stopping));
    }

    private static async Task<int> RunAsync(string from, string to, CancellationToken cancel)
    {
        if (BackupSource.IsOne(from))
        {
            AuditReport report =
                await BankBackup.CopyLedgerAsync(from, () => OpenAsync(to, isTarget: true, cancel), cancel);
            return Report(report.Count, report.Head);
        }

        using ILedgerStore source = await OpenAsync(from, isTarget: false, cancel);
        LedgerCopy.ThrowIfEmpty(source);
        using ILedgerStore target = await OpenAsync(to, isTarget: true, cancel);
        BankPolicy policy = StoredPolicy.Parse(source.ReadPolicy());
        if (policy.IsRetired || (!PostgresAddress.IsMeant(from) && OriginMark.IsCopy(new(Path.GetFullPath(from)))))
        {
            // The target inherits this, and so waits for the operator as the source would have.
            StoredPolicy.Save(source, policy.WithHold(backupMs: 0));
        }

        LedgerState copy = await Task.Run(() => LedgerCopy.Run(source, target, cancel), cancel);
        StoredPolicy.Save(source, StoredPolicy.Parse(source.ReadPolicy()) with { IsRetired = true });
        source.Close();
        target.Close();
        return Report(copy.Count, copy.Head);
    }

    private static int Report(long count, Hash head)
    {
        Console.Out.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"{count:N0} blocks were copied and checked; head {head.Short}"));
        return ExitCode.Done;
    }

    // Both are held, so that no bank writes meanwhile.
    private static async Task<ILedgerStore> OpenAsync(string text, bool isTarget, CancellationToken cancel)
    {
        if (PostgresAddress.IsMeant(text))
        {
            PostgresAddress address = LedgerSources.Server(text);
            address.EnsureRoomToRead();
            PostgresStandby standby = new(
                address, "blockchain copy", static _ => { },
                static what => Console.Error.WriteLine($"blockchain: copy {what}"));
            return await standby.TakeAsync(isBackup: isTarget, cancel);
        }

        if (text.Contains("://", StringComparison.Ordinal))
        {
            throw new CliException(
                ExitCode.Usage,
                $"copy takes a directory or a PostgreSQL connection string, not a bank's address. {BackupHint}");
        }

        if (!isTarget && FolderLock.IsHeld(text))
        {
            throw new CliException(ExitCode.Failed, $"{text} is in use by a running bank. Stop it first. {BackupHint}");
        }

        LedgerFolder folder = new(Path.GetFullPath(Secrets.CheckPath(text)));

        // There is no --data here. A folder named "bank" is part of a data folder, even if it does not exist yet.
        DirectoryInfo place = new(folder.Path);
        FolderOwner.Register(place is { Name: "bank", Parent: { } data } ? data.FullName : folder.Path);
        if (!isTarget)
        {
            folder.EnsureUnused();
        }
        else if (folder.FindData() is not null)
        {
            folder.EnsureStopped();
            throw new CliException(
                ExitCode.Failed,
                $"there is already a ledger in {folder.Path}. Specify another folder, or make room. "
                    + $"{StorageAdvice.MoveBank(folder.Path)} This command copies no key, so copy bank.key and any "
                    + $"invitation afterward. If the source may be older, {StorageAdvice.StartRestored}.");
        }

        return SqliteLedgerStore.Open(folder, mayBegin: isTarget, isBackup: false, new LedgerReplay());
    }
}
