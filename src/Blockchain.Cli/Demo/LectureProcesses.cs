using Blockchain.WebUi.Lectures;

namespace Blockchain.Cli.Demo;

/// <summary>Takes the built-in clients out of the lock group while students perform, because every payment would wait
/// for their delayed replies.</summary>
/// <param name="names">The clients of a new ledger.</param>
/// <param name="putAside">Moves the stopped network's data, and returns where it is.</param>
/// <param name="announce">Called once a new class can be joined.</param>
internal sealed class LectureProcesses(
    DemoNetwork network, DemoControl control, IReadOnlyList<string> names, Func<string> putAside, Action announce)
    : ILectureProcesses
{
    // Only changes of the control touch it, and those do not overlap.
    private readonly Queue<string> _stopped = [];

    public IEnumerable<string> Names => names.Union(network.Clients.Select(client => client.Name));

    private IEnumerable<DemoClient> Running => network.Clients.Where(client => client.Process is { HasEnded: false });

    public Task SwitchClientsAsync(Func<bool> areWanted, CancellationToken cancel) =>
        control.ChangeAsync(() => areWanted() ? StartNextAsync(cancel) : StopAllAsync(), cancel);

    public async Task<string> StartOverAsync(Action stopped, CancellationToken cancel)
    {
        string place = string.Empty;
        await control.ChangeAsync(() => network.RestartAsync(Reset, names, cancel), cancel);
        announce();
        return place;

        void Reset()
        {
            place = putAside();
            _stopped.Clear();
            stopped();
        }
    }

    // The lecturer may have started it meanwhile.
    private Task StartNextAsync(CancellationToken cancel) =>
        _stopped.TryDequeue(out string? name) && !Running.Any(client => client.Name == name)
            ? network.StartClientAsync(name, cancel)
            : Task.CompletedTask;

    private Task StopAllAsync() => Task.WhenAll(Running.Select(client =>
    {
        _stopped.Enqueue(client.Name);
        return client.Process!.KillAsync();
    }));
}
