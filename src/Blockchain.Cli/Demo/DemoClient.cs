using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Blockchain.Core.Bytes;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Demo;

/// <summary>A client that the demonstration drives: a line of commands in, an object of JSON out.</summary>
internal abstract class DemoClient(string name) : IAsyncDisposable
{
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(50);

    /// <summary>Its name.</summary>
    public string Name => name;

    /// <summary>Its number, once it has joined.</summary>
    public int Id { get; private set; }

    /// <summary>Its child process; null if it runs in this one.</summary>
    public virtual ChildProcess? Process => null;

    /// <summary>Waits until the bank has given it a number.</summary>
    /// <exception cref="CliException">The bank refuses it, or stops first.</exception>
    public async Task JoinAsync(Action requireBank, CancellationToken cancellation)
    {
        while (await AskAsync("clock", WireJson.Default.ClockAnswer, cancellation) is var clock
            && (Id = clock.Client) == 0)
        {
            if (clock.Phase == nameof(ClientPhase.Stopped))
            {
                throw new CliException(
                    ExitCode.Failed, $"the bank has refused {name}: joining is locked, or the name is taken.");
            }

            requireBank();
            await Task.Delay(LookAgain, cancellation);
        }
    }

    /// <summary>Has one command carried out.</summary>
    /// <exception cref="CliException">The client refuses it, ends, or does not answer.</exception>
    public async Task<T> AskAsync<T>(string command, JsonTypeInfo<T> type, CancellationToken cancellation) =>
        (await AskAsync([command], type, cancellation))[0];

    /// <summary>Hands over several commands at once; they are carried out one after another.</summary>
    /// <exception cref="CliException">The client refuses one, ends, or does not answer.</exception>
    public async Task<T[]> AskAsync<T>(string[] commands, JsonTypeInfo<T> type, CancellationToken cancellation) =>
        [.. (await RunAsync(commands, cancellation)).Select(line => Read(line, type))];

    /// <inheritdoc/>
    public abstract ValueTask DisposeAsync();

    /// <summary>Runs the commands in order and returns each one's JSON response.</summary>
    protected abstract Task<string[]> RunAsync(string[] commands, CancellationToken cancellation);

    private T Read<T>(string line, JsonTypeInfo<T> type)
    {
        using JsonDocument document = JsonDocument.Parse(line);
        if (!document.RootElement.TryGetProperty("command", out _))
        {
            ProblemDto? problem = document.RootElement.Deserialize(WireJson.Default.ProblemDto);
            throw new CliException(ExitCode.Failed, $"{name}: {problem?.Detail ?? line}");
        }

        return document.RootElement.Deserialize(type)
            ?? throw new InvariantException("an answer with a command in it is not null");
    }
}
