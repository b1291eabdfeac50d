using System.Collections.Concurrent;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>The accepted transfers that can never be paid, because another member has used their id, or that of another
/// row in their atomic batch. A lookup must not report that member's block as their result.</summary>
internal sealed class CopiedIds
{
    private readonly ConcurrentDictionary<TransferId, bool> _ids = new();
    private readonly string _path;

    /// <summary>Reads the file, and adds the stored transfers that a crash kept out of it.</summary>
    public CopiedIds(ClientFolder folder)
    {
        _path = Path.Combine(folder.Path, "copied-ids");
        foreach (string line in File.Exists(_path) ? File.ReadLines(_path) : [])
        {
            if (TransferId.TryParse(line, out TransferId id))
            {
                _ids[id] = true;
            }
        }

        Add(folder.OpenIntents.GroupBy(each => (each.Terms as TransferTerms.Atomic)?.Batch ?? each.Id)
            .Where(batch => batch.Any(IsCopied)).SelectMany(batch => batch.Select(row => row.Id)));

        bool IsCopied(Transfer own) => folder.Ledger.TryFind(own.Id, out long index, out _)
            && folder.Chain.Read(index, 1)[0].Movement?.Transfer.Signer != own.Signer;
    }

    public bool Contains(TransferId id) => _ids.ContainsKey(id);

    public void Add(IEnumerable<TransferId> ids)
    {
        // The line break comes first, so that a torn line cannot damage the next one.
        string lines = string.Concat(ids.Where(id => _ids.TryAdd(id, true)).Select(id => $"\n{id}"));
        if (lines.Length > 0)
        {
            FolderOwner.WriteText(_path, lines, FileMode.Append);
        }
    }
}
