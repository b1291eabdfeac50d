namespace Blockchain.Cli.Ledgers;

/// <summary>Says every few seconds how far the download of a ledger has come. A short one stays silent.</summary>
/// <param name="output">Null to say nothing.</param>
internal sealed class DownloadProgress(string title, TextWriter? output, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private long _reportedAt = time.GetTimestamp();

    /// <summary>Reports to standard error if that is a terminal.</summary>
    public static DownloadProgress InTerminal(string title) =>
        new(title, Console.IsErrorRedirected ? null : Console.Error, TimeProvider.System);

    /// <summary>Does so for the ledger that a claim or a rejoin downloads.</summary>
    public static void ShowForAccount() =>
        Client.Links.VerifiedLedger.Progress = Console.IsErrorRedirected ? null : InTerminal("the ledger").Report;

    /// <param name="expected">How many blocks the source has at least; 0 if that is unknown.</param>
    public void Report(long blocks, long expected)
    {
        if (time.GetElapsedTime(_reportedAt) < Interval)
        {
            return;
        }

        _reportedAt = time.GetTimestamp();
        output?.WriteLine(expected > blocks
            ? $"downloading {title}: {blocks} of {expected} blocks"
            : $"downloading {title}: {blocks} blocks so far");
    }
}
