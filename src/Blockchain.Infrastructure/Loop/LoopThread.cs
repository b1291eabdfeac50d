using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace Blockchain.Infrastructure.Loop;

/// <summary>
/// Where an event loop runs. Its home is the thread pool, but waking a thread costs more than most steps of a payment.
/// So whoever posts such a step may lend its own thread, and an idle loop then handles that one item on it.
/// </summary>
/// <remarks>The lender may be the thread that serves every socket of the process, so the loop must
/// <see cref="LeaveAsync"/> before anything that can block. Its inbox must allow synchronous continuations.</remarks>
public static class LoopThread
{
    private static readonly AsyncLocal<bool> NeverBlocks = new();

    [ThreadStatic]
    private static Use _use;

    internal enum Use
    {
        Own,
        Offered,
        Spent,
    }

    /// <summary>Whether this thread is lent, and so must not block.</summary>
    public static bool IsBorrowed => _use != Use.Own;

    /// <summary>Set for the rest of an async method if nothing in it can block. The loop then resumes it on its own
    /// thread when a payment has settled.</summary>
    public static bool CallerNeverBlocks
    {
        get => NeverBlocks.Value;
        set => NeverBlocks.Value = value;
    }

    /// <summary>Continues on the pool, whatever thread this is. The caller of the method that awaits this may still
    /// continue on the first thread.</summary>
    public static ConfiguredTaskAwaitable ToPoolAsync() => YieldIf(true);

    /// <summary>Lends this thread for a post, which the caller makes before it disposes of the result.</summary>
    public static Loan Lend()
    {
        Loan loan = new(_use);
        _use = OperatingSystem.IsBrowser() ? Use.Own : Use.Offered;
        return loan;
    }

    /// <summary>Returns a borrowed thread, and continues on the pool.</summary>
    public static ConfiguredTaskAwaitable LeaveAsync() => YieldIf(IsBorrowed);

    /// <summary>Waits for the next items. It takes no token, because a channel never resumes such a wait inline.
    /// </summary>
    /// <returns>False once the inbox is closed and empty.</returns>
    public static async ValueTask<bool> WaitAsync<T>(ChannelReader<T> inbox)
    {
        ValueTask<bool> next = inbox.WaitToReadAsync();
        bool wasIdle = !next.IsCompleted;
        try
        {
            return await next.ConfigureAwait(false);
        }
        finally
        {
            // This may be the thread of a poster that has not lent it, or of a lender whose own item is done.
            await YieldIf(_use == Use.Spent || (wasIdle && _use == Use.Own));
        }
    }

    /// <summary>How many items the loop may handle on this thread before it waits again.</summary>
    /// <remarks>A wait that has moved to the pool can finish before its caller awaits it. That caller is then still on
    /// the lender's thread, and gets none.</remarks>
    public static int TakeTurn(int most)
    {
        int items = _use switch
        {
            Use.Own => most,
            Use.Offered => 1,
            _ => 0,
        };
        _use = _use == Use.Own ? Use.Own : Use.Spent;
        return items;
    }

    private static ConfiguredTaskAwaitable YieldIf(bool yields) =>
        Task.CompletedTask.ConfigureAwait(yields ? ConfigureAwaitOptions.ForceYielding : ConfigureAwaitOptions.None);

    /// <inheritdoc cref="Lend"/>
    public readonly ref struct Loan
    {
        private readonly Use _before;

        internal Loan(Use before) => _before = before;

        public void Dispose() => _use = _before;
    }
}
