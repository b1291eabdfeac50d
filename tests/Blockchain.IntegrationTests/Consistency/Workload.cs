using System.Collections.Concurrent;
using System.Diagnostics;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Consistency;

/// <summary>Two concurrent callers for each client, one that pays and one that reads, and the record of their calls.
/// </summary>
internal sealed class Workload : IAsyncDisposable
{
    private const int PageSize = 5;

    private static readonly Type[] Kinds = typeof(Call).GetNestedTypes();

    private readonly ConcurrentQueue<Call> _calls = new();
    private readonly CancellationTokenSource _abort = new();
    private readonly ConcurrentDictionary<int, decimal> _balances = new();
    private readonly FaultNetwork _network;
    private readonly Task[] _callers;
    private volatile Receipt? _latest;
    private volatile bool _isStopping;

    public Workload(FaultNetwork network, Random random)
    {
        _network = network;
        _callers =
        [
            .. network.Members.SelectMany(member => (Task[])
                [PayAsync(member, new Random(random.Next())), ReadAsync(member, new Random(random.Next()))]),
        ];
    }

    /// <summary>Waits until every client has answered a new call of every kind, other than from its local copy.
    /// </summary>
    public Task WaitForEveryKindAsync()
    {
        (int before, int wanted) = (_calls.Count, _network.Members.Count * Kinds.Length);
        long since = Stopwatch.GetTimestamp();
        return _network.WatchAsync(Conditions.UntilAsync(
            () =>
            {
                ThrowIfFailed();
                return _calls.Skip(before).Where(call => call.Invoked > since && !call.IsLocalCopy)
                    .DistinctBy(call => (call.Account, call.GetType())).Count() == wanted;
            },
            $"every client answers every kind of call; {_network.Because}",
            FaultNetwork.Patience));
    }

    /// <summary>Lets every transfer reach its result.</summary>
    public async Task<Call[]> StopAsync()
    {
        _isStopping = true;
        await _network.WatchAsync(Task.WhenAll(_callers).WaitAsync(FaultNetwork.Patience));
        return [.. _calls];
    }

    public async ValueTask DisposeAsync()
    {
        await _abort.CancelAsync();
        await Task.WhenAll(_callers).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        _abort.Dispose();
    }

    private void ThrowIfFailed()
    {
        if (Array.Find(_callers, caller => caller.IsFaulted)?.Exception is { } failure)
        {
            throw new InvalidOperationException($"{failure.InnerException}; {_network.Because}");
        }
    }

    private async Task PayAsync(Member member, Random random)
    {
        using OwnerApi api = new(member, _abort.Token);
        List<Call.Transfer> made = [];
        while (!_isStopping)
        {
            // Some of these exceed the balance.
            decimal amount = random.Next(1, 50 + (int)(_balances.GetValueOrDefault(member.Id) * 80)) / 100m;
            made.Add(await TransferAsync(api, $"{member.Name}-{made.Count}", PickPayee(member, random), amount));
            Record(await api.LookUpKeyAsync(made[^1].Key));
            if (made.FindLast(each => each.Result.IsPaid) is { } paid)
            {
                Record(await api.ReplayAsync(paid));
            }

            // Followers pause longer, so that they also read from outside the view.
            await Task.Delay(random.Next(member.Follows ? 400 : 40), _abort.Token);
        }
    }

    private async Task<Call.Transfer> TransferAsync(OwnerApi api, string key, int to, decimal amount)
    {
        long invoked = Stopwatch.GetTimestamp();
        Call? answer;
        while ((answer = await api.PayAsync(key, to, amount)) is null)
        {
            await Task.Delay(50, _abort.Token);
        }

        Call.Transfer transfer = (Call.Transfer)answer with { Invoked = invoked };
        Record(transfer);
        _latest = transfer.Result;
        return transfer;
    }

    private async Task ReadAsync(Member member, Random random)
    {
        using OwnerApi api = new(member, _abort.Token);
        Func<Task<Call?>>[] reads =
        [
            api.BalanceAsync,

            // At the edge of the last known balance, a change in either direction shows in one of the two amounts.
            () => api.DryRunAsync(
                PickPayee(member, random),
                Math.Max(0.01m, _balances.GetValueOrDefault(member.Id) + (random.Next(2) / 100m))),
            () => api.HistoryAsync(Math.Max(0, (_latest?.Block ?? 0) - random.Next(4 * PageSize)), PageSize),
            () => api.LookUpAsync(_latest?.Id ?? new string('1', 32)),
        ];
        while (!_isStopping)
        {
            random.Shuffle(reads);
            foreach (Func<Task<Call?>> read in reads)
            {
                Record(await read());
                await Task.Delay(random.Next(40), _abort.Token);
            }
        }
    }

    private int PickPayee(Member payer, Random random) =>
        _network.Members.Where(other => other != payer).ElementAt(random.Next(_network.Members.Count - 1)).Id;

    private void Record(Call? call)
    {
        if (call is Call.Balance balance)
        {
            _balances[call.Account] = balance.Value;
        }

        if (call is not null)
        {
            _calls.Enqueue(call);
        }
    }
}
