using System.Collections;

namespace Blockchain.Core.Bytes;

/// <summary>An append-only list for per-block data. It grows in pages, whereas <see cref="List{T}"/> would copy all of
/// its items each time it doubles, and leave up to half of its memory unused.</summary>
internal sealed class PagedList<T> : IReadOnlyList<T>
    where T : unmanaged
{
    // With items of 8 bytes or more, a page is on the large object heap, so the garbage collector never copies it.
    private const int PageSize = 1 << 14;

    // Only the first page grows gradually, which keeps short lists small.
    private readonly List<List<T>> _pages = [[]];

    /// <inheritdoc/>
    public int Count { get; private set; }

    /// <summary>Gets or replaces an item.</summary>
    public T this[int index]
    {
        get => _pages[index / PageSize][index % PageSize];
        set => _pages[index / PageSize][index % PageSize] = value;
    }

    /// <summary>Appends an item.</summary>
    public void Add(T item)
    {
        if (_pages[^1].Count == PageSize)
        {
            _pages.Add(new List<T>(PageSize));
        }

        _pages[^1].Add(item);
        Count = checked(Count + 1);
    }

    public void Save(SnapshotWriter snapshot) => snapshot.Each(_pages, snapshot.Values);

    public void Load(SnapshotReader snapshot)
    {
        _pages.Clear();
        snapshot.Each(() =>
        {
            _pages.Add(_pages.Count == 0 ? [] : new List<T>(PageSize));
            snapshot.Values(_pages[^1]);
            Count += _pages[^1].Count;
        });
    }

    /// <inheritdoc/>
    public IEnumerator<T> GetEnumerator() => _pages.SelectMany(static page => page).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
