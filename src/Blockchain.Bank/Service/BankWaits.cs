using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Bank.Service;

/// <summary>Calls that wait for the bank's state to change.</summary>
internal sealed class BankWaits(BankService service)
{
    private readonly List<(Func<BankProcess, bool> IsDue, TaskCompletionSource<bool> Woken)> _waiters = [];

    /// <summary>Completes as soon as a condition holds.</summary>
    /// <param name="isMet">Asked on the loop after every step, so it must be cheap.</param>
    /// <exception cref="BankBusyException">The bank stops or is overloaded.</exception>
    public Task UntilAsync(Func<BankProcess, bool> isMet, CancellationToken cancel) =>
        RetryAsync(bank => isMet(bank) ? bank : null, isMet, cancel);

    /// <summary>Runs an attempt on the loop until it has a result. Every tick repeats it too, so that it notices a
    /// deadline or a lost store.</summary>
    /// <param name="isDue">Asked after every later step: whether to repeat it at once.</param>
    /// <exception cref="BankBusyException">The bank stops or is overloaded.</exception>
    public async Task<T> RetryAsync<T>(
        Func<BankProcess, T?> attempt, Func<BankProcess, bool> isDue, CancellationToken cancel)
        where T : class
    {
        while (true)
        {
            TaskCompletionSource<bool> woken = new(TaskCreationOptions.RunContinuationsAsynchronously);
            if (await service.ReadAsync(bank => attempt(bank) ?? Enlist(woken), cancel) is { } result)
            {
                return result;
            }

            await service.UntilEndAsync(woken.Task, cancel);
        }

        T? Enlist(TaskCompletionSource<bool> woken)
        {
            _waiters.Add((isDue, woken));
            return null;
        }
    }

    /// <summary>Call it on the loop after every step.</summary>
    public void Wake(BankProcess bank, bool isTick)
    {
        for (int i = _waiters.Count - 1; i >= 0; i--)
        {
            if (isTick || _waiters[i].IsDue(bank))
            {
                _waiters[i].Woken.SetResult(true);
                _waiters.RemoveAt(i);
            }
        }
    }
}
