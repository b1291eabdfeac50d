using Blockchain.Web.Lectures;

namespace Blockchain.Cli.Demo;

/// <summary>Takes the built-in clients out of the lock group while students perform, because every payment would wait
/// for their delayed replies.</summary>
/// <param name="names">The clients of a new ledger.</param>
/// <param name="putAside">Moves the stopped network's data, and returns where it is.</param>
internal sealed class LectureProcesses(
    DemoNetwork network, DemoControl control, IReadOnlyList<string> names, Func<string> putAside) : ILectureProcesses
{
    // Null while they run. Only changes of the control touch it, and those do not overlap.
    private string[]? _stopped;

    public IEnumerable<string> Names => names.Union(network.Clients.Select(client => client.Name));

    public async Task SwitchClientsAsync(Func<bool> areWanted, CancellationToken cancel)
    {
        string[] starting = [];
        await control.ChangeAsync(SwitchAsync, cancel);
        foreach (string name in starting)
        {
            await control.StartAsync(name, cancel);
        }

        async Task SwitchAsync()
        {
            if (areWanted())
            {
                (starting, _stopped) = (_stopped ?? [], null);
                return;
            }

            DemoClient[] running = [.. network.Clients.Where(client => client.Process is { HasEnded: false })];
            _stopped = [.. running.Select(client => client.Name).Union(_stopped ?? [])];
            await Task.WhenAll(running.Select(client => client.Process!.KillAsync()));
        }
    }

    public async Task<string> StartOverAsync(Action stopped, CancellationToken cancel)
    {
        string place = string.Empty;
        await control.ChangeAsync(() => network.RestartAsync(Reset, names, cancel), cancel);
        return place;

        void Reset()
        {
            (place, _stopped) = (putAside(), null);
            stopped();
        }
    }
}
