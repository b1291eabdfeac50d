using System.Threading.Channels;
using Blockchain.Bank.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Prompt;

/// <summary>The transfers and events that appear above the bank's prompt. The ledger never waits for them: under load
/// transfers are only counted, and if the terminal falls behind, the oldest lines are dropped.</summary>
public sealed class BankFeed : IBankObserver, IDisposable
{
    public const int Capacity = 4_096;

    /// <summary>How many transfers get a line each within a <see cref="Period"/>.</summary>
    public const int MaxShown = 10;

    public static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly TimeProvider _time;
    private readonly Channel<string> _lines;
    private readonly ITimer _timer;
    private (int Shown, int Counted, int Aborted) _period;
    private bool _isBusy;
    private long _dropped;

    public BankFeed(TimeProvider time)
    {
        _time = time;
        _lines = Channel.CreateBounded<string>(
            new BoundedChannelOptions(Capacity) { FullMode = BoundedChannelFullMode.DropOldest },
            _ => Interlocked.Increment(ref _dropped));
        _timer = time.CreateTimer(_ => EndPeriod(), null, Period, Period);
    }

    public void OnEvent(BankEvent happened, Wording names)
    {
        if (BankPrompt.Describe(happened, names) is { } text)
        {
            Write(text);
        }
    }

    public void OnDurable(IReadOnlyList<Block> blocks, Func<int, Money?> balanceBefore, Wording names)
    {
        int transfers = blocks.Count(block => block.Movement is not null);
        lock (_gate)
        {
            _isBusy |= _period.Shown + transfers > MaxShown;
            if (_isBusy)
            {
                _period.Counted += transfers;
                _period.Aborted += blocks.Count(block => block.Movement is (_, not Outcome.Success));
                return;
            }

            _period.Shown += transfers;
            Show(blocks, balanceBefore, names);
        }
    }

    /// <summary>Prints the lines as they come, until it is canceled or the feed is disposed of.</summary>
    public async Task PrintAsync(Action<string> print, CancellationToken cancellation)
    {
        await foreach (string line in _lines.Reader.ReadAllAsync(cancellation))
        {
            if (Interlocked.Exchange(ref _dropped, 0) is > 0 and var dropped)
            {
                print($"skipped {dropped} lines because the terminal could not keep up");
            }

            print(line);
        }
    }

    public void Dispose()
    {
        _timer.Dispose();
        _lines.Writer.TryComplete();
    }

    private void Show(IReadOnlyList<Block> blocks, Func<int, Money?> balanceBefore, Wording names)
    {
        Dictionary<int, Money> balances = [];
        foreach (Block block in blocks)
        {
            List<string> changed = [];
            foreach ((int account, Money amount, _) in block.Postings)
            {
                Money before = balances.GetValueOrDefault(account, balanceBefore(account) ?? Money.Zero);
                balances[account] = new Money(before.Minor + amount.Minor);
                changed.Add($"{names.Client(account)} {balances[account]}");
            }

            if (block.Movement is var (transfer, outcome))
            {
                Write($"{Wording.Of(block.Key)} {names.Of(transfer)}: {Wording.Of(outcome)}"
                    + (changed is [] ? string.Empty : $"   now {string.Join(", ", changed)}"));
            }
        }
    }

    private void EndPeriod()
    {
        lock (_gate)
        {
            (_, int counted, int aborted) = _period;
            (_period, _isBusy) = (default, counted > MaxShown);
            if (counted > 0)
            {
                string noun = counted == 1 ? "transfer" : "transfers";
                Write($"summary of {counted} {noun}: {counted - aborted} SUCCESS, {aborted} ABORT");
            }
        }
    }

    private void Write(string text) => _lines.Writer.TryWrite($"{_time.GetLocalNow():HH:mm:ss}  {text}");
}
