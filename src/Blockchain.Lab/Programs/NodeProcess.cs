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
    private static readonly TimeSpan MostToEnd = TimeSpan.FromSeconds(5);

    // Set for the program and inherited by what it starts, so that also a process that has left its parent is found.
    private const string Mark = "BLOCKCHAIN_LAB";

    private const int KilledExitCode = 128 + 9;

    private readonly string _mark = Guid.NewGuid().ToString("N");
    private readonly Process _process;
    private readonly Stream _input;
    private readonly ResponseReader _output;
    private readonly TimeSpan _patience;
    private readonly CancellationToken _cancel;
    private readonly OutputTail _errors;
    private readonly Timer _watch;
    private readonly CancellationTokenRegistration _stop;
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
        string[] words = Words(command);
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
            _process = ForkLock.Start(start);
        }
        catch (Win32Exception fault) when (IsShortage(fault.NativeErrorCode))
        {
            throw new IOException($"this machine cannot start another process: {fault.Message}", fault);
        }
        catch (Exception fault) when (fault is Win32Exception or InvalidOperationException)
        {
            string why = fault is Win32Exception { NativeErrorCode: var code }
                ? new Win32Exception(code).Message
                : "it is empty";
            string advice = Toolchain.Local.Python is { } python
                ? $"Give the whole command, for example --node \"{python} node.py\"."
                : "Give the whole command, and check that its program is installed.";
            throw new ProgramFaultException($"'{command}' cannot be started: {why}. {advice}");
        }

        _errors = new OutputTail(_process.StandardError);
        _input = _process.StandardInput.BaseStream;
        _output = new ResponseReader(_process.StandardOutput.BaseStream);
        _watch = new Timer(_ =>
        {
            _isLate = true;
            Kill();
        });
        _stop = cancel.Register(Kill);
    }

    /// <summary>What is known about the program's debug output.</summary>
    internal OutputHabits Habits
    {
        get => _output.Habits;
        set => _output.Habits = value;
    }

    /// <summary>The debug output that preceded each response of the last call.</summary>
    internal List<string[]> Printed { get; } = [];

    /// <summary>Whether the caller replaces the process once <see cref="IsInputClosed"/> is true.</summary>
    internal bool IsReplaceable { get; set; }

    /// <summary>Called before a fault that the machine may have caused: a timeout, or a kill for lack of memory.
    /// </summary>
    internal Action? OnCutShort { get; init; }

    /// <summary>Whether the input was closed to find out if a response was still coming.</summary>
    internal bool IsInputClosed { get; private set; }

    /// <inheritdoc/>
    public IReadOnlyList<string> Ask(IReadOnlyList<string> lines)
    {
        byte[] bytes = Encoding.UTF8.GetBytes(string.Join('\n', lines) + '\n');
        // A program that is still writing does not read: what may not fit into a pipe is written meanwhile.
        Task writing = bytes.Length < 4_096 ? Write(bytes) : Task.Run(() => Write(bytes));
        List<string> answers = new(lines.Count);
        Printed.Clear();
        foreach (string line in lines)
        {
            answers.Add(ReadResponse(IsReplaceable ? writing : null)
                ?? (IsInputClosed && !_isLate ? _output.Recover() : null)
                ?? throw Ended(line));
            Printed.Add(_output.Printed.Count == 0 ? [] : [.. _output.Printed]);
        }

        writing.GetAwaiter().GetResult();
        return answers;
    }

    /// <inheritdoc/>
    public string? End()
    {
        _input.Close();
        string? line = ReadResponse(writing: null);
        return _isLate ? null : line;
    }

    /// <summary>Splits a command into its program and arguments.</summary>
    internal static string[] Words(string command) =>
        [.. Word().Matches(command).Select(word => word.Value.Replace("\"", string.Empty))];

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
            NoteCutShort(isLate: !hasExited);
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

    /// <summary>The next response; null when the program has ended.</summary>
    /// <param name="writing">The write of the input, if the input may be closed after it.</param>
    private string? ReadResponse(Task? writing)
    {
        bool isWatched = false;
        bool wasClosed = IsInputClosed;
        Timer? probe = null;
        try
        {
            string? response = _output.Read(BeforeWait);
            if (response is not null && IsInputClosed && !wasClosed)
            {
                Habits.Grace *= 4; // The program is merely slow, and restarting it is expensive.
            }

            return response;
        }
        finally
        {
            probe?.DisposeAsync().AsTask().Wait(); // Also waits for a running callback.
            if (isWatched)
            {
                _watch.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            }
        }

        void BeforeWait()
        {
            if (!isWatched)
            {
                isWatched = _watch.Change(_patience, Timeout.InfiniteTimeSpan);
            }

            // What looked like debug output may have been a malformed response. Closing the input settles that without
            // waiting for the timeout: the program either responds or exits.
            if (writing is not null && _output.Suspect is not null && Habits.Grace < _patience)
            {
                probe ??= new Timer(_ => CloseInput(writing), null, Habits.Grace, Habits.Grace);
            }
        }
    }

    private void CloseInput(Task writing)
    {
        if (writing.IsCompleted)
        {
            IsInputClosed = true;
            _input.Close();
        }
    }

    private ProgramFaultException Ended(string question)
    {
        _process.WaitForExit(1_000);
        _cancel.ThrowIfCancellationRequested();
        NoteCutShort(_isLate);
        Kill(); // A leftover child process may keep the pipe open.
        string[] errors = _errors.Finish(MostToEnd);
        string said = Said([.. _output.Printed, .. errors]);
        string code = _process.HasExited ? $" with code {_process.ExitCode}" : string.Empty;
        string text = _isLate
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"no response within {_patience.TotalSeconds} s.\nThe input was\n    {question}{said}\nWrite one "
                + $"line for each input line, {{}} if there is nothing to do, and flush standard output.")
            : IsInputClosed && _output.Suspect is { } suspect
                ? Answer.WhyNot(suspect, question)
                    + (_process is { HasExited: true, ExitCode: 0 } ? null : $"\nThe lab closed its input,{said}")
                : $"the program exited{code}.\nThe input was\n    {question}{said}";
        return new ProgramFaultException(text) { Stderr = errors };

        static string Said(string[] lines) =>
            lines.Length > 0 ? $"\nand it printed\n    {string.Join("\n    ", lines)}" : string.Empty;
    }

    private void NoteCutShort(bool isLate)
    {
        if (isLate || _process is { HasExited: true, ExitCode: KilledExitCode })
        {
            OnCutShort?.Invoke();
        }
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

    // EAGAIN (35 on macOS), ENOMEM, ENFILE and EMFILE are the machine's fault, and not the command's.
    private static bool IsShortage(int error) => !OperatingSystem.IsWindows() && error is 11 or 35 or 12 or 23 or 24;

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
