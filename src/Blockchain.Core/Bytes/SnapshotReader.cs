using System.Runtime.InteropServices;

namespace Blockchain.Core.Bytes;

/// <summary>Reads what <see cref="SnapshotWriter"/> wrote. It validates nothing, so the caller must know that the bytes
/// are intact.</summary>
/// <param name="fill">Fills a buffer with the next bytes, or throws.</param>
public sealed class SnapshotReader(Action<Span<byte>> fill)
{
    public delegate T Decoder<T>(ref CanonicalReader reader);

    public T Value<T>()
        where T : unmanaged
    {
        T value = default;
        fill(MemoryMarshal.AsBytes(new Span<T>(ref value)));
        return value;
    }

    public T[] Values<T>()
        where T : unmanaged
    {
        T[] values = new T[Value<int>()];
        fill(MemoryMarshal.AsBytes(values.AsSpan()));
        return values;
    }

    /// <summary>Replaces the items of a list.</summary>
    public void Values<T>(List<T> values)
        where T : unmanaged
    {
        CollectionsMarshal.SetCount(values, Value<int>());
        fill(MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(values)));
    }

    public void Pairs<TKey, TValue>(Dictionary<TKey, TValue> pairs)
        where TKey : unmanaged
        where TValue : unmanaged =>
        Array.ForEach(Values<KeyValuePair<TKey, TValue>>(), pair => pairs.Add(pair.Key, pair.Value));

    public string Text() => new(Values<char>());

    public void Each(Action readItem)
    {
        for (int left = Value<int>(); left > 0; left--)
        {
            readItem();
        }
    }

    public T Encoded<T>(Decoder<T> decode)
    {
        CanonicalReader reader = new(Values<byte>());
        return decode(ref reader);
    }
}
