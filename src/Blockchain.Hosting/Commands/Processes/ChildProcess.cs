using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Threading.Channels;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Hosting.Commands.Processes;

/// <summary>
/// A process that this one started, spoken to over its standard streams. It ends when its standard input does, and
/// that ends with this process, however this process ends.
/// </summary>
public sealed class ChildProcess : IAsyncDisposable
{
    private const int MaxLines = 1_024;
    private const int MaxErrors = 20;
    private static readonly TimeSpan StopPatience = TimeSpan.FromSeconds(5);

    private readonly Process _process;
    private readonly string _title;
    private readonly Queue<string> _errors = [];
    private readonly Task _pumps;

    private readonly Channel<string> _lines = Channel.CreateBounded<string>(
        new BoundedChannelOptions(MaxLines) { FullMode = BoundedChannelFullMode.DropOldest });

    private volatile bool _isDisposed;

    private ChildProcess(Process process, string title)
    {
        _process = process;
        _title = title;
        _pumps = Task.WhenAll(PumpOutputAsync(), PumpErrorsAsync());
    }

    /// <summary>Starts another process of this program.</summary>
    /// <param name="title">What to call it when it fails.</param>
    public static ChildProcess Start(string title, params IEnumerable<string> arguments)
    {
        string self = Environment.ProcessPath
            ?? throw new CliException(
                ExitCode.Failed, "cannot start a child process: the path of this executable is unknown.");
        bool isRuntime = Path.GetFileNameWithoutExtension(self) == "dotnet";
        return StartFile(title, self, isRuntime ? arguments.Prepend(Environment.GetCommandLineArgs()[0]) : arguments);
    }

    /// <summary>Starts any program that ends when its standard input does.</summary>
    /// <param name="title">What to call it when it fails.</param>
    public static ChildProcess StartFile(string title, string file, IEnumerable<string> arguments)
    {
        Process? process = Process.Start(new ProcessStartInfo(file, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
            UseShellExecute = false,
            CreateNoWindow = true,
        });
        return process is null
            ? throw new CliException(ExitCode.Failed, $"cannot start the process for {title}.")
            : new ChildProcess(process, title);
    }

    /// <summary>Whether processes can stand still on this system.</summary>
    public static bool CanPause => CanPauseOn(HostPlatform.Current);

    /// <summary>What it is called when it fails.</summary>
    public string Title => _title;

    /// <summary>The operating system's process id.</summary>
    public int Id => _process.Id;

    /// <summary>Whether it stands still.</summary>
    public bool IsPaused { get; private set; }

    /// <summary>Whether it has ended.</summary>
    public bool HasEnded => _isDisposed || _process.HasExited;

    /// <summary>Ends it without a warning, as a loss of power would.</summary>
    public async Task KillAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
    }

    /// <summary>Makes it stand still, with everything that it knows.</summary>
    /// <exception cref="CliException">This system cannot pause a process.</exception>
    public async Task PauseAsync()
    {
        if (!CanPause)
        {
            throw new CliException(ExitCode.Failed, $"cannot pause {_title}: pausing a process works only on Linux.");
        }

        await SignalAsync("STOP");
        IsPaused = true;
    }

    /// <summary>Lets it go on.</summary>
    public async Task ResumeAsync()
    {
        await SignalAsync("CONT");
        IsPaused = false;
    }

    /// <summary>Processor time that it has used, and the memory that it has now; nothing when it has ended.</summary>
    public (TimeSpan Processor, long MemoryBytes) Usage()
    {
        try
        {
            _process.Refresh();
            return (_process.TotalProcessorTime, _process.WorkingSet64);
        }
        catch (InvalidOperationException)
        {
            return default;
        }
    }

    /// <summary>Writes a line to its standard input.</summary>
    /// <exception cref="CliException">It has ended.</exception>
    public async Task SendAsync(string line)
    {
        try
        {
            await _process.StandardInput.WriteLineAsync(line);
            await _process.StandardInput.FlushAsync();
        }
        catch (IOException)
        {
            throw await EndedAsync();
        }
    }

    /// <summary>The next line of its standard output.</summary>
    /// <exception cref="CliException">It has ended, or says nothing for too long.</exception>
    public async Task<string> ReadAsync(TimeSpan patience, CancellationToken cancellation)
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(patience);
        try
        {
            return await _lines.Reader.ReadAsync(timeout.Token);
        }
        catch (ChannelClosedException)
        {
            throw await EndedAsync();
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new CliException(
                ExitCode.Unreachable,
                $"{_title} has not answered for {patience.TotalSeconds:0} s. The machine may be overloaded; close "
                    + $"other programs and try again.{Said()}");
        }
    }

    /// <summary>Refuses to go on when it has ended, which nobody wanted.</summary>
    /// <exception cref="CliException">It has.</exception>
    public async Task EnsureRunningAsync()
    {
        if (_process.HasExited)
        {
            throw await EndedAsync();
        }
    }

    /// <summary>Ends its standard input and waits for its end; kills it when that takes too long.</summary>
    public async ValueTask DisposeAsync()
    {
        if (IsPaused)
        {
            await ResumeAsync();
        }

        try
        {
            _process.StandardInput.Close();
        }
        catch (IOException)
        {
            // It has closed its end before.
        }

        using CancellationTokenSource patience = new(StopPatience);
        try
        {
            await _process.WaitForExitAsync(patience.Token);
        }
        catch (OperationCanceledException)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
        }

        await _pumps;
        _isDisposed = true;
        _process.Dispose();
    }

    /// <summary>Windows has no SIGSTOP. On macOS, <c>waitid</c> also reports a stopped child, so the runtime loops
    /// while it tries to reap that child, and handles no other signal or child process.</summary>
    internal static bool CanPauseOn(OSPlatform platform) => platform == OSPlatform.Linux;

    /// <summary>The platform sends no signals, and their numbers differ between systems; every shell knows their
    /// names.</summary>
    private async Task SignalAsync(string signal)
    {
        using Process shell = Process.Start("/bin/sh", ["-c", $"kill -{signal} {_process.Id}"]);
        await shell.WaitForExitAsync();
    }

    private async Task PumpOutputAsync()
    {
        while (await _process.StandardOutput.ReadLineAsync() is { } line)
        {
            _lines.Writer.TryWrite(line);
        }

        _lines.Writer.Complete();
    }

    private async Task PumpErrorsAsync()
    {
        while (await _process.StandardError.ReadLineAsync() is { } line)
        {
            lock (_errors)
            {
                bool isOwn = line.StartsWith(CliException.Prefix, StringComparison.Ordinal);
                _errors.Enqueue(isOwn ? line[CliException.Prefix.Length..] : line);
                if (_errors.Count > MaxErrors)
                {
                    _errors.Dequeue();
                }
            }
        }
    }

    private async Task<CliException> EndedAsync()
    {
        using CancellationTokenSource patience = new(StopPatience);
        await _process.WaitForExitAsync(patience.Token).ContinueWith(_ => { }, TaskScheduler.Default);

        // A process that was killed has a code that says nothing here.
        int exitCode = _process.HasExited
            && _process.ExitCode is (>= ExitCode.Failed and <= ExitCode.Integrity) or ExitCode.Interrupted
                ? _process.ExitCode
                : ExitCode.Failed;
        await Task.WhenAny(_pumps, Task.Delay(StopPatience));
        return new CliException(exitCode, $"{_title} has ended.{Said()}");
    }

    private string Said()
    {
        lock (_errors)
        {
            return _errors.Count == 0 ? string.Empty : $" It said: {string.Join(Environment.NewLine, _errors)}";
        }
    }
}
