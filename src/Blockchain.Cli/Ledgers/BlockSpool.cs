using Blockchain.Core.Audit;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Ledgers;

/// <summary>Keeps the blocks of an audit in a temporary file, so that a later pass need not parse or download them
/// again. It gives up silently if the file cannot be written, because the source still has them.</summary>
internal sealed class BlockSpool(Func<Stream> create) : IDisposable
{
    private const int BufferBytes = 1 << 16;

    private Stream? _file;
    private BinaryWriter? _writer;
    private long _count;

    public BlockSpool()
        : this(CreateFile)
    {
    }

    /// <summary>Discards what it holds, and expects block 0.</summary>
    public void Start()
    {
        Dispose();
        try
        {
            _file = create();
            (_writer, _count) = (new BinaryWriter(new BufferedStream(_file, BufferBytes)), 0);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // There is no usable temporary folder.
        }
    }

    public void Add(ReadOnlySpan<byte> canonical)
    {
        try
        {
            _writer?.Write(canonical.Length);
            _writer?.Write(canonical);
            _count++;
        }
        catch (IOException)
        {
            Dispose();
        }
    }

    /// <summary>Starts a pass over the blocks, and ends any earlier one.</summary>
    /// <returns>Null if they were not all kept.</returns>
    public IEnumerable<RawBlock>? Read()
    {
        try
        {
            _writer?.BaseStream.Seek(0, SeekOrigin.Begin);
        }
        catch (IOException)
        {
            Dispose();
        }

        return _writer is null ? null : Read(new BinaryReader(_writer.BaseStream));
    }

    // The buffer is dropped, because flushing it to a full disk would throw.
    public void Dispose()
    {
        _file?.Dispose();
        (_file, _writer) = (null, null);
    }

    // Only its owner can open it, and it loses its name at once, so that a killed process leaves nothing behind.
    private static FileStream CreateFile()
    {
        string path = Path.GetTempFileName();
        try
        {
            return FolderOwner.Open(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, buffer: 0);
        }
        finally
        {
            FolderOwner.Delete(path);
        }
    }

    private IEnumerable<RawBlock> Read(BinaryReader reader)
    {
        for (long index = 0; index < _count; index++)
        {
            yield return new RawBlock(index, reader.ReadBytes(reader.ReadInt32()), null);
        }
    }
}
