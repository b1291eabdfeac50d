using System.ComponentModel;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.WebUi.Processes;

namespace Blockchain.Cli.Demo;

/// <summary>Lets the page steer the processes of a network: it says what it wants to their standard input, or sends a
/// signal.</summary>
internal sealed class DemoControl(DemoNetwork network) : IOwnProcesses
{
    private const string BankName = "bank";

    /// <summary>Starts one after the other: two of the same name would be in each other's way.</summary>
    private readonly SemaphoreSlim _starting = new(1);

    /// <inheritdoc/>
    public IReadOnlyList<OwnProcess> All =>
    [
        new OwnProcess(BankName, 0, StateOf(network.BankProcess)),
        .. network.Clients.OrderBy(client => client.Id).Select(client => client.Process is { } process
            ? new OwnProcess(client.Name, client.Id, StateOf(process))
            : new OwnProcess(client.Name, client.Id, ProcessState.Running) { CanStop = false }),
    ];

    /// <inheritdoc/>
    public bool CanPause => ChildProcess.CanPause;

    /// <inheritdoc/>
    public async Task<string> PayAsync(string name, int to, string amount, string memo, CancellationToken cancel)
    {
        DemoClient payer = network.Clients.First(client => client.Name == name);
        TransferAnswer answer = await TryAsync(() => payer.AskAsync(
            FormattableString.Invariant($"transfer {to} {amount} {Quote(memo)}"),
            WireJson.Default.TransferAnswer,
            cancel));
        string payee = network.Clients.FirstOrDefault(client => client.Id == to)?.Name ?? $"client {to}";
        return answer.Reason is null
            ? $"{name} paid {amount} to {payee}: block {answer.Index}."
            : $"{name} did not pay {amount} to {payee}: {answer.Status} {answer.Reason}, block {answer.Index}.";
    }

    /// <inheritdoc/>
    public Task KillAsync(string name) => Find(name).KillAsync();

    /// <inheritdoc/>
    public Task PauseAsync(string name) => Find(name).PauseAsync();

    /// <inheritdoc/>
    public Task ResumeAsync(string name) => Find(name).ResumeAsync();

    /// <inheritdoc/>
    public Task StartAsync(string name, CancellationToken cancel) => ChangeAsync(
        async () =>
        {
            if (All.Any(one => one.Name == name && one.State != ProcessState.Ended))
            {
                throw new CliException(ExitCode.Failed, $"that name is taken: {name} is already running.");
            }

            if (name != BankName && await network.IsAnothersNameAsync(name, cancel))
            {
                throw new CliException(ExitCode.Failed, "that name is taken. Choose another.");
            }

            await (name == BankName ? network.RestartBankAsync(cancel) : network.StartClientAsync(name, cancel));
        },
        cancel);

    /// <summary>Starts or stops processes, while no other such change is under way.</summary>
    public async Task ChangeAsync(Func<Task> change, CancellationToken cancel)
    {
        await _starting.WaitAsync(cancel);
        try
        {
            await TryAsync(async () =>
            {
                await change();
                return true;
            });
        }
        finally
        {
            _starting.Release();
        }
    }

    private static async Task<T> TryAsync<T>(Func<Task<T>> act)
    {
        try
        {
            return await act();
        }
        catch (Exception fault) when (fault is CliException or IOException or StoreFaultException or Win32Exception
            or UnauthorizedAccessException)
        {
            throw new OwnProcessException(fault.Message, fault);
        }
    }

    private static ProcessState StateOf(ChildProcess process) =>
        process.HasEnded ? ProcessState.Ended : process.IsPaused ? ProcessState.Paused : ProcessState.Running;

    /// <summary>As one word of a command: a memo must not be able to begin another one.</summary>
    private static string Quote(string memo) =>
        $"\"{memo.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    private ChildProcess Find(string name) => name == BankName
        ? network.BankProcess
        : network.Clients.First(client => client.Name == name).Process!;
}
