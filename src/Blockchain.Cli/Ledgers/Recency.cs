using Blockchain.Bookkeeping.Statements;

namespace Blockchain.Cli.Ledgers;

/// <summary>How recent a copy of a ledger is. A valid copy may still be long out of date.</summary>
/// <param name="LastBlock">The time of its last block; null if it has none.</param>
/// <param name="Backup">When it was backed up; null if it is not a backup.</param>
internal readonly record struct Recency(DateTimeOffset? LastBlock, DateTimeOffset? Backup)
{
    /// <summary>The time zone of <see cref="Describe"/>.</summary>
    public Zone Zone { get; init; }

    /// <summary>For a source that has been read.</summary>
    /// <param name="lastBlockMs">The Unix time of its last block, which a faulty payer may have chosen.</param>
    public static Recency Of(LedgerSource source, long? lastBlockMs) => new(
        lastBlockMs is { } time
            ? DateTimeOffset.FromUnixTimeMilliseconds(
                Math.Clamp(time, 0, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()))
            : null,
        source.BackupTime);

    /// <summary>A line for each known time.</summary>
    public IEnumerable<string> Describe(DateTimeOffset now) =>
        new[] { Line("last block dated", LastBlock, now), Line("backup taken", Backup, now) }.OfType<string>();

    private string? Line(string label, DateTimeOffset? time, DateTimeOffset now)
    {
        if (time is not { } at)
        {
            return null;
        }

        string age = (now - at).Days switch
        {
            < 0 => " (in the future)",
            0 => string.Empty,
            var days => $" ({VerificationText.Plural(days, "day")} ago)",
        };
        return $"{label} {Zone.Format(at.ToUnixTimeMilliseconds())}{age}";
    }
}
