using System.Diagnostics;
using System.Globalization;
using Blockchain.Infrastructure;
using Blockchain.IntegrationTests.Support;
using Npgsql;

namespace Blockchain.Benchmarks.Peers;

/// <summary>
/// A PostgreSQL server of its own, in a folder of its own, with the settings that it comes with, which flush every
/// commit. It refuses to run as root, so then it runs as another user of the machine.
/// </summary>
internal sealed class PostgresServer : IAsyncDisposable
{
    public const string Owner = "bench";

    private const string RootUser = "root";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly string[] Tools = ["initdb", "pg_ctl", "pg_basebackup"];
    private static readonly string[] OtherUsers = ["postgres", "nobody"];

    private readonly string _binaries;
    private readonly string _folder;
    private readonly int _port;
    private readonly string? _user = Environment.UserName == RootUser ? FindUser() : null;
    private string[] _launcher = [];
    private bool _hasSocket;

    private PostgresServer(string folder, int port)
    {
        (_folder, _port) = (folder, port);
        _binaries = FindBinaries() ?? throw new CliException(
            ExitCode.Failed,
            "no PostgreSQL server is on this machine: initdb and pg_ctl are not in PATH and not in "
                + "/usr/lib/postgresql. Install it (Debian: postgresql), or leave --peers out.");
    }

    /// <summary>Whether this machine has the programs.</summary>
    public static bool IsInstalled => FindBinaries() is not null;

    /// <summary>How to connect.</summary>
    public string ConnectionString => AddressOf(_port);

    /// <summary>Whether its processes are there.</summary>
    public bool IsRunning => File.Exists(PidFile);

    public int Port => _port;

    /// <summary>The parent of all its other processes.</summary>
    public int ProcessId => int.Parse(File.ReadLines(PidFile).First(), CultureInfo.InvariantCulture);

    private string Data => Path.Combine(_folder, "data");

    private string PidFile => Path.Combine(Data, "postmaster.pid");

    /// <summary>How to connect to servers behind these ports, whichever of them takes writes.</summary>
    public static string AddressOf(params int[] ports) => "Host="
        + string.Join(',', ports.Select(port => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}")))
        + $";Username={Owner};Database=postgres";

    /// <summary>Starts one.</summary>
    /// <param name="folder">A folder for it, which must not exist.</param>
    /// <param name="cancellation">Ends the start.</param>
    /// <param name="port">Where it listens; 0 for a free one.</param>
    /// <exception cref="CliException">There is none on this machine, or it does not start.</exception>
    /// <param name="launcher">A command prefix, such as one that enters a network namespace.</param>
    /// <param name="hasSocket">Whether it also listens on a Unix socket in its folder.</param>
    public static Task<PostgresServer> StartAsync(
        string folder, CancellationToken cancellation, int port = 0, string[]? launcher = null,
        bool hasSocket = false) =>
        StartAsync(folder, port, server => server.RunAsync(
            server.Tool("initdb"), ["-D", server.Data, "-A", "trust", "-U", Owner, "--no-sync"], cancellation),
            cancellation, launcher, hasSocket);

    /// <summary>Starts a copy of this one, and has each commit wait for it.</summary>
    /// <param name="folder">A folder for it, which must not exist.</param>
    /// <param name="port">Where the copy listens.</param>
    /// <param name="source">The port by which it reaches this one.</param>
    /// <param name="isSynchronous">False if no commit is to wait for it.</param>
    public async Task<PostgresServer> CopyAsync(
        string folder, int port, int source, CancellationToken cancellation, bool isSynchronous = true)
    {
        PostgresServer copy = await StartAsync(folder, port, server => server.RunAsync(
            server.Tool("pg_basebackup"),
            [
                "-D", server.Data, "-R", "-c", "fast", "--no-sync", "-U", Owner, "-h", "127.0.0.1",
                "-p", source.ToString(CultureInfo.InvariantCulture),
            ],
            cancellation), cancellation);
        await ConfigureAsync($"synchronous_standby_names = '{(isSynchronous ? "*" : "")}'", cancellation);
        return copy;
    }

    /// <summary>Adds lines to the configuration, and has the server reload it.</summary>
    public async Task ConfigureAsync(string settings, CancellationToken cancellation)
    {
        await File.AppendAllTextAsync(Path.Combine(Data, "postgresql.auto.conf"), $"{settings}\n", cancellation);
        await RunAsync(Tool("pg_ctl"), ["-D", Data, "-s", "reload"], cancellation);
    }

    /// <summary>The first value that a statement returns to the server's owner.</summary>
    public object? Query(string text)
    {
        using NpgsqlConnection connection = new($"{ConnectionString};Pooling=false");
        connection.Open();
        using NpgsqlCommand command = new(text, connection);
        return command.ExecuteScalar();
    }

    /// <summary>The path of one of its programs.</summary>
    public string Tool(string name) => Path.Combine(_binaries, name);

    /// <summary>Makes a copy take writes.</summary>
    public Task PromoteAsync(CancellationToken cancellation) =>
        RunAsync(Tool("pg_ctl"), ["-D", Data, "-s", "-w", "promote"], cancellation);

    /// <summary>Sends a signal to all its processes. The first stands still meanwhile and starts no others.</summary>
    /// <param name="signal">Its name, such as STOP.</param>
    public Task SignalAsync(string signal) => RunAsync(
        "/bin/sh",
        ["-c", $"p=$(head -n 1 '{PidFile}') && kill -STOP $p && kill -{signal} $(pgrep -P $p) $p"],
        CancellationToken.None);

    /// <summary>Ends it as a loss of power would. Nothing is stopped in good order, but its memory is given
    /// back.</summary>
    public async Task KillAsync()
    {
        await SignalAsync("KILL");
        await RunAsync(
            "/bin/sh", ["-c", $"ipcrm -m $(sed -n 7p '{PidFile}' | awk '{{print $2}}')"], CancellationToken.None);
        File.Delete(PidFile);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (IsRunning)
        {
            await RunAsync(Tool("pg_ctl"), ["-D", Data, "-s", "-m", "immediate", "-w", "stop"], CancellationToken.None);
        }
    }

    private static async Task<PostgresServer> StartAsync(
        string folder, int port, Func<PostgresServer, Task> fill, CancellationToken cancellation,
        string[]? launcher = null, bool hasSocket = false)
    {
        PostgresServer server =
            new(folder, port > 0 ? port : Ports.Free()) { _launcher = launcher ?? [], _hasSocket = hasSocket };
        try
        {
            await server.StartAsync(fill, cancellation);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    private static string? FindBinaries()
    {
        IEnumerable<string> inPath = (Environment.GetEnvironmentVariable("PATH") ?? string.Empty)
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        string packaged = Path.Combine(Path.DirectorySeparatorChar + "usr", "lib", "postgresql");
        IEnumerable<string> installed = Directory.Exists(packaged)
            ? Directory.GetDirectories(packaged).OrderDescending().Select(version => Path.Combine(version, "bin"))
            : [];
        string suffix = OperatingSystem.IsWindows() ? ".exe" : string.Empty;
        return inPath.Concat(installed).FirstOrDefault(
            folder => Tools.All(name => File.Exists(Path.Combine(folder, name + suffix))));
    }

    private static string FindUser()
    {
        string[] known = [.. File.ReadLines("/etc/passwd").Select(line => line.Split(':')[0])];
        return OtherUsers.FirstOrDefault(known.Contains) ?? throw new CliException(
            ExitCode.Failed,
            "PostgreSQL does not run as root, and the machine has no user postgres or nobody. Run bench as another "
                + "user, or leave --peers out.");
    }

    private async Task StartAsync(Func<PostgresServer, Task> fill, CancellationToken cancellation)
    {
        Directory.CreateDirectory(_folder);
        if (_user is not null)
        {
            // Temporary folders are closed to other users.
            await RunAsync("chmod", ["a+x", Path.GetDirectoryName(_folder)!], cancellation);
            await RunAsync("chown", [_user, _folder], cancellation);
        }

        await fill(this);
        string sockets = _hasSocket ? _folder : "";
        string settings = string.Create(
            CultureInfo.InvariantCulture,
            $"-p {_port} -c listen_addresses=127.0.0.1 -c unix_socket_directories='{sockets}' -c max_connections=260");
        await RunAsync(
            Tool("pg_ctl"), ["-D", Data, "-s", "-l", Path.Combine(_folder, "log"), "-o", settings, "-w", "start"],
            cancellation);
    }

    private async Task RunAsync(string path, IReadOnlyList<string> arguments, CancellationToken cancellation)
    {
        bool changesUser = _user is not null && path.StartsWith(_binaries, StringComparison.Ordinal);
        string[] user = changesUser ? ["runuser", "-u", _user!, "--"] : [];
        string[] command = [.. _launcher, .. user, path, .. arguments];
        ProcessStartInfo start = new(command[0], command[1..]);
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.WorkingDirectory = _folder;
        using Process process = Process.Start(start)
            ?? throw new CliException(ExitCode.Failed, $"{path} cannot be started.");
        process.StandardInput.Close();
        process.OutputDataReceived += static (_, _) => { };
        process.BeginOutputReadLine();
        using CancellationTokenSource patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(Patience);
        await process.WaitForExitAsync(patience.Token);
        if (process.ExitCode != 0)
        {
            throw new CliException(ExitCode.Failed, $"{path} failed with exit code {process.ExitCode}.");
        }
    }
}
