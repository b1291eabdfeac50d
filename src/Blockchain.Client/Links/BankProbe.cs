namespace Blockchain.Client.Links;

/// <summary>Asks the bank on demand whether it accepts transfers. Callers share one request and its answer, and a bank
/// that hangs delays them only briefly.</summary>
public sealed class BankProbe(BankCalls calls, TimeProvider time)
{
    /// <summary>The age that is acceptable while something seems wrong.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private Task? _request;
    private Task _wait = Task.CompletedTask;
    private long _askedAt;
    private volatile BankRefusal? _last;

    /// <param name="maxAge">How long an answer is reused, unless it is a refusal.</param>
    public async Task<BankRefusal?> ReadAsync(TimeSpan maxAge)
    {
        lock (_gate)
        {
            if (_request is null
                || (_request.IsCompleted && time.GetElapsedTime(_askedAt) >= (_last is null ? maxAge : Fresh)))
            {
                _askedAt = time.GetTimestamp();
                _request = Task.Run(AskAsync);
                _wait = _request.WaitAsync(WaitTimeout);
            }
        }

        await _wait.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return _last;
    }

    /// <summary>Makes its own request, because an earlier or missing answer proves nothing.</summary>
    public async Task<bool> RulesOutRestoreAsync(CancellationToken cancellation)
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(RequestTimeout);
        try
        {
            BankRefusal? refusal = await BankRefusal.AskAsync(calls.Bank, needsYes: true, timeout.Token);
            return refusal is null or { State: not null, IsRestoring: false };
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault) && !cancellation.IsCancellationRequested)
        {
            return false;
        }
    }

    private async Task AskAsync()
    {
        using CancellationTokenSource timeout = new(RequestTimeout);
        try
        {
            _last = await BankRefusal.AskAsync(calls.Bank, timeout.Token);
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            _last = null;
        }
    }
}
