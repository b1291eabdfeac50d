using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Hosting.Commands.Json;

/// <summary>The JSON objects of an export or a receipt, in a file or a pipe. The first can be inspected without
/// consuming it. After <see cref="Dispose"/>, a regular file can be read again from the start.</summary>
/// <param name="path">The file, or <see cref="StandardInput"/>.</param>
public sealed class ExportFile(string path) : IDisposable
{
    /// <summary>The path that means standard input.</summary>
    public const string StandardInput = "-";

    /// <summary>The size limit of a block of a bank's ledger, in characters.</summary>
    public const int MaxBlockLength = 1 << 16;

    private readonly List<long> _lines = [];
    private JsonObjectReader? _reader;
    private Lazy<byte[]?>? _peeked;
    private bool _isPipe;

    /// <summary>The size limit of a receipt, in characters. A receipt holds every block up to the next checkpoint, so
    /// only memory bounds it.</summary>
    public static int MaxReceiptLength => (int)Math.Min(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 16, 1 << 29);

    /// <summary>Whether <see cref="Peek"/> has found something that is not even a damaged export or receipt.</summary>
    public bool IsOfAnotherKind { get; private set; }

    /// <summary>The first object; empty if it is missing or malformed, which <see cref="Read"/> then reports.</summary>
    public byte[] Peek()
    {
        try
        {
            byte[] first = (_peeked ??= new(() => ReadNext(MaxReceiptLength, ReceiptPrefix.IsPossible))).Value ?? [];
            IsOfAnotherKind = first is not [] && !HasOwnMember(first);
            return first;
        }
        catch (FormatFaultException)
        {
            // An export with a NUL beside each letter needs the advice to save it as UTF-8.
            IsOfAnotherKind = _reader?.ReadAroundFault() is { } text
                && !HasOwnMember(Encoding.UTF8.GetBytes(text.Replace("\0", "")));
            return [];
        }
        finally
        {
            if (!_isPipe)
            {
                Dispose();
            }
        }
    }

    /// <summary>Reads the next object as UTF-8.</summary>
    /// <exception cref="FormatFaultException">It is missing, malformed or too long.</exception>
    public byte[] Read(int maxLength) =>
        ReadOrEnd(maxLength) ?? throw new FormatFaultException("the file is truncated here");

    /// <summary>Reads the next object as UTF-8; null at the end of the file.</summary>
    /// <exception cref="FormatFaultException">It is malformed or too long.</exception>
    public byte[]? ReadOrEnd(int maxLength)
    {
        (Lazy<byte[]?>? peeked, _peeked) = (_peeked, null);
        return peeked is null ? ReadNext(maxLength) : peeked.Value;
    }

    /// <summary>Reads past the last object, and returns whether the file ends there.</summary>
    public bool ReadEnd()
    {
        try
        {
            return ReadNext(maxLength: 0) is null;
        }
        catch (FormatFaultException)
        {
            return false;
        }
    }

    /// <summary>The line on which the object with this index starts; null if reading did not get that far.</summary>
    public long? LineOf(long index) => index >= 0 && index < _lines.Count ? _lines[(int)index] : null;

    /// <inheritdoc/>
    public void Dispose()
    {
        _reader?.Dispose();
        (_reader, _peeked) = (null, null);
    }

    private static bool HasOwnMember(ReadOnlySpan<byte> text) => text.StartsWith("{\"index\":"u8)
        || text.IndexOf("\"kind\""u8) >= 0 || text.IndexOf("\"epoch\""u8) >= 0 || text.IndexOf("\"header\""u8) >= 0;

    private byte[]? ReadNext(int maxLength, Func<byte[], bool>? mayExceedBlock = null)
    {
        _reader ??= Open();
        try
        {
            return _reader.Read(maxLength, MaxBlockLength, mayExceedBlock);
        }
        finally
        {
            _lines.Add(_reader.Line);
        }
    }

    private JsonObjectReader Open()
    {
        if (_isPipe)
        {
            throw new CliException(
                ExitCode.Usage, $"{path} is a pipe, but this subcommand reads its source twice. Save it to a file.");
        }

        StreamReader text = path == StandardInput ? UserText.Open(Console.OpenStandardInput()) : UserText.Open(path);
        _isPipe = !text.BaseStream.CanSeek;
        _lines.Clear();
        return new JsonObjectReader(text);
    }
}
