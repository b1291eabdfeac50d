using System.Globalization;
using System.Text;
using Blockchain.Host.Files;
using Serilog.Core;
using Serilog.Events;
using Serilog.Formatting;

namespace Blockchain.Commands;

/// <summary>The rolling log that root writes in another user's folder, or that several banks share. Serilog's file sink
/// would follow links, and overwrite the other's lines. The files have the same names as that sink's: bank.log,
/// bank_001.log and so on.</summary>
internal sealed class GuardedLogSink(ITextFormatter formatter, string path, long maxBytes, int maxFiles)
    : ILogEventSink, IDisposable
{
    private readonly Lock _gate = new();
    private readonly string _stem = $"{Path.ChangeExtension(path, null)}_";
    private StreamWriter? _file;
    private bool _isClosed;

    public void Emit(LogEvent logEvent)
    {
        using StringWriter line = new(CultureInfo.InvariantCulture);
        formatter.Format(logEvent, line);
        lock (_gate)
        {
            if (!_isClosed && (_file is null || _file.BaseStream.Position >= maxBytes))
            {
                Roll();
            }

            if (_file is not null)
            {
                // FileMode.Append seeks to the end only once.
                _file.BaseStream.Position = Math.Max(_file.BaseStream.Position, _file.BaseStream.Length);
                _file.Write(line.GetStringBuilder());
                _file.Flush();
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

    private void Roll()
    {
        try
        {
            CloseFile();
            string folder = FolderOwner.CreateFolder(Path.GetDirectoryName(path)!).FullName;
            int[] numbers = [.. Directory.EnumerateFiles(folder).Select(NumberOf).OfType<int>().OrderDescending()];
            int current = numbers.FirstOrDefault();
            if (new FileInfo(PathOf(current)) is { Exists: true } last && last.Length >= maxBytes)
            {
                current++;
            }

            // The default encoding throws on an unpaired surrogate, and again on every later line.
            _file = new(
                FolderOwner.Open(PathOf(current), FileMode.Append, FileAccess.Write, FileShare.Read),
                new UTF8Encoding(encoderShouldEmitUTF8Identifier: false));
            foreach (int old in numbers.Where(number => number != current).Skip(maxFiles - 1))
            {
                FolderOwner.Delete(PathOf(old));
            }
        }
        catch (UntrustedPathException refusal)
        {
            _isClosed = true;
            Console.Error.WriteLine($"warning: no log is written. {refusal.Message}");
        }
    }

    private void CloseFile()
    {
        using StreamWriter? file = _file;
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
