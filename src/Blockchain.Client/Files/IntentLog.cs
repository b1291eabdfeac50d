using System.Buffers.Binary;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>
/// The transfers that were accepted from the user and are not settled (FORMAT.md, "Files of a client"): one record when
/// one is accepted, one when it is settled. It is written afresh at every start, so it does not grow from life to life.
/// One thread at a time may use it.
/// </summary>
public sealed class IntentLog : IDisposable
{
    private const int Version = 4;
    private const byte Header = 0;
    private const byte Accepted = 1;
    private const byte Settled = 2;
    private const byte Anchored = 3;
    private const byte Named = 4;
    private const int MaxNameCharacters = 64;
    private const int PrefixBytes = 2;
    private const int ChecksumBytes = 4;
    private const int MaxRecordBytes = PrefixBytes + 1 + Transfer.FixedBytes + TransferTerms.MaxBytes
        + (4 * (Limits.MemoCharacters + Limits.PaymentKeyCharacters)) + ChecksumBytes;

    private const long CompactAboveBytes = 16 << 20;
    private readonly string _path;
    private readonly OpenFileGuard _guard = new(StorageAdvice.RestartClient);
    private readonly CanonicalWriter _pending = new();
    private readonly CanonicalWriter _content = new();
    private readonly CanonicalWriter _record = new();
    private readonly Dictionary<TransferId, Transfer> _open = [];
    private readonly List<TransferId> _order = [];
    private readonly Dictionary<TransferId, IntentOrigin> _origins = [];

    // The last anchor in the file, which applies to the transfers after it.
    private IntentOrigin? _origin;
    private DurableFile _file;
    private bool _disposed;

    private IntentLog(
        string path, IEnumerable<Transfer> open, Func<Transfer, IntentOrigin?> originOf, HashSet<TransferId> finished)
    {
        _path = path;
        Finished = finished;
        foreach (Transfer transfer in open)
        {
            Add(transfer, originOf(transfer));
        }

        _file = Compact();
    }

    /// <summary>The transfers that were noted as settled when the log was opened, and that the stored chain lacked.
    /// </summary>
    internal IReadOnlySet<TransferId> Finished { get; }

    /// <summary>The origin of each open transfer that has one.</summary>
    internal IReadOnlyDictionary<TransferId, IntentOrigin> Origins => _origins;

    /// <summary>The transfers that are not settled, whether or not the file at its path still has them.</summary>
    internal IReadOnlyCollection<Transfer> Unsettled => _open.Values;

    /// <summary>Opens the log, cuts a torn tail and forgets what is settled.</summary>
    /// <param name="open">The transfers accepted and not noted as settled, in the order of acceptance.</param>
    /// <exception cref="IntegrityException">A record before the last one is damaged.</exception>
    /// <exception cref="StoreFaultException">It cannot be read or written.</exception>
    public static IntentLog Open(string path, out IReadOnlyList<Transfer> open) => Open(path, null, out open);

    /// <summary>The same, and binds the transfers of earlier releases to the stored chain.</summary>
    internal static IntentLog Open(string path, LedgerState? ledger, out IReadOnlyList<Transfer> open)
    {
        Contents contents = new();
        open = ReadFile(path, contents, ledger);
        if (ledger is not null)
        {
            // An atomic batch is held as a whole or not at all.
            foreach (IGrouping<TransferId, Transfer> batch in open.Where(each => contents.Origins[each.Id] is null)
                .GroupBy(each => (each.Terms as TransferTerms.Atomic)?.Batch ?? each.Id))
            {
                IntentOrigin origin = IntentOrigin.Assume(batch, ledger);
                batch.ToList().ForEach(row => contents.Origins[row.Id] = origin);
            }
        }

        contents.Finished.RemoveWhere(id => ledger?.TryFind(id, out _, out _) != false);
        return new IntentLog(path, open, transfer => contents.Origins[transfer.Id], contents.Finished);
    }

    /// <summary>Reads the open transfers without changing the file. It fails as <c>Open</c> does.</summary>
    internal static (Transfer Transfer, IntentOrigin? Origin)[] Peek(string path)
    {
        Contents contents = new();
        return [.. ReadFile(path, contents, ledger: null).Select(each => (each, contents.Origins[each.Id]))];
    }

    /// <summary>Notes an accepted transfer; it is safe after <see cref="Flush"/>.</summary>
    public void Accept(Transfer transfer) => Accept(transfer, null);

    /// <param name="anchor">Null for the same as the previous transfer's.</param>
    internal void Accept(Transfer transfer, BlockRef? anchor)
    {
        Add(transfer, anchor is { } block && block != _origin?.Anchor ? new IntentOrigin(block) : _origin);
        WriteAccepted(_pending, transfer);
    }

    /// <summary>Durably detaches every open transfer from a chain that the client gives up.</summary>
    internal void HoldAll(LedgerState ledger)
    {
        foreach (Transfer transfer in _open.Values)
        {
            _origins[transfer.Id] = _origins[transfer.Id].Abandon(transfer, ledger);
        }

        Rewrite();
    }

    /// <summary>Notes a settled transfer.</summary>
    public void Settle(TransferId id)
    {
        if (_open.Remove(id))
        {
            _origins.Remove(id);
            WriteSettled(_pending, id);
        }
    }

    /// <summary>Writes what was noted.</summary>
    /// <exception cref="StoreFaultException">The disk is full or broken.</exception>
    public void Flush(bool durably)
    {
        if (_file.Length > CompactAboveBytes && _open.Count * 2L * Transfer.FixedBytes < _file.Length / 2)
        {
            Rewrite();
            return;
        }

        if (durably)
        {
            _file.Reserve(_pending.Length);
        }

        _file.Append(_pending.Written);
        _pending.Clear();
        if (durably)
        {
            _file.Flush();
            _guard.Check();
        }
    }

    /// <exception cref="StoreFaultException">Transfers are pending, and the next start may not find them.</exception>
    internal void EnsurePendingAreKept()
    {
        if (_open.Count > 0)
        {
            _guard.Check();
        }
    }

    /// <summary>Closes the file, without the zeros behind its end. May be called again.</summary>
    public void Dispose()
    {
        if (_disposed)
        {
            return;
        }

        _disposed = true;
        try
        {
            _file.Cut(_file.Length);
        }
        catch (StoreFaultException)
        {
            // They may stay: whoever opens the file passes over them.
        }

        _file.Dispose();
    }

    private static IReadOnlyList<Transfer> ReadFile(string path, Contents contents, LedgerState? ledger)
    {
        try
        {
            byte[] bytes = File.Exists(path) ? File.ReadAllBytes(path) : [];
            return AtomicBatch.WithoutFragments(Read(bytes, contents, path, ledger));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
    }

    private static IReadOnlyList<Transfer> Read(
        ReadOnlySpan<byte> bytes, Contents contents, string path, LedgerState? ledger)
    {
        int at = 0;
        while (at < bytes.Length)
        {
            ReadOnlySpan<byte> rest = bytes[at..];
            int length = rest.Length < PrefixBytes ? 0 : BinaryPrimitives.ReadUInt16BigEndian(rest);
            int size = PrefixBytes + length + ChecksumBytes;
            if (rest.Length < size || !ChainFormat.ChecksumHolds(rest[..size]))
            {
                if (IsDamage(rest, size))
                {
                    ReadPastDamage(rest, contents, path);
                    throw IntentDamage.Explain(path, contents.Pending, ledger);
                }

                break;
            }

            Apply(rest.Slice(PrefixBytes, length), contents, path);
            at += size;
        }

        return contents.Pending;
    }

    // The result is only shown. The damaged record may be a cancellation, so none of these transfers may be sent.
    private static void ReadPastDamage(ReadOnlySpan<byte> rest, Contents contents, string path)
    {
        for (int at = 1; at + PrefixBytes < rest.Length; at++)
        {
            int length = BinaryPrimitives.ReadUInt16BigEndian(rest[at..]);
            if (length <= MaxRecordBytes && rest[at + PrefixBytes] is Accepted or Settled && IsRecordAt(rest, at))
            {
                Apply(rest.Slice(at + PrefixBytes, length), contents, path);
                at += PrefixBytes + length + ChecksumBytes - 1;
            }
        }
    }

    // The checksum matches, so this is not a torn write: a record that is not understood must not be dropped.
    private static void Apply(ReadOnlySpan<byte> content, Contents contents, string path)
    {
        try
        {
            CanonicalReader reader = new(content);
            switch (reader.U8())
            {
                case Header:
                    if (reader.U32() is > Version and var version)
                    {
                        throw StoreFaults.Newer(path, $"format {version}");
                    }

                    break;
                case Accepted:
                    contents.Add(ReadAccepted(ref reader));
                    break;
                case Anchored:
                    contents.Origin = new IntentOrigin(new BlockRef(reader.U64(), reader.Hash()));
                    break;
                case Named:
                    contents.Name(new TransferId(reader.U128()), reader.U32(), reader.Text(MaxNameCharacters));
                    break;
                case Settled:
                    contents.Finish(new TransferId(reader.U128()));
                    break;
                case var kind:
                    throw StoreFaults.Newer(path, $"record kind {kind}");
            }

            reader.End();
        }
        catch (FormatFaultException fault)
        {
            throw new IntegrityException(
                -1, $"{path} has a record that cannot be read: {fault.Message}. It may hold an accepted transfer, so "
                    + "the file was left unchanged");
        }
    }

    // A record of 0.1.0 ends after the memo.
    private static Transfer ReadAccepted(ref CanonicalReader reader)
    {
        CanonicalReader ahead = reader;
        Transfer.ReadFormat1(ref ahead);
        return ahead.Remaining > 0 ? Transfer.Read(ref reader) : Transfer.ReadFormat1(ref reader);
    }

    /// <summary>
    /// A crash damages only what was written last. Whole records behind a damaged one mean that something else changed
    /// the file, and a transfer that the user saw accepted may be gone: that is not for a program to pass over.
    /// </summary>
    private static bool IsDamage(ReadOnlySpan<byte> rest, int size)
    {
        // The length itself may be the damaged part. A length of zero is reserved space that was never written.
        bool isFollowed = IsRecordAt(rest, size);
        for (int at = 1; at <= MaxRecordBytes && size > PrefixBytes + ChecksumBytes; at++)
        {
            isFollowed |= IsRecordAt(rest, at);
        }

        return isFollowed;
    }

    private static bool IsRecordAt(ReadOnlySpan<byte> bytes, int at)
    {
        if (at + PrefixBytes + ChecksumBytes >= bytes.Length)
        {
            return false;
        }

        int end = at + PrefixBytes + BinaryPrimitives.ReadUInt16BigEndian(bytes[at..]) + ChecksumBytes;
        return end <= bytes.Length && ChainFormat.ChecksumHolds(bytes[at..end]);
    }

    private void Add(Transfer transfer, IntentOrigin? origin)
    {
        _open.Add(transfer.Id, transfer);
        _order.Add(transfer.Id);
        if (origin is not null)
        {
            _origins.Add(transfer.Id, origin);
        }
    }

    private void WriteAccepted(CanonicalWriter target, Transfer transfer)
    {
        if (_origins.TryGetValue(transfer.Id, out IntentOrigin? origin) && origin.Anchor != _origin?.Anchor)
        {
            _origin = new IntentOrigin(origin.Anchor);
            _content.U8(Anchored);
            _content.U64(origin.Anchor.Index);
            _content.Hash(origin.Anchor.Hash);
            WriteRecord(target);
        }

        _content.U8(Accepted);
        transfer.Write(_content);
        WriteRecord(target);
        foreach ((int account, string name) in origin?.Names ?? [])
        {
            _content.U8(Named);
            _content.U128(transfer.Id.Value);
            _content.U32(account);
            _content.Text(name);
            WriteRecord(target);
        }
    }

    private void WriteSettled(CanonicalWriter target, TransferId id)
    {
        _content.U8(Settled);
        _content.U128(id.Value);
        WriteRecord(target);
    }

    private void WriteRecord(CanonicalWriter target)
    {
        _record.U16((ushort)_content.Length);
        _record.Raw(_content.Written);
        ChainFormat.AppendChecksum(_record);
        target.Raw(_record.Written);
        _content.Clear();
        _record.Clear();
    }

    private void Rewrite()
    {
        _guard.Check();
        _pending.Clear();
        _file.Dispose();
        _file = Compact();
    }

    private DurableFile Compact()
    {
        _origin = null;
        CanonicalWriter writer = new();
        _content.U8(Header);
        _content.U32(Version);
        WriteRecord(writer);
        List<TransferId> open = [.. _order.Where(_open.ContainsKey)];
        foreach (TransferId id in open.Count > 0 ? Finished : Enumerable.Empty<TransferId>())
        {
            WriteSettled(writer, id);
        }

        foreach (TransferId id in open)
        {
            WriteAccepted(writer, _open[id]);
        }

        _order.Clear();
        _order.AddRange(open);
        DurableFile.Replace(_path, writer.Written);
        DurableFile file = DurableFile.Open(_path);
        _guard.Watch(_path);
        return file;
    }

    /// <summary>What the records that have been read so far amount to.</summary>
    private sealed class Contents
    {
        public Dictionary<TransferId, Transfer> Open { get; } = [];

        public List<TransferId> Order { get; } = [];

        public HashSet<TransferId> Finished { get; } = [];

        public Dictionary<TransferId, IntentOrigin?> Origins { get; } = [];

        public IntentOrigin? Origin { get; set; }

        // A transfer that was settled and accepted again stands in the order twice.
        public IReadOnlyList<Transfer> Pending => [.. Order.Distinct().Where(Open.ContainsKey).Select(id => Open[id])];

        public void Add(Transfer transfer)
        {
            if (!Open.TryAdd(transfer.Id, transfer))
            {
                throw new FormatFaultException($"transfer {transfer.Id} is accepted twice");
            }

            Order.Add(transfer.Id);
            Origins[transfer.Id] = Origin;
        }

        public void Finish(TransferId id)
        {
            Open.Remove(id);
            Finished.Add(id);
        }

        public void Name(TransferId id, int account, string name)
        {
            IntentOrigin origin = Origins.GetValueOrDefault(id)
                ?? throw new FormatFaultException($"transfer {id} has a name but no anchor");
            Origins[id] = origin with { Names = origin.Names.SetItem(account, name) };
        }
    }
}
