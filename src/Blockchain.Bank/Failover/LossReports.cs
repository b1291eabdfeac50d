using Blockchain.Bank.Store;

namespace Blockchain.Bank.Failover;

/// <summary>Every loss that this process has found or read. It keeps them because another failover can lose the reports
/// too.</summary>
/// <param name="tell">Takes a message for the operator.</param>
public sealed class LossReports(Action<string> tell)
{
    private const int MaxNamed = 10;

    // A standby's statements time out after two seconds.
    private const int MaxPerStatement = 1_024;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, LostEntry> _known = [];
    private bool _hasUnsaved;

    /// <summary>Names the first few entries on one line.</summary>
    public static string Summarize(IReadOnlyCollection<LostEntry> entries) => string.Join("; ", entries.Take(MaxNamed))
        + (entries.Count > MaxNamed ? $"; {entries.Count - MaxNamed} more" : string.Empty);

    /// <summary>Takes what this bank has found to be lost. <see cref="Save"/> stores it.</summary>
    public void Add(IEnumerable<LostEntry> entries)
    {
        lock (_gate)
        {
            if (Remember(entries) is [_, ..] added)
            {
                _hasUnsaved = true;
                tell($"reports that a failover has lost confirmed entries: {Summarize(added)}. At the active bank, "
                    + "'blockchain admin status' lists them");
            }
        }
    }

    /// <param name="mayBeRolledBack">Whether the table may have lost what was saved before.</param>
    public void Save(ILossTable table, bool mayBeRolledBack)
    {
        lock (_gate)
        {
            foreach (LostEntry[] entries in _hasUnsaved || mayBeRolledBack ? _known.Values.Chunk(MaxPerStatement) : [])
            {
                table.Add(entries);
            }

            _hasUnsaved = false;
        }
    }

    /// <summary>Reads the open reports of all banks.</summary>
    public IReadOnlyList<LostEntry> ReadOpen(ILossTable table)
    {
        IReadOnlyList<LostEntry> open = table.ReadOpen();
        lock (_gate)
        {
            Remember(open);
        }

        return open;
    }

    private LostEntry[] Remember(IEnumerable<LostEntry> entries) =>
        [.. entries.Where(entry => _known.TryAdd(entry.Id, entry))];
}
