namespace Blockchain.Bookkeeping.Lists;

/// <summary>Loads the bytes of a list from a file or a pipe.</summary>
public static class ListFile
{
    /// <summary>The size of the largest list.</summary>
    public const int MaxBytes = 16 << 20;

    /// <summary>Reads all of it.</summary>
    /// <param name="path">A file, a pipe, or "-" for standard input.</param>
    /// <exception cref="InvalidDataException">It is a folder, too large, or cannot be read.</exception>
    public static byte[] Read(string path)
    {
        if (path.StartsWith("~/", StringComparison.Ordinal))
        {
            path = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), path[2..]);
        }

        if (Directory.Exists(path))
        {
            throw new InvalidDataException("it is a folder. Specify a file.");
        }

        if (path is "-" or "/dev/stdin" && !Console.IsInputRedirected)
        {
            throw new InvalidDataException("standard input is a terminal. Name a file, or pipe the list in.");
        }

        try
        {
            using Stream source = path == "-"
                ? Console.OpenStandardInput()
                : new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            return ReadBounded(source);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new InvalidDataException(error.Message, error);
        }
    }

    private static byte[] ReadBounded(Stream source)
    {
        using MemoryStream content = new();
        byte[] buffer = new byte[1 << 16];
        while (source.Read(buffer) is > 0 and var count)
        {
            if (content.Length + count > MaxBytes)
            {
                throw new InvalidDataException(
                    $"it is larger than {MaxBytes >> 20} MiB. Split it into lists of at most 100,000 rows.");
            }

            content.Write(buffer, 0, count);
        }

        return content.ToArray();
    }
}
