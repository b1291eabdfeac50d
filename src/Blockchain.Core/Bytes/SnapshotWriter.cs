using System.Runtime.InteropServices;

namespace Blockchain.Core.Bytes;

/// <summary>Writes values as they lie in memory, so that an array costs one copy even in an interpreter. Only the same
/// build of the program can read them, with <see cref="SnapshotReader"/>.</summary>
public sealed class SnapshotWriter(Action<ReadOnlySpan<byte>> write)
{
    private readonly CanonicalWriter _encoded = new();

    public void Value<T>(T value)
        where T : unmanaged => write(MemoryMarshal.AsBytes(new ReadOnlySpan<T>(in value)));

    public void Values<T>(ReadOnlySpan<T> values)
        where T : unmanaged
    {
        Value(values.Length);
        write(MemoryMarshal.AsBytes(values));
    }

    public void Values<T>(List<T> values)
        where T : unmanaged => Values<T>(CollectionsMarshal.AsSpan(values));

    public void Pairs<TKey, TValue>(Dictionary<TKey, TValue> pairs)
        where TKey : unmanaged
        where TValue : unmanaged => Values<KeyValuePair<TKey, TValue>>(pairs.ToArray());

    public void Text(string text) => Values(text.AsSpan());

    public void Each<T>(IReadOnlyCollection<T> items, Action<T> writeItem)
    {
        Value(items.Count);
        foreach (T item in items)
        {
            writeItem(item);
        }
    }

    /// <summary>Writes something that has a canonical form.</summary>
    public void Encoded(Action<CanonicalWriter> encode)
    {
        _encoded.Clear();
        encode(_encoded);
        Values(_encoded.Written);
    }
}
