using System.Diagnostics;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Network;

/// <summary>The built programs of a checkout of this project: banks and clients are started from them.</summary>
internal sealed class Checkout
{
    private const string Program = "blockchain.dll";
    private const string Runtime = "dotnet";
    /// <summary>The version of <see cref="Release"/>.</summary>
    public const string ReleaseVersion = "0.11.0";

    private static readonly string Output = Path.Combine("bin", "Release", "net11.0");
    private readonly string[] _program;
    private readonly string[] _load;

    private Checkout(string[] program, string[] load)
    {
        _program = program;
        _load = load;
    }

    /// <summary>The native program, which <c>scripts/bench --native</c> builds; otherwise null.</summary>
    public static string? Native { get; } = Environment.GetEnvironmentVariable("BLOCKCHAIN_NATIVE");

    /// <summary>The one that this program belongs to, unless <c>--program</c> names another.</summary>
    public static Checkout Own { get; set; } = Native is null
        ? Beside(typeof(Checkout).Assembly.Location)
        : OfProgram(Native);

    /// <summary>The earlier release that <c>scripts/bench</c> has built as a baseline, if any.</summary>
    public static Checkout? Release =>
        Environment.GetEnvironmentVariable("BLOCKCHAIN_RELEASE") is { } file ? OfProgram(file) : null;

    /// <summary>Whether it runs without the .NET runtime.</summary>
    public bool IsNative => _program[0] != Runtime;

    /// <summary>A native program or a <c>blockchain.dll</c>. Its load generator, which not every benchmark needs, is
    /// expected where <c>scripts/bench</c> puts it.</summary>
    public static Checkout OfProgram(string file)
    {
        string path = Path.GetFullPath(file);
        return Path.GetFileName(path) == Program
            ? Beside(Path.GetFullPath("../Blockchain.Benchmarks.dll", path))
            : new([path], [Path.GetFullPath("../../native-load/Blockchain.NativeLoad", path)]);
    }

    /// <summary>Another one, which may be older: there the load is a verb of the program itself.</summary>
    /// <exception cref="CliException">Nothing is built there.</exception>
    public static Checkout At(string folder)
    {
        if (File.Exists(folder))
        {
            return OfProgram(folder);
        }

        string name = Path.GetFileName(typeof(Checkout).Assembly.Location);
        string benchmarks = Path.Combine(folder, "tests", "Blockchain.Benchmarks", Output);
        string precompiled = Path.Combine(folder, "artifacts", "bench");
        if (File.GetLastWriteTimeUtc(Path.Combine(precompiled, name))
            > File.GetLastWriteTimeUtc(Path.Combine(benchmarks, name)))
        {
            benchmarks = precompiled;
        }

        if (File.Exists(Path.Combine(benchmarks, Program)))
        {
            return Beside(Path.Combine(benchmarks, name));
        }

        string program = Path.Combine(folder, "src", "Blockchain.Cli", Output, Program);
        return File.Exists(program)
            ? new Checkout([Runtime, program], [Runtime, program, "bench-load"])
            : throw new CliException(
                ExitCode.Usage,
                $"there is no built program in {folder}. Name a checkout of this project, and build it with "
                    + "'dotnet build -c Release'.");
    }

    /// <summary>Starts <c>blockchain</c>.</summary>
    /// <param name="title">What to call it when it fails.</param>
    public ChildProcess Start(string title, params IEnumerable<string> arguments) =>
        ChildProcess.StartFile(title, _program[0], [.. _program[1..], .. arguments]);

    /// <summary>Runs <c>blockchain</c> to its end, without input.</summary>
    public Task<ProcessTextOutput> RunAsync(IEnumerable<string> arguments, CancellationToken cancel) =>
        Process.RunAndCaptureTextAsync(_program[0], [.. _program[1..], .. arguments], cancel);

    /// <summary>Starts a process that runs clients under load.</summary>
    /// <param name="title">What to call it when it fails.</param>
    public ChildProcess StartLoad(string title, params IEnumerable<string> arguments)
    {
        string file = _load[IsNative ? 0 : 1];
        return File.Exists(file)
            ? ChildProcess.StartFile(title, _load[0], [.. _load[1..], .. arguments])
            : throw new CliException(
                ExitCode.Usage, $"this benchmark needs the load generator {file}, which scripts/bench builds.");
    }

    private static Checkout Beside(string benchmarks) => new(
        [Runtime, Path.Combine(Path.GetDirectoryName(benchmarks)!, Program)], [Runtime, benchmarks, LoadCommand.Name]);
}
