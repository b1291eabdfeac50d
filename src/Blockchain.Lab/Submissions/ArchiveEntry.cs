using System.IO.Compression;
using System.Text;

namespace Blockchain.Lab.Submissions;

/// <summary>An entry of a zip file.</summary>
/// <param name="File">Its content; null for a folder.</param>
internal sealed record ArchiveEntry(string Name, ZipArchiveEntry? File = null) : Entry(Name)
{
    /// <summary>A folder's entries by name; null for a file.</summary>
    public SortedDictionary<string, ArchiveEntry>? Named { get; } = File is null ? new(StringComparer.Ordinal) : null;

    /// <summary>Why it must not be unpacked, if it must not.</summary>
    public string? Fault { get; set; }

    /// <inheritdoc/>
    public override IEnumerable<Entry>? Children => Named?.Values;

    /// <summary>Whether it is a symbolic link.</summary>
    public bool IsLink => ((File?.ExternalAttributes >> 16) & 0xF000) == 0xA000;

    /// <summary>Whether its owner may execute it.</summary>
    public bool IsExecutable => ((File?.ExternalAttributes >> 16) & (int)UnixFileMode.UserExecute) > 0;

    /// <summary>The most bytes that <see cref="CopyTo"/> reads or writes.</summary>
    public ulong Size => File is null ? 0 : Math.Max((ulong)File.Length, (ulong)File.CompressedLength);

    /// <summary>This entry and everything below it.</summary>
    public IEnumerable<ArchiveEntry> All() => (Named?.Values.SelectMany(child => child.All()) ?? []).Prepend(this);

    /// <summary>The text of a small file; empty if it is larger or cannot be unpacked.</summary>
    public string Peek(int maxBytes)
    {
        if (Fault is not null || IsLink || Size > (ulong)maxBytes)
        {
            return string.Empty;
        }

        try
        {
            using MemoryStream content = new();
            CopyTo(content);
            return Encoding.UTF8.GetString(content.ToArray());
        }
        catch (Exception fault) when (fault is InvalidDataException or NotSupportedException)
        {
            return string.Empty; // The fault is reported when the student's files are unpacked.
        }
    }

    /// <summary>Writes the content, but never more than its header declares.</summary>
    /// <exception cref="InvalidDataException">The content does not match the header.</exception>
    public void CopyTo(Stream target)
    {
        long left = File!.Length;
        byte[] buffer = new byte[16_384];
        InvalidDataException? fault = null;
        lock (File.Archive) // Students are unpacked in parallel, but an archive has one file position.
        {
            using Stream source = File.Open();
            try
            {
                while (source.Read(buffer) is > 0 and var count && (left -= count) >= 0)
                {
                    target.Write(buffer, 0, count);
                }
            }
            catch (InvalidDataException unreadable)
            {
                fault = unreadable;
            }
        }

        // ZipArchive verifies the checksum only if the content reaches the declared size, and does not name the file.
        if (left != 0 || fault is not null)
        {
            throw new InvalidDataException(
                $"{Name} is damaged: it does not match its declared size and checksum.", fault);
        }
    }
}
