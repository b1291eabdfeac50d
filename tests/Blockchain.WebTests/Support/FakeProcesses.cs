using System.Collections.Concurrent;
using Blockchain.WebUi.Processes;

namespace Blockchain.WebTests.Support;

/// <summary>Keeps what the page asks for.</summary>
internal sealed class FakeProcesses : IOwnProcesses
{
    public ConcurrentQueue<string> Asked { get; } = [];

    /// <summary>What every payment ends with.</summary>
    public Task<string> Outcome { get; init; } = Task.FromResult("paid.");

    public IReadOnlyList<OwnProcess> All { get; init; } =
        [new OwnProcess("bank", 0, ProcessState.Running), new OwnProcess("client-1", 1, ProcessState.Running)];

    public bool CanPause { get; init; } = true;

    public Task<string> PayAsync(string name, int to, string amount, string memo, CancellationToken cancel)
    {
        Ask($"{name} pays {amount} to {to} for '{memo}'");
        return Outcome;
    }

    public Task KillAsync(string name) => Ask($"kill {name}");

    public Task PauseAsync(string name) => Ask($"pause {name}");

    public Task ResumeAsync(string name) => Ask($"resume {name}");

    public Task StartAsync(string name, CancellationToken cancel) => Ask($"start {name}");

    private Task Ask(string what)
    {
        Asked.Enqueue(what);
        return Task.CompletedTask;
    }
}
