using Blockchain.Core.Bytes;
using Entry = System.Collections.Generic.KeyValuePair<
    Blockchain.Core.Ledger.TransferId, (int Index, Blockchain.Core.Ledger.Outcome Outcome)>;

namespace Blockchain.Core.Ledger;

/// <summary>
/// Where each transfer stands, by id: a thousand small dictionaries. Which one it is comes from the time in the id (RFC
/// 9562, section 5.7), so that what is looked up now lies where the last ones did, in the processor's cache. With one
/// large dictionary a client that starts with 10^6 blocks takes 249 MB instead of 215, and a tenth to a fifth more
/// processor time.
/// </summary>
internal sealed class TransferIndex
{
    private const int Parts = 1 << 10;

    // The time is in milliseconds, in the first 48 of 128 bits. The ids of 64 ms share a part, which is used again
    // 65 s later.
    private const int TimeShift = 80 + 6;

    private readonly Dictionary<TransferId, (int Index, Outcome Outcome)>?[] _parts =
        new Dictionary<TransferId, (int Index, Outcome Outcome)>?[Parts];

    // The parts of a snapshot that have not been used yet. Hashing all of their ids would slow down a start.
    private Entry[]?[]? _unopened;

    /// <summary>Finds a transfer.</summary>
    /// <param name="place">Index of its block, and what came of it, when the result is true.</param>
    public bool TryFind(TransferId id, out (int Index, Outcome Outcome) place)
    {
        place = default;
        return Open(PartOf(id))?.TryGetValue(id, out place) ?? false;
    }

    /// <summary>Notes where a transfer stands, in the place of what was noted before.</summary>
    public void Set(TransferId id, int index, Outcome outcome) =>
        (Open(PartOf(id)) ?? (_parts[PartOf(id)] = []))[id] = (index, outcome);

    public void Save(SnapshotWriter snapshot)
    {
        for (int part = 0; part < Parts; part++)
        {
            snapshot.Values<Entry>(_unopened?[part] ?? _parts[part]?.ToArray());
        }
    }

    public void Load(SnapshotReader snapshot)
    {
        _unopened = new Entry[Parts][];
        for (int part = 0; part < Parts; part++)
        {
            _unopened[part] = snapshot.Values<Entry>();
        }
    }

    private Dictionary<TransferId, (int Index, Outcome Outcome)>? Open(int part)
    {
        if (_unopened?[part] is { } entries)
        {
            (_parts[part], _unopened[part]) = (new(entries), null);
        }

        return _parts[part];
    }

    private static int PartOf(TransferId id) => (int)(id.Value >> TimeShift) & (Parts - 1);
}
