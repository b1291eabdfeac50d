using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Blockchain.Infrastructure.Files;
using Microsoft.Win32.SafeHandles;
using Serilog.Core;
using Serilog.Events;
using Serilog.Formatting;

namespace Blockchain.Hosting.Commands;

/// <summary>The rolling log on Unix. Serilog's file sink writes at a position that it remembers, so it would overwrite
/// the lines of a second bank, and leave a hole after logrotate. As root, it would also follow links in another user's
/// folder. The files have the same names as that sink's: bank.log, bank_001.log and so on.</summary>
internal sealed class RollingLogSink(ITextFormatter formatter, string path, long maxBytes, int maxFiles)
    : ILogEventSink, IDisposable
{
    private const int SetStatusFlags = 4; // F_SETFL in Linux's <fcntl.h>
    private const int AppendFlag = 0x400; // O_APPEND

    private readonly Lock _gate = new();
    private readonly string _stem = $"{Path.ChangeExtension(path, null)}_";
    private FileStream? _file;
    private string _filePath = string.Empty;
    private FileIdentity? _identity;
    private bool _isClosed;

    // A missing file does not count: its folder may have been moved, and must not be created again.
    private bool IsReplaced => _identity is not null && FileIdentity.Of(_filePath) is { } now && now != _identity;

    public void Emit(LogEvent logEvent)
    {
        using StringWriter line = new(CultureInfo.InvariantCulture);
        formatter.Format(logEvent, line);
        byte[] bytes = Encoding.UTF8.GetBytes(line.ToString());
        lock (_gate)
        {
            long end = _file?.Length ?? 0;
            if (!_isClosed && (_file is null || end >= maxBytes || IsReplaced))
            {
                Roll();
                end = _file?.Length ?? 0;
            }

            if (_file is not null)
            {
                _file.Position = end;
                _file.Write(bytes);
            }
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isClosed = true;
            CloseFile();
        }
    }

    [DllImport("libc", EntryPoint = "fcntl")]
    private static extern int LinuxFcntl(SafeFileHandle file, int command, int argument);

    private void Roll()
    {
        try
        {
            string folder = FolderOwner.CreateFolder(Path.GetDirectoryName(Path.GetFullPath(path))!).FullName;
            int[] numbers = [.. Directory.EnumerateFiles(folder).Select(NumberOf).OfType<int>().OrderDescending()];
            int current = numbers.FirstOrDefault();
            if (Open(current).Length >= maxBytes)
            {
                Open(++current);
            }

            _identity = FileIdentity.IsStableIn(folder) ? FileIdentity.Of(_filePath) : null;
            foreach (int old in numbers.Where(number => number != current).Skip(maxFiles - 1))
            {
                FolderOwner.Delete(PathOf(old));
            }
        }
        catch (UntrustedPathException refusal)
        {
            _isClosed = true;
            CloseFile();
            Console.Error.WriteLine($"warning: no log is written. {refusal.Message}");
        }
    }

    private FileStream Open(int number)
    {
        CloseFile();
        _filePath = PathOf(number);

        // FileMode.Append does not set O_APPEND, and forbids writing before the end that it first saw.
        _file = FolderOwner.Open(_filePath, FileMode.OpenOrCreate, FileAccess.Write, FileShare.Read, buffer: 0);
        if (OperatingSystem.IsLinux())
        {
            // This covers a change of length just before a write. If it fails, Emit's own seek still applies.
            _ = LinuxFcntl(_file.SafeFileHandle, SetStatusFlags, AppendFlag);
        }

        return _file;
    }

    private void CloseFile()
    {
        using FileStream? file = _file;
        _file = null;
    }

    private string PathOf(int number) => number == 0
        ? path
        : string.Create(CultureInfo.InvariantCulture, $"{_stem}{number:000}{Path.GetExtension(path)}");

    private int? NumberOf(string file)
    {
        string digits = Path.GetFileNameWithoutExtension(file).Split('_')[^1];
        int number = int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int parsed) ? parsed : 0;
        return Path.GetFileName(file) == Path.GetFileName(PathOf(number)) ? number : null;
    }
}
