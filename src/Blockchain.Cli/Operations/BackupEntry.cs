using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Bank.Store;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Operations;

/// <summary>One of the automatic backups in a folder. Their numbers give their order, whatever the clock has done.
/// </summary>
/// <param name="End">Its last block; null if it cannot be read.</param>
/// <param name="Settings">See <see cref="SettingsOf"/>.</param>
internal sealed partial record BackupEntry(string Path, long Number, string Day, Checkpoint? End, string? Settings)
{
    public static string NameOf(long number, DateTimeOffset time) =>
        string.Create(CultureInfo.InvariantCulture, $"{number:D8}-{time.UtcDateTime:yyyy-MM-dd'T'HHmm}Z");

    /// <summary>The automatic backups in a folder, newest first.</summary>
    public static BackupEntry[] List(string folder) =>
    [
        .. from entry in new DirectoryInfo(folder).GetDirectories()
           let name = NamePattern().Match(entry.Name)
           where name.Success && entry.LinkTarget is null
           let number = long.Parse(name.Groups[1].Value, CultureInfo.InvariantCulture)
           orderby number descending
           select Read(new BackupEntry(entry.FullName, number, name.Groups[2].Value, null, null)),
    ];

    /// <summary>A fingerprint of what a backup holds besides blocks.</summary>
    public static string SettingsOf(BankPolicy policy, string payers) =>
        StoredPolicy.Serialize(policy) + (File.Exists(payers) ? BackupManifest.Digest(payers) : null);

    private static BackupEntry Read(BackupEntry entry)
    {
        try
        {
            LedgerFolder backup = new(entry.Path);
            using SqliteLedger ledger = SqliteLedger.OpenStopped(backup);
            BankPolicy policy = StoredPolicy.Parse(ledger.ReadPolicy());
            return entry with
            {
                End = ledger.ReadCheckpoint(),
                Settings = SettingsOf(policy, BankBackup.PayersIn(backup)),
            };
        }
        catch (Exception fault) when (fault is IntegrityException or StoreFaultException or IOException
            or UnauthorizedAccessException)
        {
            return entry;
        }
    }

    [GeneratedRegex("^([0-9]{8,18})-([0-9]{4}-[0-9]{2}-[0-9]{2})T[0-9]{4}Z$")]
    private static partial Regex NamePattern();
}
