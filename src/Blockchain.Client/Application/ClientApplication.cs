using Blockchain.Client.Service;
using Blockchain.Infrastructure.Errors;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Blockchain.Client.Application;

/// <summary>Who is waiting for an operation.</summary>
/// <param name="Notice">Receives a line about what a slow operation waits for.</param>
/// <param name="Unready">The result of <see cref="BankWait.ReadyAsync"/>, if the caller has waited for the bank.
/// </param>
public readonly record struct Caller(Action<string>? Notice, Rejection? Unready, CancellationToken Cancellation)
{
    /// <summary>A read at a prompt does not try a bank to which the client has no link.</summary>
    public bool IsAtPrompt { get; init; }

    /// <summary>Null if the caller does not report failures.</summary>
    public WriteAttempt? Attempt { get; init; }
}

/// <summary>
/// The entrance to a client's typed operations. The prompt, scripts, CSV files and HTTP are adapters that only parse
/// input and render results. Any thread may call it; it throws <see cref="OperationCanceledException"/> once the client
/// has stopped.
/// </summary>
public sealed class ClientApplication(IClientSession session, TimeProvider time)
{
    private static readonly TimeSpan CarryOverEvery = TimeSpan.FromSeconds(1);

    public IClientSession Session => session;

    public ILogger Logger { get; init; } = NullLogger.Instance;

    public ClientQueries Queries { get; } = new(session);

    /// <summary>For the account page, whose status line says how current the copy is.</summary>
    public AccountQueries Accounts { get; } = new(session);

    /// <inheritdoc cref="Accounts"/>
    public EntryQueries Entries => new(session, Accounts);

    /// <summary>Runs an operation once the client's copy meets its requirement.</summary>
    /// <param name="refuse">Renders the reason why it was not run.</param>
    /// <returns>Also the state with which to mark the answer.</returns>
    public async Task<(T Answer, CopyState Copy)> RunAsync<T>(
        Requirement requirement, Caller caller, Func<Operation, Task<T>> run, Func<Rejection, T> refuse)
    {
        if (caller.Unready is { IsOutage: false } refusal)
        {
            return (refuse(refusal), CopyState.Current);
        }

        CopyGuard copy = new(session, time, requirement, caller);
        await copy.EnforceAsync();
        if (copy.Obstacle is { } obstacle && !requirement.Replays)
        {
            return (refuse(obstacle), CopyState.Current);
        }

        if (requirement.Submits && copy.Obstacle is null)
        {
            await new OwedOperations(session).CarryOverAsync(copy);
        }

        T answer = await run(new Operation(this, copy, caller.Attempt ?? new()));
        return (answer, copy.State);
    }

    /// <summary>Has a client that stays connected <see cref="OwedOperations.CarryOverAsync"/>, even if it never pays.
    /// </summary>
    public async Task CarryOverAsync(CancellationToken stopping)
    {
        for (bool isDone = session.Owed?.HasForgiven != true; !isDone;)
        {
            await Task.Delay(CarryOverEvery, time, stopping);
            isDone = session.BankReachable && (await RunAsync(
                Requirement.Read, new Caller(null, null, stopping),
                async op => op.Copy.State.IsCurrent && await op.Owed.CarryOverAsync(op.Copy), _ => false)).Answer;
        }
    }

    /// <summary>How one caller waits.</summary>
    /// <param name="notice">Receives a line about whom a slow operation waits for.</param>
    /// <param name="limit">When to stop waiting even though the bank is reachable; null for never.</param>
    public BankWait Wait(Action<string>? notice = null, TimeSpan? limit = null) => new(session, time, notice, limit);
}
