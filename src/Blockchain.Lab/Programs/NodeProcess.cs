using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Blockchain.Lab.Programs;

/// <summary>A student's program as a process. Whatever it does, it is gone in the end, with all that it
/// started.</summary>
public sealed partial class NodeProcess : INode
{
    private const int MostBytes = 65_536;
    private static readonly TimeSpan MostToEnd = TimeSpan.FromSeconds(5);

    // Set for the program and inherited by what it starts, so that also a process that has left its parent is found.
    private const string Mark = "BLOCKCHAIN_LAB";

    private readonly string _mark = Guid.NewGuid().ToString("N");
    private readonly Process _process;
    private readonly Stream _input;
    private readonly Stream _output;
    private readonly TimeSpan _patience;
    private readonly CancellationToken _cancel;
    private readonly OutputTail _errors;
    private readonly byte[] _buffer = new byte[MostBytes];
    private readonly Timer _watch;
    private readonly CancellationTokenRegistration _stop;
    private int _from;
    private int _to;
    private volatile bool _isLate;

    /// <summary>Starts it.</summary>
    /// <param name="command">The program and its arguments, with quotes around what has blanks.</param>
    /// <param name="patience">How long it may take for an answer.</param>
    /// <param name="cancel">Says that its end is no fault of its own.</param>
    /// <exception cref="ProgramFaultException">It cannot be started.</exception>
    public NodeProcess(string command, TimeSpan patience, CancellationToken cancel)
        : this(command, directory: null, stderrFile: null, patience, cancel)
    {
    }

    /// <summary>Starts it in a directory, optionally with standard error redirected to a file (Unix only).</summary>
    internal NodeProcess(
        string command, string? directory, string? stderrFile, TimeSpan patience, CancellationToken cancel)
    {
        (_patience, _cancel) = (patience, cancel);
        string[] words = [.. Word().Matches(command).Select(word => word.Value.Replace("\"", string.Empty))];
        if (directory is not null && words.Length > 0 && words[0].Contains('/'))
        {
            words[0] = Path.GetFullPath(words[0], directory);
        }

        if (stderrFile is not null)
        {
            words = ["/bin/sh", "-c", "exec \"$@\" 2>>\"$0\"", stderrFile, .. words];
        }

        ProcessStartInfo start = new(words.FirstOrDefault() ?? string.Empty, words.Skip(1))
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
            UseShellExecute = false,
            CreateNoWindow = true,
            WorkingDirectory = directory,
        };
        start.Environment[Mark] = _mark;
        start.Environment.Remove("BLOCKCHAIN__LAB__SEEDS"); // a node's output is shown to its author
        start.Environment["PYTHONHASHSEED"] = "0"; // without it the order of a set of strings is another each time
        start.Environment["PYTHONIOENCODING"] = "utf-8";
        start.Environment["PYTHONUNBUFFERED"] = "1";
        try
        {
            _process = Process.Start(start)!;
        }
        catch (Exception fault) when (fault is Win32Exception or InvalidOperationException)
        {
            string why = fault is Win32Exception { NativeErrorCode: var code }
                ? new Win32Exception(code).Message
                : "it is empty";
            throw new ProgramFaultException(
                $"'{command}' cannot be started: {why}. Give the whole command, for example "
                + "--node \"python3 node.py\".");
        }

        _errors = new OutputTail(_process.StandardError);
        _input = _process.StandardInput.BaseStream;
        _output = _process.StandardOutput.BaseStream;
        _watch = new Timer(_ =>
        {
            _isLate = true;
            Kill();
        });
        _stop = cancel.Register(Kill);
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> Ask(IReadOnlyList<string> lines)
    {
        byte[] bytes = Encoding.UTF8.GetBytes(string.Concat(lines.Select(line => line + "\n")));
        // A program that is still writing does not read: what may not fit into a pipe is written meanwhile.
        Task writing = bytes.Length < 4_096 ? Write(bytes) : Task.Run(() => Write(bytes));
        List<string> answers = [];
        foreach (string line in lines)
        {
            answers.Add(ReadLine() ?? throw Ended(line));
        }

        writing.GetAwaiter().GetResult();
        return answers;
    }

    /// <inheritdoc/>
    public string? End()
    {
        _input.Close();
        string? line = ReadLine();
        return _isLate ? null : line;
    }

    /// <summary>Waits for a command that takes no input, such as a compiler.</summary>
    /// <exception cref="ProgramFaultException">It failed or timed out.</exception>
    internal void RunBuild()
    {
        _input.Close();
        OutputTail output = new(_process.StandardOutput);
        bool hasExited = _process.WaitForExit(_patience);
        _cancel.ThrowIfCancellationRequested();
        if (!hasExited || _process.ExitCode != 0)
        {
            Kill();
            string[] lines = [.. output.Finish(MostToEnd), .. _errors.Finish(MostToEnd)];
            throw new ProgramFaultException(
                $"the build {(hasExited ? "failed" : "timed out")}.\n    {string.Join("\n    ", lines)}");
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _stop.Dispose();
        Kill();
        _watch.Dispose();
        _process.Dispose();
    }

    private Task Write(byte[] bytes)
    {
        try
        {
            _input.Write(bytes);
            _input.Flush();
        }
        catch (IOException)
        {
            // It has ended, and whoever reads its answer says so.
        }

        return Task.CompletedTask;
    }

    /// <summary>The next line; null when the program has ended.</summary>
    private string? ReadLine()
    {
        if (Array.IndexOf(_buffer, (byte)'\n', _from, _to - _from) >= 0)
        {
            return ReadOn();
        }

        _watch.Change(_patience, Timeout.InfiniteTimeSpan);
        try
        {
            return ReadOn();
        }
        finally
        {
            _watch.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }

    private string? ReadOn()
    {
        for (int seen = _from; ;)
        {
            int end = Array.IndexOf(_buffer, (byte)'\n', seen, _to - seen);
            if (end >= 0)
            {
                string line = Encoding.UTF8.GetString(_buffer, _from, end - _from);
                _from = end + 1;
                return line.TrimEnd('\r');
            }

            Buffer.BlockCopy(_buffer, _from, _buffer, 0, _to - _from);
            (_from, _to) = (0, _to - _from);
            seen = _to;
            if (_to == MostBytes)
            {
                throw new ProgramFaultException("a response is longer than 64 KiB.");
            }

            int got = _output.Read(_buffer, _to, MostBytes - _to);
            if (got == 0)
            {
                return null;
            }

            _to += got;
        }
    }

    private ProgramFaultException Ended(string question)
    {
        _process.WaitForExit(1_000);
        _cancel.ThrowIfCancellationRequested();
        Kill(); // A leftover child process may keep the pipe open.
        string[] errors = _errors.Finish(MostToEnd);
        string said = errors.Length > 0 ? $"\nand it printed\n    {string.Join("\n    ", errors)}" : string.Empty;
        if (_isLate)
        {
            return new ProgramFaultException(string.Create(
                CultureInfo.InvariantCulture,
                $"no response within {_patience.TotalSeconds} s.\nThe input was\n    {question}{said}\nWrite one "
                + $"line for each input line, {{}} if there is nothing to do, and flush standard output."));
        }

        string code = _process.HasExited ? $" with code {_process.ExitCode}" : string.Empty;
        return new ProgramFaultException($"the program exited{code}.\nThe input was\n    {question}{said}");
    }

    private void Kill()
    {
        try
        {
            _process.Kill(entireProcessTree: true);
        }
        catch (Exception fault) when (fault is InvalidOperationException or Win32Exception or AggregateException)
        {
            // It has ended by itself.
        }

        // Until none is left: one that starts others has had time to start another meanwhile.
        Stopwatch watch = Stopwatch.StartNew();
        while (OperatingSystem.IsLinux() && watch.Elapsed < MostToEnd && Left() is { Count: > 0 } left)
        {
            left.ForEach(End);
        }
    }

    private List<int> Left() =>
    [
        .. Directory.EnumerateDirectories("/proc")
            .Select(folder => int.TryParse(Path.GetFileName(folder), out int id) ? id : 0)
            .Where(id => id > 0 && IsMarked(id)),
    ];

    private bool IsMarked(int id)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/environ").Contains($"{Mark}={_mark}", StringComparison.Ordinal);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return false; // gone meanwhile, or somebody else's
        }
    }

    private static void End(int id)
    {
        try
        {
            using Process one = Process.GetProcessById(id);
            one.Kill();
        }
        catch (Exception fault) when (fault is ArgumentException or InvalidOperationException or Win32Exception)
        {
            // It has ended by itself.
        }
    }

    [GeneratedRegex("(?:\"[^\"]*\"|[^\\s\"])+")]
    private static partial Regex Word();
}
