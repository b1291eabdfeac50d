namespace Blockchain.Infrastructure.Files;

/// <summary>What errors advise about files. Advice never deletes or overwrites: it moves a stopped process's whole
/// folder or only a damaged file, and says what is lost.</summary>
public static class StorageAdvice
{
    public const string MoveFile = "Move only that file aside";

    public const string StartRestored = "start the bank once with --restored while its clients run";

    public const string RecoveryLimit =
        "The bank recovers only the missing blocks that a client has seen, so deposits may be lost (docs/restore.md).";

    public const string NewLedger = "'bank --new-ledger' starts over instead, without any account or balance.";

    public const string StartOver =
        "To start over, run 'blockchain fresh', which moves this machine's bank and all of its accounts aside";

    // 'queue' and 'history' cut long lists short. A statement does not, and it warns if the copy may be behind.
    public const string CheckBeforeRepeating =
        "wait until the client has reconnected and until 'queue' shows none of your transfers. After that, repeat a "
            + "payment only if 'statement' lacks it and gives no warning.";

    public const string RestartClient = $"Then restart the client, and {CheckBeforeRepeating}";

    /// <summary>For a key or an identity. Restoring the whole folder would give up the newer data beside it.</summary>
    public static string CopyFromBackup(string path) =>
        (File.Exists(path) ? $"{MoveFile}, and copy" : "Copy only")
            + $" {Path.GetFileName(path)} from the latest backup. Leave the other files as they are.";

    public static string MoveBank(string folder) => MoveFolder(folder, "bank", "it may have blocks that no copy has");

    public static string MoveClient(string folder) =>
        MoveFolder(folder, "client", "any key stays there, and its pending transfers will not be sent");

    public static string RestoreBank(string folder) =>
        $"{MoveBank(folder)} Then run 'blockchain restore' with a backup, or put back a complete copy of the folder "
            + $"and {StartRestored}. {RecoveryLimit}";

    /// <summary>For an error with several remedies, of which the reader picks one.</summary>
    public static string OnePerLine(string problem, params string[] remedies) =>
        string.Join($"{Environment.NewLine}  - ", [problem, .. remedies]);

    private static string MoveFolder(string folder, string process, string reason) =>
        $"With the {process} stopped, move the whole folder {folder} aside and keep it: {reason}.";
}
